Requires: libgcc, libstdc++, zlib, bash, coreutils, findutils, grep, sed, shadow-utils, util-linux
Recommends: craton-hsm-client, craton-hsm-admin, ca-certificates
Suggests: tpm2-tools

%pre
# During an upgrade, this is still the script of the old version.
[ ! -x /usr/lib/craton-hsm/bin/installation ] || /usr/lib/craton-hsm/bin/installation stop

%post
# The unit does nothing until the node is configured. An upgrade keeps it disabled if the administrator disabled it.
[ "$1" != 1 ] || ! command -v systemctl >/dev/null || systemctl --quiet enable craton-hsm.service

%posttrans
/usr/lib/craton-hsm/bin/installation finish

%preun
if [ "$1" = 0 ]; then
    /usr/lib/craton-hsm/bin/installation remove || exit
    rm -f /etc/systemd/system/*.wants/craton-hsm.service /etc/systemd/system/*.wants/craton-hsm@*.service
fi

%postun
[ ! -d /run/systemd/system ] || systemctl daemon-reload || true
