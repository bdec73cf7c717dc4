# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Builds RPM packages from the same trees as the Debian packages. Sourced by lib.sh.

# Builds $output/PACKAGE-VERSION-1.ARCHITECTURE.rpm from the tree $1, for the Debian architecture $3. The name and the
# description are those in $2/debian/control. $2/rpm.spec has the dependencies except glibc, and then the scripts.
make_rpm() {
    local root=$1 sources=$2 architecture package file build=$work/rpmbuild-$3 compression=w6.gzdio
    require_packages rpm || exit 1
    architecture=$(sed -e s/amd64/x86_64/ -e s/arm64/aarch64/ <<<"$3")
    package=$(sed -n 's/^Package: //p' "$sources/debian/control")
    file=$output/$package-$package_version-1.$architecture.rpm
    stage_package_documents "$root" "$package"
    install -m 644 "$repo/LICENSE" "$root/usr/share/doc/$package"
    describe_contents "$root" "$root/usr/share/doc/$package" "$file"
    normalise_tree "$root"
    mkdir "$build"
    print_spec "$root" "$sources" "$package" >"$build/spec"
    [ -z "$fast" ] || compression=w1.gzdio
    # The providers and the library check their own files, so rpmbuild must not strip or repack anything. Systems in
    # FIPS mode need SHA-256 digests, which have the number 8.
    HOME=$build rpmbuild -bb --quiet --target "$architecture-linux" --buildroot "$root" --noclean --nodeps \
        --define={"_topdir $build","_rpmfilename package.rpm","_binary_payload $compression","_binary_filedigest_algorithm 8"} \
        --define={"__os_install_post %nil","_build_id_links none","_buildhost localhost","_rpmformat 4"} \
        --define={"use_source_date_epoch_as_buildtime 1","clamp_mtime_to_source_date_epoch 1"} "$build/spec" >"$build/log" 2>&1 ||
        die "rpmbuild failed: $(tail -n 5 "$build/log")"
    mv "$build/RPMS/package.rpm" "$file.new"
    publish "$file"
}

# Prints the specification of the package $3, which has the tree $1 and the sources $2.
print_spec() {
    cat <<EOF
Name: $3
Version: $package_version
Release: 1
Summary: $(sed -n 's/^Description: //p' "$2/debian/control")
License: Apache-2.0 and others, see THIRD-PARTY-NOTICES
Packager: $MAINTAINER
# The libraries of the Java runtime are private, and some dependencies are inside jars.
AutoReqProv: no
Requires: glibc >= $(required_glibc "$1")
$(sed '/^%/,$d' "$2/rpm.spec")

%description
$(sed -n -e 's/^ \.$//p' -e 's/^ //p' "$2/debian/control")

$(sed -n '/^%/,$p' "$2/rpm.spec")

%files
%defattr(-,root,root,-)
EOF
    # The other directories belong to the system. Licences are installed even where documentation is not.
    find "$1" -mindepth 1 \( -type d -printf '%%dir "/%P"\n' -o -printf '"/%P"\n' \) | sort |
        sed -E -e '/^%dir/ { /craton-hsm/!d }' -e "\\,/doc/$3/(LICENSE|copyright|THIRD-PARTY-NOTICES)\",s/^/%license /"
}
