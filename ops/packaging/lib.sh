# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Functions for the build.sh of each part. Sourced by bin/package, which also sets:
#
#   repo, packaging   the source tree, and this directory
#   output            where finished files go
#   work              an empty directory of the current part, deleted afterwards
#   scratch           a directory that all parts of this run share
#   cache             a directory that is kept between runs
#   version           such as 1.2.0 or 1.3.0-SNAPSHOT; for the names of tarballs and images
#   source_version    the version in pom.xml
#   package_version   "version" in a form that dpkg and rpm order correctly
#   fast              not empty if the files are for a test, and need no compression
#   published         a file with the names of the finished files, for SHA256SUMS
#   SOURCE_DATE_EPOCH the time of every file in a package

readonly MAINTAINER="Craton HSM maintainers <maintainers@craton-hsm.example>"
readonly OWN_AUTHORS="The Craton HSM authors"

# shellcheck source=ops/packaging/components.sh
. "$repo/ops/packaging/components.sh"
# shellcheck source=ops/packaging/notices.sh
. "$repo/ops/packaging/notices.sh"
# shellcheck source=ops/packaging/client/openssl.sh
. "$repo/ops/packaging/client/openssl.sh"
# shellcheck source=ops/packaging/client/glibc.sh
. "$repo/ops/packaging/client/glibc.sh"
# shellcheck source=ops/packaging/rpm.sh
. "$repo/ops/packaging/rpm.sh"

progress() {
    echo "$*" >&2
}

# Prints the lines of file $1 that are neither comments nor empty.
without_comments() {
    sed -e '/^#/d' -e '/^$/d' "$1"
}

# The Debian name of this machine's architecture, which is also that of the Java runtime.
host_architecture() {
    case $(uname -m) in
        x86_64) echo amd64 ;;
        aarch64) echo arm64 ;;
        *) die "packages cannot be built on $(uname -m)" ;;
    esac
}

# Prints the path of the cache entry named $1. If it is missing, "${@:2} DIRECTORY" creates it first. The name must
# change whenever the content would.
cached() {
    local entry=$cache/$1
    shift
    mkdir -p "$cache"
    (
        flock -w 1200 7 || die "another bin/package has been creating $entry for 20 minutes"
        [ ! -e "$entry" ] || exit 0
        rm -rf "$entry.new"
        "$@" "$entry.new" >&2
        mv "$entry.new" "$entry"
    ) 7>"$entry.lock"
    echo "$entry"
}

# The cache for what takes long to download or compile. Cleaning the source tree does not delete it.
lasting_cache() {
    realpath -m "${CRATON_PACKAGE_CACHE:-${XDG_CACHE_HOME:-${HOME:-$repo/target}/.cache}/craton-hsm}"
}

# ---- staging ----

# Creates the directory $1 with a Java runtime that consists of the modules listed in file $2.
stage_runtime() {
    local modules key runtime
    find_java
    modules=$(without_comments "$2" | sort | paste -sd ,)
    key=$({ echo "$modules"; cat "$JAVA_HOME/release"; declare -f link_runtime; } | sha256sum | cut -c 1-16)
    runtime=$(cached "runtime-$key" link_runtime "$modules")
    mkdir -p "$(dirname "$1")"
    cp -R "$runtime" "$1"
}

link_runtime() {
    local modules=$1 runtime=$2
    progress "Linking a Java runtime..."
    "$JAVA_HOME/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --add-modules "$modules" --no-header-files \
        --no-man-pages --output "$runtime"
    # Libraries use java.beans, but nothing draws or plays sound. These files would need X11 and ALSA.
    rm -f "$runtime"/lib/lib{awt,awt_headless,awt_xawt,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen}.so
    # The archive of the JDK's own classes saves every command a third of a second.
    "$runtime/bin/java" -Xshare:dump -Xmx128m -XX:+UseG1GC >/dev/null
    chmod -R u+w "$runtime"
    find "$runtime/lib" -name '*.so' -exec chmod 644 {} +
}

# Prints the class path of the program $1, with its jars in directory $2.
staged_class_path() {
    class_path "$1" "$repo" | tr : '\n' | awk -F / -v directory="$2" '!seen[$NF]++ { print directory "/" $NF }' | paste -sd :
}

# Copies jars to the directory $1. The programs report the version in the manifests of this project's jars.
stage_jars() (
    local jar manifest=META-INF/MANIFEST.MF
    install -D -m 644 -t "$1" "${@:2}"
    [ "$version" != "$source_version" ] || return 0
    require_packages zip unzip || exit 1
    cd "$(mktemp -d "$work/manifest.XXXX")"
    for jar in "$1"/*-"$source_version".jar; do
        unzip -qo "$jar" $manifest
        grep -q '^Implementation-Title: Craton HSM' $manifest || continue
        sed -i "s/^Implementation-Version: .*/Implementation-Version: $version\r/" $manifest
        normalise_tree .
        zip -q -X "$jar" $manifest
    done
)

# Copies the jars of the program $1 to $2/lib, and writes its class path, relative to $2, to $2/$1.classpath.
# Several programs can share one directory.
stage_program() {
    local jars
    mapfile -t jars < <(class_path "$1" "$repo" | tr : '\n' | sort -u)
    stage_jars "$2/lib" "${jars[@]}"
    staged_class_path "$1" lib >"$2/$1.classpath"
}

# Copies the argument files of the JVM to $1/jvm.
stage_jvm_arguments() {
    install -D -m 644 -t "$1/jvm" "$packaging"/jvm/*.args
}

# Creates what a node needs to run in directory $1: runtime/, lib/, backends/, jvm/ and node.classpath, the same for the
# setup program and development mode, site/ and the integrity files.
stage_node_programs() {
    local backend
    stage_runtime "$1/runtime" "$packaging/node/runtime.modules"
    stage_program node "$1"
    stage_program setup "$1"
    stage_program dev "$1"
    stage_jvm_arguments "$1"
    stage_site "$1"
    for backend in "$repo"/crypto-backend/module/target/backends/*/; do
        install -D -m 644 -t "$1/backends/$(basename "$backend")" "$backend/provider.jar"
    done
    write_integrity_files "$1"/lib/*.jar "$1"/backends/*/provider.jar
}

# Creates $1/site with the documentation. It is not in /usr/share/doc, which small systems leave out. The runbooks are
# also there as text, for readers at a terminal.
stage_site() {
    local built
    if [ -n "$fast" ]; then
        built=$(cached "site-$(cat "$repo"/{bin/docs,docs/conf.py,docs/templates/*,docs/theme/*.*,docs/theme/*/*} | sha256sum | cut -c 1-16)" "$repo/bin/docs" --out)
    else
        built=$(cache=$scratch cached .site "$repo/bin/docs" --out)
    fi
    cp -R "$built" "$1/site"
    cp "$repo"/docs/operate/alerts/*.md "$1/site/docs/operate/alerts"
}

# Compiles the client for the platform named $1 with the OpenSSL in directory $2, and prints the directory with the
# results. The other arguments are for make.
compile_client() {
    local objects=$scratch/.$1-objects
    # Tests run bin/package many times.
    [ -z "$fast" ] || objects=$repo/pkcs11-gateway/client/target/$1-${2##*/}
    [ -d "$objects" ] || progress "Compiling the library for $1..."
    mkdir -p "$objects"
    flock -w 1200 "$objects" make -s -C "$repo/pkcs11-gateway/client/src/main/native" OPENSSL="$2" OUT="$objects" "${@:3}" >&2
    echo "$objects"
}

# Strips the library $1 with the command $2 into directory $3, adds its integrity file, and prints its path.
finish_library() {
    local library=$3/libcraton_hsm.so
    mkdir -p "$3"
    "$2" --strip-unneeded --remove-section=.comment -o "$library" "$1"
    write_integrity_files "$library"
    echo "$library"
}

# Writes FILE.hmac next to each of the given files. Call it after the last change to them, such as strip.
write_integrity_files() {
    "$repo/bin/craton-integrity" "$@" >/dev/null
}

# Compresses the manual page $1, such as craton-hsm.8, into the manual directory $2, such as ROOT/usr/share/man.
stage_manual_page() {
    local directory=$2/man${1##*.}
    mkdir -p "$directory"
    gzip -9nc "$1" >"$directory/${1##*/}.gz"
}

# Runs the main class $2 with the class paths of the programs in $1, such as "setup node".
packaging_program() {
    local program paths=()
    find_java
    for program in $1; do
        paths+=("$(class_path "$program" "$repo")")
    done
    "$java" "${base_flags[@]}" "${short_command_flags[@]}" "${no_logging[@]}" -cp "$(IFS=: && echo "${paths[*]}")" "${@:2}"
}

# Generates the manual pages (section $3) and the shell completion of a command line, and stages them in $1, such as
# ROOT/usr/share. $2 is zsh's directory there: vendor-completions on Debian, otherwise site-functions. $4 lists the
# programs, as for packaging_program. The other arguments are for the class CommandReference.
stage_command_reference() {
    local share=$1 zsh=$2 section=$3 generated file name
    generated=$(mktemp -d "$work/reference.XXXX")
    packaging_program "$4" io.craton.hsm.ops.program.CommandReference --out "$generated" --section "$section" \
        --version "$version" --date "$(date -u +%F -d "@$SOURCE_DATE_EPOCH")" "${@:5}"
    for file in "$generated"/*."$section"; do
        stage_manual_page "$file" "$share/man"
    done
    name=$(basename "$generated"/*.zsh .zsh)
    # The file is sourced, so it needs no interpreter line.
    sed '1{/^#!/d}' "$generated/$name.bash" | install -D -m 644 /dev/stdin "$share/bash-completion/completions/$name"
    install -D -m 644 "$generated/$name.zsh" "$share/zsh/$zsh/_$name"
}

# Removes what depends on the time and the umask of the build from the tree $1.
normalise_tree() {
    chmod -R u+w,go-w,a+rX,ug-s "$1"
    find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

# ---- archives ----

# Builds $output/PACKAGE_VERSION_ARCHITECTURE.deb from the tree $1, for the Debian architecture $3. Directory $2 has:
#
#   control             without Version, Architecture, Maintainer and Installed-Size; @GLIBC@ is the version that it needs
#   preinst, postinst, prerm, postrm, config, templates, triggers, lintian-overrides   each optional
#
# Every file in etc/ becomes a conffile. Everything belongs to root and is readable by all.
make_deb() {
    local root=$1 sources=$2 architecture=$3 package file compression=(-Zgzip -z6)
    require_packages dpkg || exit 1
    package=$(sed -n 's/^Package: //p' "$sources/control")
    file=$output/${package}_${package_version}_$architecture.deb
    stage_debian_documents "$root" "$sources" "$package"
    describe_contents "$root" "$root/usr/share/doc/$package" "$file"
    # Packages that can be installed together must not have different files of the same name.
    if grep -qx 'Multi-Arch: same' "$sources/control"; then
        mv "$root/usr/share/doc/$package"/THIRD-PARTY-NOTICES{,".$architecture"}
    fi
    write_control_files "$root" "$sources" "$architecture"
    normalise_tree "$root"
    [ -z "$fast" ] || compression=(-Znone)
    dpkg-deb --root-owner-group "${compression[@]}" --build "$root" "$file.new" >/dev/null
    publish "$file"
}

# Adds what both kinds of package have in the documentation directory of package $2 to the tree $1.
stage_package_documents() {
    install -D -m 644 "$packaging/copyright" "$1/usr/share/doc/$2/copyright"
    find "$1/usr" -maxdepth 3 -path "$1/usr/lib/*/site" -exec ln -sr {} "$1/usr/share/doc/$2/html" \;
}

stage_debian_documents() {
    local root=$1 sources=$2 package=$3 documents=$1/usr/share/doc/$3
    stage_package_documents "$root" "$package"
    gzip -9n >"$documents/changelog.gz" <<EOF
$package ($package_version) stable; urgency=medium

  * CHANGELOG.md in the source tree lists the changes.

 -- $MAINTAINER  $(date -u -R -d "@$SOURCE_DATE_EPOCH")
EOF
    [ ! -e "$sources/lintian-overrides" ] ||
        install -D -m 644 "$sources/lintian-overrides" "$root/usr/share/lintian/overrides/$package"
}

write_control_files() {
    local root=$1 sources=$2 architecture=$3 control=$1/DEBIAN name kibibytes
    rm -rf "$control"
    # Not du, whose result depends on the file system.
    kibibytes=$(find "$root" -printf '%y %s\n' | awk '{ sum += $1 == "f" ? int(($2 + 1023) / 1024) : 1 } END { print sum }')
    mkdir "$control"
    sed -e "s/@VERSION@/$package_version/g" -e "s/@GLIBC@/$(required_glibc "$root")/" \
        -e "/^Package: /a Version: $package_version\nArchitecture: $architecture\nMaintainer: $MAINTAINER\nInstalled-Size: $kibibytes" \
        "$sources/control" >"$control/control"
    for name in preinst postinst prerm postrm config; do
        [ ! -e "$sources/$name" ] || install -m 755 "$sources/$name" "$control"
    done
    for name in templates triggers; do
        [ ! -e "$sources/$name" ] || install -m 644 "$sources/$name" "$control"
    done
    if [ -d "$root/etc" ] && [ -n "$(find "$root/etc" -type f)" ]; then
        find "$root/etc" -type f -printf '/etc/%P\n' | sort >"$control/conffiles"
    fi
    (cd "$root" && find . \( -path ./DEBIAN -o -path ./etc \) -prune -o -type f -printf '%P\0' | sort -z | xargs -0 -r md5sum) >"$control/md5sums"
}

# Adds the licences to the directory $1, which is to become the archive $2.
finish_archive_tree() {
    install -m 644 "$repo/LICENSE" "$1/LICENSE"
    describe_contents "$1" "$1" "$2"
    normalise_tree "$1"
}

# Builds $output/NAME.zip from the files in the directory $1, whose name is NAME. Windows creates a directory for them.
make_zip() {
    local file
    file=$output/$(basename "$1").zip
    finish_archive_tree "$1" "$file"
    rm -f "$file.new"
    (cd "$1" && zip -q -X "$file.new" -- *)
    publish "$file"
}

# Builds $output/NAME.tar.gz from the directory $1, whose name is NAME and becomes the top directory of the archive.
make_tarball() {
    local name level=-6
    name=$(basename "$1")
    finish_archive_tree "$1" "$output/$name.tar.gz"
    [ -z "$fast" ] || level=-1
    tar -C "$(dirname "$1")" --format=gnu --sort=name --owner=0 --group=0 --numeric-owner -cf - "$name" |
        gzip -n "$level" >"$output/$name.tar.gz.new"
    publish "$output/$name.tar.gz"
}

# Moves the finished file $1.new to $1, and prints its path.
publish() {
    mv "$1.new" "$1"
    basename "$1" >>"$published"
    echo "$1"
}
