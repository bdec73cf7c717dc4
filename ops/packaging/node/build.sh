# shellcheck shell=bash
# The node: a Debian package, and a tarball for other distributions. Sourced by bin/package.

build_node() {
    build_node_deb
}

build_node_deb() {
    local root=$work/deb
    stage_node_programs "$root/usr/lib/craton-hsm"
    make_deb "$root" "$packaging/node/debian" "$(host_architecture)"
}
