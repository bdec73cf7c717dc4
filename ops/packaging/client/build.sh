# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# The PKCS#11 module: Debian packages, RPMs, tarballs for other distributions, and a ZIP file for Windows.

sources=$packaging/client

build_client() {
    build_client_deb
    build_client_rpm
    build_client_tarball
    if [ "$(host_architecture)" = amd64 ]; then
        build_client_arm64
        build_client_musl
        build_client_windows
    fi
}

build_client_deb() {
    client_deb "$(host_architecture)"
}

build_client_rpm() {
    client_rpm "$(host_architecture)"
}

build_client_tarball() {
    local library
    library=$(glibc_library)
    client_tarball "$library" "$(host_architecture)" /usr/lib64/pkcs11
}

build_client_arm64() {
    local library
    require_cross_build gcc-aarch64-linux-gnu
    client_deb arm64
    client_rpm arm64
    library=$(glibc_library arm64)
    client_tarball "$library" arm64 /usr/lib64/pkcs11
}

build_client_musl() {
    local openssl objects library
    require_cross_build musl-tools dpkg-dev
    openssl=$(cached_openssl openssl_musl)
    objects=$(compile_client musl "$openssl" CC=musl-gcc)
    library=$(finish_library "$objects/libcraton_hsm.so" strip "$work/musl")
    client_tarball "$library" musl-amd64 /usr/lib/pkcs11
}

build_client_windows() {
    local root=$work/craton-hsm-client-$version-windows-amd64 objects openssl file
    require_cross_build gcc-mingw-w64-x86-64-win32 dpkg-dev zip
    openssl=$(cached_openssl openssl_windows)
    objects=$(compile_client windows "$openssl" PLATFORM=windows "CC=$MINGW-gcc-win32")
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

# Writes the configuration of SunPKCS11 for the library $1 to file $2.
stage_java_configuration() {
    mkdir -p "$(dirname "$2")"
    sed "s|@MODULE@|$1|" "$packaging/client/java.conf" >"$2"
}

# Creates the tree $1 of a package for the Debian architecture $2, on a system that has its libraries in directory $3.
# Debian can install several architectures together, so every file that differs between them is in that directory.
stage_client_package() {
    local root=$1 libraries=$3 library
    library=$(glibc_library "$2")
    install -D -m 644 -t "$root$libraries/pkcs11" "$library" "$library.hmac"
    stage_java_configuration "$libraries/pkcs11/libcraton_hsm.so" "$root$libraries/craton-hsm/java.conf"
    install -D -m 644 -t "$root/usr/share/p11-kit/modules" "$sources/craton-hsm.module"
    install -D -m 644 -t "$root/usr/share/doc/craton-hsm-client/examples" "$sources/client.conf"
    stage_manual_page "$sources/craton-hsm-client.conf.5" "$root/usr/share/man"
    mkdir -p "$root/etc/craton-hsm"
}

client_deb() {
    local root=$work/deb-$1 debian=$work/debian-$1 openssl
    stage_client_package "$root" "$1" "/usr/lib/$("$(tool_for "$1" gcc)" -print-multiarch)"
    openssl=$(glibc_openssl "$1")
    cp -R "$sources/debian" "$debian"
    sed -i "s/@OPENSSL@/$(<"$openssl/version")/" "$debian/control"
    make_deb "$root" "$debian" "$1"
}

client_rpm() {
    stage_client_package "$work/rpm-$1" "$1" /usr/lib64
    make_rpm "$work/rpm-$1" "$sources" "$1"
}

# Packages the finished library $1 for the platform $2, where it is usually installed in directory $3.
client_tarball() {
    local root=$work/craton-hsm-client-$version-linux-$2
    install -D -m 644 -t "$root" "$1" "$1.hmac" "$sources/craton-hsm.module" "$sources/craton-hsm-client.conf.5"
    install -m 644 "$sources/client.conf" "$root/client.conf.example"
    stage_java_configuration "$3/libcraton_hsm.so" "$root/java.conf"
    make_tarball "$root"
}
