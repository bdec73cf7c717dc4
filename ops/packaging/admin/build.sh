# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# craton-admin: a Debian package, an RPM, and a tarball for other distributions. Sourced by bin/package.

sources=$packaging/admin

build_admin() {
    build_admin_deb
    build_admin_rpm
    build_admin_tarball
}

build_admin_deb() {
    stage_admin_package "$work/deb" vendor-completions
    make_deb "$work/deb" "$sources/debian" "$(host_architecture)"
}

build_admin_rpm() {
    stage_admin_package "$work/rpm" site-functions
    make_rpm "$work/rpm" "$sources" "$(host_architecture)"
}

# Creates the tree $1 of a package, with zsh's completion in its directory $2.
stage_admin_package() {
    local root=$1
    stage_admin "$root/usr/lib/craton-hsm-admin"
    ln -s /var/cache/craton-hsm-admin "$root/usr/lib/craton-hsm-admin/cache"
    mkdir -p "$root/usr/bin"
    ln -s ../lib/craton-hsm-admin/bin/craton-admin "$root/usr/bin/craton-admin"
    stage_admin_reference "$root/usr/share" "$2"
}

build_admin_tarball() {
    local root
    root=$work/craton-hsm-admin-$version-linux-$(host_architecture)
    stage_admin "$root"
    stage_admin_reference "$root/share" site-functions
    make_tarball "$root"
}

# Creates the directory $1 with everything that craton-admin needs. It works at any path.
stage_admin() {
    local root=$1 class_path
    stage_runtime "$root/runtime" "$sources/runtime.modules"
    stage_program cli "$root"
    rm "$root/cli.classpath"
    stage_site "$root"
    # For the shares of a cluster in approved mode.
    install -D -m 644 -t "$root/backends/bcfips" "$repo/crypto-backend/module/target/backends/bcfips/provider.jar"
    write_integrity_files "$root"/lib/*.jar "$root/backends/bcfips/provider.jar"
    install -D -m 644 -t "$root/jvm" "$packaging"/jvm/{base,short-command,no-logging,admin}.args
    install -D -m 755 -t "$root/bin" "$sources"/bin/{craton-admin,create-cache}
    # shellcheck disable=SC2016 # the launcher expands the variable
    class_path=$(staged_class_path cli '$root/lib')
    sed "s|@CLASS_PATH@|$class_path|" "$sources/bin/java.sh" >"$root/bin/java.sh"
}

# Writes the manual pages and the completion to $1, with zsh's in its directory $2.
stage_admin_reference() {
    stage_command_reference "$1" "$2" 1 cli --append "$sources/manual-appendix.roff" io.craton.hsm.ops.cli.AdminCli
}
