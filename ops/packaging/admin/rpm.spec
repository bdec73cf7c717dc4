Requires: coreutils
Suggests: bash-completion, man-db

%pre
# The start-up cache fits only the files of one version.
rm -rf /var/cache/craton-hsm-admin

%posttrans
# The cache is optional.
[ -n "${CRATON_NO_STARTUP_CACHE:-}" ] || /usr/lib/craton-hsm-admin/bin/create-cache || true

%preun
[ "$1" != 0 ] || rm -rf /var/cache/craton-hsm-admin
