# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Compiles the client library and its tools against the glibc of Red Hat Enterprise Linux 8, so that they run there and
# on every later system. Debian does not have that glibc, so its headers and libraries come from conda-forge. Nothing is
# installed, and no program of these downloads runs. Sourced by lib.sh.

readonly OLDEST_GLIBC=2.28

readonly SYSROOT_URL=https://conda.anaconda.org/conda-forge/noarch
# Architecture, SHA-256 digest and name of each download.
readonly SYSROOT_PACKAGES="\
amd64 c47299fe37aebb0fcf674b3be588e67e4afb86225be4b0d452c7eb75c086b851 sysroot_linux-64-2.28-h4ee821c_9
amd64 41557eeadf641de6aeae49486cef30d02a6912d8da98585d687894afd65b356a kernel-headers_linux-64-4.18.0-he073ed8_9
arm64 1bd2db6b2e451247bab103e4a0128cf6c7595dd72cb26d70f7fadd9edd1d1bc3 sysroot_linux-aarch64-2.28-h585391f_9
arm64 5d224bf4df9bac24e69de41897c53756108c5271a0e5d2d2f66fd4e2fbc1d84b kernel-headers_linux-aarch64-4.18.0-h05a177a_9"

# Unpacks the headers and libraries for the Debian architecture $1 into the directory $2.
download_sysroot() {
    local digest name file=$work/sysroot.conda
    require_packages curl ca-certificates unzip zstd || exit 1
    progress "Downloading glibc $OLDEST_GLIBC for $1..."
    mkdir "$2"
    while read -r _ digest name; do
        curl --fail --silent --show-error --location --retry 3 --max-time 600 --max-filesize 100M --output "$file" \
            "$SYSROOT_URL/$name.conda" || die "cannot download $SYSROOT_URL/$name.conda"
        [ "$(sha256sum <"$file")" = "$digest  -" ] || die "$SYSROOT_URL/$name.conda does not have the SHA-256 digest $digest"
        unzip -p "$file" "pkg-$name.tar.zst" |
            tar --zstd -xf - -C "$2" --no-same-owner --strip-components=2 --exclude={locale,gconv,share}
    done < <(grep "^$1 " <<<"$SYSROOT_PACKAGES")
}

# Prints the name of the compiler or binary tool $2, such as gcc, for the Debian architecture $1.
tool_for() {
    if [ "$1" = "$(host_architecture)" ]; then echo "$2"; else echo "aarch64-linux-gnu-$2"; fi
}

# Prints the directory with the headers and archives of Debian's OpenSSL for the Debian architecture $1.
glibc_openssl() {
    cached_openssl openssl_debian "$1"
}

# Compiles the library and the tools for the Debian architecture $1, and prints the directory that has them.
compile_for_glibc() {
    local sysroot openssl
    require_packages make gcc libc6-dev || exit 1
    sysroot=$(cache=$(lasting_cache) cached "glibc-$1-$(sha256sum <<<"$SYSROOT_PACKAGES" | cut -c 1-16)" download_sysroot "$1")
    openssl=$(glibc_openssl "$1")
    compile_client "$1" "$openssl" "CC=$(tool_for "$1" gcc)" "SYSROOT=$sysroot" all
}

# Prints the path of the finished client library for the Debian architecture $1, by default this machine's.
glibc_library() {
    local architecture=${1:-$(host_architecture)} objects
    objects=$(compile_for_glibc "$architecture")
    finish_library "$objects/libcraton_hsm.so" "$(tool_for "$architecture" strip)" "$work/$architecture"
}

# The oldest glibc that the files in the tree $1 run on. It is newer than OLDEST_GLIBC if the JDK needs a newer one.
required_glibc() {
    {
        echo "$OLDEST_GLIBC"
        find "$1" -type f \( -name '*.so' -o -perm /111 \) -exec readelf --version-info {} + 2>/dev/null |
            sed -n 's/.*Name: GLIBC_\([0-9.]*\) .*/\1/p' || true # some of them are scripts
    } | sort -V | tail -n 1
}
