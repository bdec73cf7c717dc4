#!/bin/bash
# Craton HSM: installs, upgrades or removes the node from its tarball. See --help.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin

here=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)

readonly TARGET=/opt/craton-hsm
readonly UNITS=/etc/systemd/system
readonly LINKED_FILES=(bin/craton-hsm share/man/man8/craton-hsm.8.gz share/bash-completion/completions/craton-hsm)

die() {
    echo "install.sh: $*" >&2
    exit 1
}

help() {
    cat <<EOF
Usage: sudo ./install.sh
       sudo $TARGET/install.sh --remove

Copies Craton HSM to $TARGET, links the command craton-hsm into /usr/local/bin, creates the
user craton-hsm, and installs the systemd units. If a version is installed already, it is replaced:
running nodes are stopped first, and started again afterwards.

--remove stops the nodes and removes the program. It keeps the keys and the configuration in
/etc/craton-hsm, the data in /var/lib/craton-hsm, and the user.

Set CRATON_NO_STARTUP_CACHE=1 to skip creating the start-up cache, which takes a minute or two.
EOF
}

stop_installed_version() {
    [ ! -x "$TARGET/bin/installation" ] || "$TARGET/bin/installation" stop
}

install_units() {
    local unit first=""
    [ -e "$UNITS/craton-hsm.service" ] || first=yes
    mkdir -p "$UNITS"
    for unit in "$TARGET"/systemd/*.service; do
        sed "s|=/usr/bin/craton-hsm |=$TARGET/bin/craton-hsm |" "$unit" >"$UNITS/${unit##*/}"
    done
    [ -z "$first" ] || ! command -v systemctl >/dev/null || systemctl --quiet enable craton-hsm.service
}

install_program() {
    local file
    [ "$here" != "$TARGET" ] || die "unpack the tarball in another directory than $TARGET"
    [ ! -e /usr/lib/craton-hsm/bin/craton-hsm ] || die "the package craton-hsm-node is installed; use the package manager"
    [ ! -e "$TARGET" ] || [ -e "$TARGET/build-id" ] || die "$TARGET exists, but is not an installation of Craton HSM"
    for file in find flock setpriv; do
        command -v "$file" >/dev/null || die "the command $file is missing; install findutils and util-linux"
    done
    rm -rf "$TARGET.new" "$TARGET.old"
    mkdir -p "$(dirname "$TARGET")"
    cp -R --preserve=timestamps "$here" "$TARGET.new"
    chmod -R a+rX "$TARGET.new"
    "$TARGET.new/runtime/bin/java" -version 2>/dev/null || die "the Java runtime does not run here; it needs glibc and zlib"
    sync -f "$TARGET.new"
    stop_installed_version
    [ ! -e "$TARGET" ] || mv "$TARGET" "$TARGET.old"
    mv "$TARGET.new" "$TARGET"
    rm -rf "$TARGET.old"
    for file in "${LINKED_FILES[@]}"; do
        mkdir -p "$(dirname "/usr/local/$file")"
        ln -sfn "$TARGET/$file" "/usr/local/$file"
    done
    install_units
    "$TARGET/bin/installation" finish
}

remove_program() {
    [ -e "$TARGET/build-id" ] || die "Craton HSM is not installed in $TARGET"
    "$TARGET/bin/installation" remove
    rm -f "${LINKED_FILES[@]/#//usr/local/}" "$UNITS"/{,*.wants/}craton-hsm{,@*,-join}.service
    [ ! -d /run/systemd/system ] || systemctl daemon-reload
    rm -rf "$TARGET"
    echo "Removed Craton HSM. Keys and data are still in /etc/craton-hsm and /var/lib/craton-hsm."
}

case $* in
    "") action=install_program ;;
    --remove) action=remove_program ;;
    --help | -h) help; exit 0 ;;
    *) help >&2; exit 2 ;;
esac
[ "$EUID" = 0 ] || die "run this command as root"
umask 022
"$action"
