# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# The node: a Debian package, an RPM, and a tarball for other distributions. Sourced by bin/package.

sources=$packaging/node

build_node() {
    build_node_deb
    build_node_rpm
    build_node_tarball
}

build_node_deb() {
    stage_node_package "$work/deb" /lib/systemd/system
    make_deb "$work/deb" "$sources/debian" "$(host_architecture)"
}

build_node_rpm() {
    stage_node_package "$work/rpm" /usr/lib/systemd/system
    make_rpm "$work/rpm" "$sources" "$(host_architecture)"
}

# Creates the tree $1 of a package, for a system that has its units in directory $2.
stage_node_package() {
    local root=$1
    stage_installation "$root/usr/lib/craton-hsm"
    mkdir -p "$root/usr/bin"
    ln -s ../lib/craton-hsm/bin/craton-hsm "$root/usr/bin/craton-hsm"
    stage_units "$root$2"
    install -D -m 644 "$sources/systemd/sysusers.conf" "$root/usr/lib/sysusers.d/craton-hsm.conf"
    stage_shared_files "$root/usr/share"
}

build_node_tarball() {
    local root
    root=$work/craton-hsm-node-$version-linux-$(host_architecture)
    stage_installation "$root"
    stage_units "$root/systemd"
    stage_shared_files "$root/share"
    install -m 755 "$sources/install.sh" "$root"
    make_tarball "$root"
}

# Creates the directory $1 with everything that the command craton-hsm needs. It works at any path.
stage_installation() {
    local root=$1
    stage_node_programs "$root"
    stage_program cli "$root"
    stage_demo "$root"
    install -m 755 -t "$root/bin" "$sources"/bin/*
    install -D -m 644 -t "$root/systemd" "$sources/systemd/sysusers.conf"
    echo "$version" >"$root/version"
    # Covers everything that a start-up cache depends on. The JVM also compares the times of the jars.
    (cd "$root" && echo "$SOURCE_DATE_EPOCH" | cat - lib/*.hmac ./*.classpath jvm/* runtime/release runtime/lib/modules) |
        md5sum | cut -c 1-16 >"$root/build-id"
}

# The demo and the training of the start-up cache are bin/craton. They have their own copy of the client library, so that
# they work without the client package.
stage_demo() {
    local root=$1 native library
    native=$(compile_for_glibc "$(host_architecture)")
    install -D -m 755 -t "$root/bin" "$repo"/bin/{craton,craton-admin}
    install -D -m 644 -t "$root/bin/lib" "$repo"/bin/lib/*.sh
    install -m 644 -t "$root/bin/lib" "$sources/layout.sh"
    install -D -s -m 755 -t "$root/demo" "$native/craton-token"
    install -s -m 755 -t "$root/demo" "$native/craton-load"
    library=$(glibc_library)
    install -m 644 -t "$root/demo" "$library" "$library.hmac"
}

# Both units come from one file. In the template, "@xNAME@" becomes "x%i"; in the plain unit it is left out.
stage_units() {
    mkdir -p "$1"
    sed 's|@.NAME@||g' "$sources/systemd/unit.service" >"$1/craton-hsm.service"
    sed 's|@\(.\)NAME@|\1%i|g' "$sources/systemd/unit.service" >"$1/craton-hsm@.service"
    find "$sources" -name 'craton-hsm-*.service' -exec install -m 644 -t "$1" {} +
}

stage_shared_files() {
    stage_manual_page "$sources/craton-hsm.8" "$1/man"
    install -D -m 644 "$sources/completion.bash" "$1/bash-completion/completions/craton-hsm"
    # Messages and help texts refer to these pages. The alert rules and the dashboard are next to the runbooks.
    mkdir -p "$1/doc/craton-hsm-node"
    (cd "$repo" && find docs \( -name '*.md' -o -path 'docs/operate/alerts/*' \) -exec cp --parents -t "$1/doc/craton-hsm-node" {} +)
}
