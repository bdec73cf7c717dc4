# shellcheck shell=bash disable=SC2034,SC2154 # the variables are shared with bin/package
# Provides OpenSSL's headers and static archives for each platform, from the Debian repositories that this machine
# uses. Nothing is installed. Sourced by lib.sh.

readonly MINGW=x86_64-w64-mingw32

# What a TLS 1.3 client with RSA, ECDSA or EdDSA certificates does not need. Asynchronous jobs, secure memory and
# kernel TLS would also need functions or headers that musl lacks.
readonly OPENSSL_OMITTED="afalgeng aria async autoload-config bf blake2 camellia cast cmac cmp cms comp ct des dgram dh
    dsa dso dtls ec2m engine gost idea ktls legacy md4 mdc2 module multiblock nextprotoneg ocb ocsp psk rc2 rc4 rfc3779
    rmd160 scrypt secure-memory seed shared siphash siv sm2 sm3 sm4 srp srtp ssl3 tests tls1 tls1_1 tls1_2 ts ui-console
    whirlpool"

# The Debian versions that may be used, newest first. With --allow-outdated-openssl, these are all that this machine
# knows: a mirror can have the binary package of a security update, but not its source.
available_openssl() {
    if [ -n "$any_openssl" ]; then
        apt-cache show libssl-dev | sed -n 's/^Version: //p'
    else
        echo "$newest_openssl"
    fi
}

# Prints the newest version that Debian offers. The library contains OpenSSL, so it gets security updates only by being
# built with them. This machine's package lists may be old, so new ones are fetched.
find_newest_openssl() {
    local options candidate newest=0 otherwise="or use --allow-outdated-openssl"
    require_packages libssl-dev || exit 1
    fetch_package_lists deb "$(host_architecture)" ||
        die "cannot find out whether OpenSSL has pending fixes; make \"apt-get update\" work, $otherwise"
    [ -n "$(apt-get "${options[@]}" indextargets 'Label: Debian-Security')" ] ||
        die "cannot find out whether OpenSSL has pending fixes; add Debian's security updates to apt's sources, $otherwise"
    for candidate in $(apt-cache "${options[@]}" show libssl-dev | sed -n 's/^Version: //p'); do
        dpkg --compare-versions "$candidate" le "$newest" || newest=$candidate
    done
    echo "$newest"
}

# Prints the directory with include/, lib/ and the file "version" that "$@ DIRECTORY" creates, and runs that if necessary.
cached_openssl() {
    local recipe
    recipe=$({ declare -f "$1" compile_openssl; echo "$OPENSSL_OMITTED"; gcc -dumpfullversion; available_openssl; } | sha256sum)
    cache=$(lasting_cache) cached "$1${2:+-$2}-${recipe:0:16}" "$@"
}

# Fetches Debian's package lists for the entry type $1 and the architecture $2 into $work/apt. Sets the array "options",
# with which apt uses them.
fetch_package_lists() {
    local type=$1 architecture=$2 apt=$work/apt
    rm -rf "$apt"
    mkdir -p "$apt/lists/partial" "$apt/cache"
    # shellcheck disable=SC2016 # apt expands these
    apt-get indextargets --format '$(REPO_URI) $(RELEASE) $(COMPONENT)' 'Origin: Debian' 'Identifier: Packages' 'Component: main' |
        sort -u | sed "s|^|$type [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] |" >"$apt/sources.list"
    [ -s "$apt/sources.list" ] || return 1
    options=(-qq -o "Dir::Etc::SourceList=$apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$apt/lists"
        -o Dir::State::Status=/dev/null -o "Dir::Cache=$apt/cache" -o "APT::Architecture=$architecture"
        -o "APT::Architectures=$architecture" -o Acquire::Languages=none -o "APT::Sandbox::User=$(id -un)")
    timeout 600 apt-get "${options[@]}" --error-on=any update >&2
}

# Downloads the newest available version of package $3 to $work/apt with "apt-get ${@:4}", and prints the version. $1 is
# the entry type, and $2 the architecture.
download_openssl() {
    local architecture=$2 package=$3 apt=$work/apt options candidate
    fetch_package_lists "$1" "$architecture" || die "this part needs a Debian machine with package lists (run apt-get update)"
    shift 3
    for candidate in $(available_openssl); do
        if (cd "$apt" && timeout 600 apt-get "${options[@]}" "$@" "$package=$candidate" >&2); then
            echo "$candidate"
            return
        fi
    done
    die "cannot download $package for $architecture (run apt-get update, or use --allow-outdated-openssl)"
}

# Unpacks libssl-dev for the Debian architecture $1 into directory $2.
openssl_debian() {
    local unpacked=$work/libssl-dev-$1
    progress "Downloading OpenSSL for $1..."
    mkdir "$2"
    download_openssl deb "$1" libssl-dev download >"$2/version"
    dpkg-deb --extract "$work"/apt/libssl-dev_*.deb "$unpacked"
    install -D -m 644 -t "$2/include/openssl" "$unpacked"/usr/include/{,*-linux-gnu/}openssl/*.h
    install -D -m 644 -t "$2/lib" "$unpacked"/usr/lib/*-linux-gnu/lib{ssl,crypto}.a
}

openssl_musl() {
    compile_openssl "$1" musl CC=musl-gcc "CFLAGS=-O2 -fPIC -fstack-protector-strong" linux-x86_64 --prefix=/usr --openssldir=/etc/ssl
}

# The library reads nothing from these directories.
openssl_windows() {
    compile_openssl "$1" Windows "CC=$MINGW-gcc-win32" "AR=$MINGW-ar" "RANLIB=$MINGW-ranlib" "CFLAGS=-O2 -w -fstack-protector-strong" \
        mingw64 --prefix=/Windows --openssldir=/Windows
}

# Compiles Debian's OpenSSL source package into directory $1, for the platform named $2. The rest is for Configure.
compile_openssl() {
    local source=$work/openssl-$2 omitted
    progress "Compiling OpenSSL for $2. This takes a few minutes, once..."
    mkdir "$1"
    download_openssl deb-src amd64 openssl source --download-only >"$1/version"
    dpkg-source --no-check --extract "$work/apt/openssl_$(cat "$1/version").dsc" "$source" >/dev/null # apt has verified the files
    read -r -d '' -a omitted <<<"$OPENSSL_OMITTED" || true
    (
        cd "$source" || exit 1
        # OpenSSL records the time of its build, which must not depend on the commit that filled the cache.
        SOURCE_DATE_EPOCH=$(dpkg-parsechangelog --show-field Timestamp)
        perl Configure "${@:3}" "${omitted[@]/#/no-}"
        nice make -s build_generated
        nice make -s -j "$(nproc)" libssl.a libcrypto.a
    ) >/dev/null
    install -D -m 644 -t "$1/include/openssl" "$source"/include/openssl/*.h
    install -D -m 644 -t "$1/lib" "$source"/lib{ssl,crypto}.a
}
