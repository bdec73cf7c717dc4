# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# The PKCS#11 module: Debian packages, tarballs for other distributions, and a ZIP file for Windows.

# shellcheck source=ops/packaging/client/openssl.sh
. "$packaging/client/openssl.sh"

build_client() {
    build_client_deb
    build_client_tarball
    if [ "$(host_architecture)" = amd64 ]; then
        build_client_arm64
        build_client_musl
        build_client_windows
    fi
}

build_client_deb() {
    local library
    library=$(native_library)
    client_deb "$library" "$(host_architecture)" "$(installed_openssl)"
}

build_client_tarball() {
    local library
    library=$(native_library)
    client_tarball "$library" "$(host_architecture)" /usr/lib64/pkcs11
}

build_client_arm64() {
    local openssl library
    require_cross_build gcc-aarch64-linux-gnu libc6-dev-arm64-cross
    openssl=$(cached_openssl openssl_arm64)
    library=$(compile_library arm64 aarch64-linux-gnu-gcc aarch64-linux-gnu-strip "$openssl")
    client_deb "$library" arm64 "$(cat "$openssl/version")"
    client_tarball "$library" arm64 /usr/lib64/pkcs11
}

build_client_musl() {
    local openssl library
    require_cross_build musl-tools dpkg-dev
    openssl=$(cached_openssl openssl_musl)
    library=$(compile_library musl musl-gcc strip "$openssl")
    client_tarball "$library" musl-amd64 /usr/lib/pkcs11
}

build_client_windows() {
    local root=$work/craton-hsm-client-$version-windows-amd64 objects=$work/windows-objects openssl file
    require_cross_build gcc-mingw-w64-x86-64-win32 dpkg-dev zip
    openssl=$(cached_openssl openssl_windows)
    progress "Compiling the library for Windows..."
    make -s -C "$repo/pkcs11-gateway/client/src/main/native" PLATFORM=windows CC="$MINGW-gcc-win32" OPENSSL="$openssl" OUT="$objects" >&2
    mkdir "$root"
    for file in craton_hsm.dll craton_ksp.dll craton-cng.exe; do
        "$MINGW-strip" --strip-unneeded -o "$root/$file" "$objects/$file"
    done
    write_integrity_files "$root"/*.dll
    sed -e '/^# On a node/,+1d' -e '/spin_limit_us/d' -e 's/; see craton-hsm-client.conf(5)//' "$packaging/client/client.conf" |
        cat - "$packaging/client/windows.conf" | sed 's/$/\r/' >"$root/client.conf.example"
    stage_java_configuration '"C:/Program Files/Craton/craton_hsm.dll"' "$root/java.conf"
    make_zip "$root"
}

require_cross_build() {
    [ "$(host_architecture)" = amd64 ] || die "the client for other platforms can only be built on amd64"
    require_packages make "$@" || exit 1
}

# The oldest glibc that the library $1 runs on.
required_glibc() {
    readelf --version-info "$1" | sed -n 's/.*Name: GLIBC_\([0-9.]*\) .*/\1/p' | sort -V | tail -n 1
}

# Writes the configuration of SunPKCS11 for the library $1 to file $2.
stage_java_configuration() {
    mkdir -p "$(dirname "$2")"
    sed "s|@MODULE@|$1|" "$packaging/client/java.conf" >"$2"
}

# Packages the finished library $1 for the Debian architecture $2. It contains OpenSSL version $3. Packages of several
# architectures can be installed together, so every file that differs between them is below /usr/lib/TRIPLET.
client_deb() {
    local library=$1 architecture=$2 root=$work/deb-$2 debian=$work/debian-$2 sources=$packaging/client libraries
    case $architecture in
        amd64) libraries=/usr/lib/x86_64-linux-gnu ;;
        arm64) libraries=/usr/lib/aarch64-linux-gnu ;;
    esac
    install -D -m 644 -t "$root$libraries/pkcs11" "$library" "$library.hmac"
    stage_java_configuration "$libraries/pkcs11/libcraton_hsm.so" "$root$libraries/craton-hsm/java.conf"
    install -D -m 644 -t "$root/usr/share/p11-kit/modules" "$sources/craton-hsm.module"
    install -D -m 644 -t "$root/usr/share/doc/craton-hsm-client/examples" "$sources/client.conf"
    stage_manual_page "$sources/craton-hsm-client.conf.5" "$root/usr/share/man"
    mkdir -p "$root/etc/craton-hsm"
    cp -R "$sources/debian" "$debian"
    sed -i -e "s/@GLIBC@/$(required_glibc "$library")/" -e "s/@OPENSSL@/$3/" "$debian/control"
    make_deb "$root" "$debian" "$architecture"
}

# Packages the finished library $1 for the platform $2, where it is usually installed in directory $3.
client_tarball() {
    local root=$work/craton-hsm-client-$version-linux-$2 sources=$packaging/client
    install -D -m 644 -t "$root" "$1" "$1.hmac" "$sources/craton-hsm.module" "$sources/craton-hsm-client.conf.5"
    install -m 644 "$sources/client.conf" "$root/client.conf.example"
    stage_java_configuration "$3/libcraton_hsm.so" "$root/java.conf"
    make_tarball "$root"
}
