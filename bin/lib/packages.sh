# Checks for the programs that the build and the tests need, and installs missing Debian packages if it has permission.
# Sourced by bin/craton, bin/test and bin/bench.

# Prints a line "PACKAGE DESCRIPTION" for each of the given packages that is missing.
missing_packages() {
    local name
    for name in "$@"; do
        case $name in
            gcc) command -v gcc >/dev/null || echo "gcc gcc" ;;
            dpkg) command -v dpkg-deb >/dev/null || echo "dpkg dpkg-deb" ;;
            podman) command -v podman >/dev/null || echo "podman podman" ;;
            runc) PATH=$PATH:/usr/sbin command -v runc >/dev/null || echo "runc runc" ;;
            mmdebstrap) command -v mmdebstrap >/dev/null || echo "mmdebstrap mmdebstrap" ;;
            rpm) command -v rpmbuild >/dev/null || echo "rpm rpmbuild" ;;
            zstd) command -v zstd >/dev/null || echo "zstd zstd" ;;
            ca-certificates) [ -s /etc/ssl/certs/ca-certificates.crt ] || echo "ca-certificates the certificates of public CAs" ;;
            lintian) command -v lintian >/dev/null || echo "lintian lintian" ;;
            unzip) command -v unzip >/dev/null || echo "unzip unzip" ;;
            gpg) command -v gpg >/dev/null || echo "gpg gpg" ;;
            apt-utils) command -v apt-ftparchive >/dev/null || echo "apt-utils apt-ftparchive" ;;
            make) command -v make >/dev/null || echo "make make" ;;
            libc6-dev) [ -e /usr/include/stdio.h ] || echo "libc6-dev the C library's headers" ;;
            libssl-dev) ls /usr/lib/*/libssl.a >/dev/null 2>&1 || echo "libssl-dev OpenSSL's archives and headers" ;;
            gcc-aarch64-linux-gnu) command -v aarch64-linux-gnu-gcc >/dev/null || echo "gcc-aarch64-linux-gnu a compiler for arm64" ;;
            libc6-dev-arm64-cross) [ -e /usr/aarch64-linux-gnu/include/stdio.h ] || echo "libc6-dev-arm64-cross the C library for arm64" ;;
            qemu-user-static) command -v qemu-aarch64-static >/dev/null || echo "qemu-user-static an emulator for arm64" ;;
            gcc-mingw-w64-x86-64-win32) command -v x86_64-w64-mingw32-gcc-win32 >/dev/null || echo "gcc-mingw-w64-x86-64-win32 a compiler for Windows" ;;
            wine) command -v wine >/dev/null || echo "wine wine" ;;
            wine64) [ -x /usr/lib/wine/wine64 ] || command -v wine64 >/dev/null || echo "wine64 wine for 64-bit programs" ;;
            zip) command -v zip >/dev/null || echo "zip zip" ;;
            musl-tools) command -v musl-gcc >/dev/null || echo "musl-tools musl-gcc" ;;
            dpkg-dev) command -v dpkg-source >/dev/null || echo "dpkg-dev dpkg-source" ;;
            wpasupplicant) [ -x /usr/sbin/wpa_supplicant ] || echo "wpasupplicant wpa_supplicant" ;;
            hostapd) [ -x /usr/sbin/hostapd ] || echo "hostapd hostapd" ;;
            libgnutls28-dev) [ -e /usr/include/gnutls/gnutls.h ] || echo "libgnutls28-dev the headers of GnuTLS" ;;
            openssl) command -v openssl >/dev/null || echo "openssl openssl" ;;
            curl) command -v curl >/dev/null || echo "curl curl" ;;
            git) command -v git >/dev/null || echo "git git" ;;
            etcd-server) command -v etcd >/dev/null || echo "etcd-server etcd" ;;
            wrk) command -v wrk >/dev/null || echo "wrk wrk" ;;
            softhsm2) command -v softhsm2-util >/dev/null || echo "softhsm2 softhsm2-util" ;;
            opensc) command -v pkcs11-tool >/dev/null || echo "opensc pkcs11-tool" ;;
            gnutls-bin) command -v p11tool >/dev/null || echo "gnutls-bin p11tool" ;;
            chromium) command -v chromium >/dev/null || echo "chromium chromium" ;;
            iptables) PATH=$PATH:/usr/sbin command -v iptables >/dev/null || echo "iptables iptables" ;;
            iproute2) PATH=$PATH:/usr/sbin:/sbin command -v ip >/dev/null || echo "iproute2 ip" ;;
            clang) command -v clang >/dev/null || echo "clang clang" ;;
            libclang-rt-dev) ls /usr/lib/llvm-*/lib/clang/*/lib/linux/libclang_rt.fuzzer-*.a >/dev/null 2>&1 || echo "libclang-rt-dev the libraries of clang's fuzzer" ;;
            openssh-client) command -v ssh-agent >/dev/null || echo "openssh-client ssh-agent" ;;
            openssh-server) [ -x /usr/sbin/sshd ] || echo "openssh-server sshd" ;;
            nginx-light) [ -x /usr/sbin/nginx ] || echo "nginx-light nginx" ;;
            libnss3-tools) command -v certutil >/dev/null || echo "libnss3-tools certutil" ;;
            python3) [ -x /usr/bin/python3 ] || echo "python3 Python" ;;
            python3-pykcs11) [ -d /usr/lib/python3/dist-packages/PyKCS11 ] || echo "python3-pykcs11 PyKCS11" ;;
            python3-cryptography) [ -d /usr/lib/python3/dist-packages/cryptography ] || echo "python3-cryptography the cryptography library for Python" ;;
            opendnssec) command -v ods-hsmutil >/dev/null || echo "opendnssec ods-hsmutil" ;;
            apache2) [ -x /usr/sbin/apache2 ] || echo "apache2 apache2" ;;
            stunnel4) command -v stunnel4 >/dev/null || echo "stunnel4 stunnel4" ;;
            osslsigncode) command -v osslsigncode >/dev/null || echo "osslsigncode osslsigncode" ;;
            openvpn) [ -x /usr/sbin/openvpn ] || echo "openvpn openvpn" ;;
            strongswan-pki) command -v pki >/dev/null || echo "strongswan-pki pki" ;;
            libstrongswan-standard-plugins) [ -e /usr/lib/ipsec/plugins/libstrongswan-openssl.so ] || echo "libstrongswan-standard-plugins strongSwan's plugin for OpenSSL" ;;
            libstrongswan-extra-plugins) [ -e /usr/lib/ipsec/plugins/libstrongswan-pkcs11.so ] || echo "libstrongswan-extra-plugins strongSwan's plugin for PKCS#11" ;;
            knot) [ -x /usr/sbin/knotd ] || echo "knot knotd" ;;
            knot-dnsutils) command -v kdig >/dev/null || echo "knot-dnsutils kdig" ;;
            pdns-server) [ -x /usr/sbin/pdns_server ] || echo "pdns-server pdns_server" ;;
            pdns-backend-bind) ls /usr/lib/*/pdns/libbindbackend.so >/dev/null 2>&1 || echo "pdns-backend-bind PowerDNS's backend for zone files" ;;
            haproxy) [ -x /usr/sbin/haproxy ] || echo "haproxy haproxy" ;;
            ansible) [ -d /usr/lib/python3/dist-packages/ansible_collections/amazon/aws ] || echo "ansible Ansible with its collection for AWS" ;;
            python3-boto3) [ -d /usr/lib/python3/dist-packages/boto3 ] || echo "python3-boto3 boto3" ;;
            python3-azure) [ -d /usr/lib/python3/dist-packages/azure/keyvault ] || echo "python3-azure the Azure SDK for Python" ;;
            python3-pykmip) [ -d /usr/lib/python3/dist-packages/kmip ] || echo "python3-pykmip PyKMIP" ;;
            python3-pytest) [ -d /usr/lib/python3/dist-packages/pytest ] || echo "python3-pytest pytest" ;;
            python3-hvac) [ -d /usr/lib/python3/dist-packages/hvac ] || echo "python3-hvac hvac" ;;
            python3-sphinx) [ -d /usr/lib/python3/dist-packages/sphinx ] || echo "python3-sphinx Sphinx" ;;
            python3-myst-parser) [ -d /usr/lib/python3/dist-packages/myst_parser ] || echo "python3-myst-parser Markdown for Sphinx" ;;
            python3-sphinx-copybutton) [ -d /usr/lib/python3/dist-packages/sphinx_copybutton ] || echo "python3-sphinx-copybutton copy buttons for Sphinx" ;;
            furo) [ -d /usr/lib/python3/dist-packages/furo ] || echo "furo a theme for Sphinx" ;;
            libjs-lunr) [ -e /usr/share/javascript/lunr/lunr.min.js ] || echo "libjs-lunr the search of the site" ;;
            mariadb-server) [ -x /usr/sbin/mariadbd ] || echo "mariadb-server mariadbd" ;;
            mariadb-plugin-hashicorp-key-management) [ -e /usr/lib/mysql/plugin/hashicorp_key_management.so ] || echo "mariadb-plugin-hashicorp-key-management MariaDB's plugin for Vault" ;;
            radosgw | ceph-mon | ceph-osd) command -v "$name" >/dev/null || echo "$name $name" ;;
            shellcheck | flake8 | mypy) command -v "$name" >/dev/null || echo "$name $name" ;;
            valgrind) command -v valgrind >/dev/null || echo "valgrind valgrind" ;;
            prometheus) command -v promtool >/dev/null || echo "prometheus promtool" ;;
            p11-kit) command -v p11-kit >/dev/null || echo "p11-kit p11-kit" ;;
            swtpm) command -v swtpm >/dev/null || echo "swtpm swtpm" ;;
            tpm2-tools) command -v tpm2 >/dev/null || echo "tpm2-tools tpm2" ;;
            libtpm2-pkcs11-1) ls /usr/lib/*/libtpm2_pkcs11.so.1 >/dev/null 2>&1 || echo "libtpm2-pkcs11-1 the PKCS#11 module for a TPM" ;;
            tpm2-abrmd) [ -x /usr/sbin/tpm2-abrmd ] || echo "tpm2-abrmd tpm2-abrmd" ;;
            libtss2-tcti-tabrmd0) ls /usr/lib/*/libtss2-tcti-tabrmd.so.0 >/dev/null 2>&1 || echo "libtss2-tcti-tabrmd0 the client of tpm2-abrmd" ;;
            dbus-daemon) command -v dbus-daemon >/dev/null || echo "dbus-daemon dbus-daemon" ;;
            slapd) [ -x /usr/sbin/slapd ] || echo "slapd slapd" ;;
            libengine-pkcs11-openssl) ls /usr/lib/*/engines-3/pkcs11.so >/dev/null 2>&1 || echo "libengine-pkcs11-openssl the OpenSSL engine for PKCS#11" ;;
            pkcs11-provider) ls /usr/lib/*/ossl-modules/pkcs11.so >/dev/null 2>&1 || echo "pkcs11-provider the OpenSSL provider for PKCS#11" ;;
            libjss-java) [ -e /usr/share/java/jss.jar ] || echo "libjss-java JSS" ;;
            libslf4j-java) [ -e /usr/share/java/slf4j-nop.jar ] || echo "libslf4j-java SLF4J" ;;
            python3-barbican) [ -d /usr/lib/python3/dist-packages/barbican ] || echo "python3-barbican Barbican" ;;
            rauc) command -v rauc >/dev/null || echo "rauc rauc" ;;
            squashfs-tools) command -v mksquashfs >/dev/null || echo "squashfs-tools mksquashfs" ;;
            u-boot-tools) command -v mkimage >/dev/null || echo "u-boot-tools mkimage" ;;
            device-tree-compiler) command -v dtc >/dev/null || echo "device-tree-compiler dtc" ;;
            apksigner) command -v apksigner >/dev/null || echo "apksigner apksigner" ;;
            pesign) command -v pesign >/dev/null || echo "pesign pesign" ;;
            openjdk-17-jdk-headless) ls -d /usr/lib/jvm/*17*/bin/javac >/dev/null 2>&1 || echo "openjdk-17-jdk-headless a JDK 17" ;;
            *) echo "unknown package $name in missing_packages" >&2; return 1 ;;
        esac
    done
}

# Prints the command prefix for running as root. Fails if that would need a password.
as_root() {
    if [ "$(id -u)" = 0 ]; then
        echo env
    elif command -v sudo >/dev/null && sudo -n true 2>/dev/null; then
        echo "sudo -n"
    else
        return 1
    fi
}

# How long to wait for another installation to release apt's locks, in seconds.
readonly APT_LOCK_TIMEOUT=600

# Runs "$@ update". apt waits for dpkg's lock by itself, but not for the lock of its package lists.
update_package_lists() {
    local output deadline=$((SECONDS + APT_LOCK_TIMEOUT))
    while ! output=$(LC_ALL=C "$@" update 2>&1) && [[ $output == *"Could not get lock"* ]] && [ $SECONDS -lt $deadline ]; do
        sleep 1
    done
    echo "$output"
}

# Installs the given packages that are missing, if it has permission. Does not report the packages that are still
# missing.
install_missing() {
    local packages root apt log server
    packages=$(missing_packages "$@" | cut -d' ' -f1 | tr '\n' ' ')
    [ -n "$packages" ] || return 0
    command -v apt-get >/dev/null && root=$(as_root) || return 0
    echo "Installing: $packages" >&2
    apt="$root env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=$APT_LOCK_TIMEOUT"
    log=$(mktemp)
    # shellcheck disable=SC2086 # word splitting is intended
    { update_package_lists $apt; $apt install -y --no-install-recommends $packages; } >"$log" 2>&1 || tail -n 5 "$log" >&2
    # These packages start a server, which the tests do not use.
    for server in prometheus haproxy mariadb-server pesign; do
        [[ " $packages" == *" $server "* ]] || continue
        { $root systemctl disable --now "${server%-server}" || $root service "${server%-server}" stop; } >/dev/null 2>&1 || true
    done
    rm -f "$log"
}

# Installs a package from the backports of this release, if it has permission. The system's sources stay as they are.
install_backport() { # PACKAGE
    local root release mirror lists apt
    [ -n "$(missing_packages "$1")" ] && command -v apt-get >/dev/null && root=$(as_root) || return 0
    release=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
    # shellcheck disable=SC2016 # apt expands this
    mirror=$(apt-get indextargets --format '$(REPO_URI)' "Codename: $release" | sed -n 1p)
    lists=$(mktemp -d)
    chmod 755 "$lists"
    mkdir "$lists/partial"
    echo "deb $mirror $release-backports main" >"$lists.list"
    apt="$root env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=$APT_LOCK_TIMEOUT
        -o Dir::Etc::sourcelist=$lists.list -o Dir::Etc::sourceparts=- -o Dir::State::lists=$lists"
    { $apt update && $apt install -y --no-install-recommends "$1"; } >/dev/null 2>&1 || true
    $root rm -rf "$lists" "$lists.list"
}

# Installs the given packages if necessary. Fails with a list of those that are still missing.
require_packages() {
    local missing
    install_missing "$@"
    missing=$(missing_packages "$@") || return 1
    [ -n "$missing" ] || return 0
    echo "$missing" | while read -r package what; do
        echo "missing: $what (Debian package $package)" >&2
    done
    echo "Install with: apt-get install $(echo "$missing" | cut -d' ' -f1 | tr '\n' ' ')" >&2
    return 1
}
