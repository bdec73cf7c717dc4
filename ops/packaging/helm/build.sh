# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# The Helm charts. "helm package" would record the time of the build, so they are packed with tar. Sourced by bin/package.

build_helm() {
    local chart file
    for chart in craton-hsm craton-hsm-client; do
        file=$output/$chart-$version.tgz
        cp -R "$packaging/helm/$chart" "$work"
        cp "$repo/LICENSE" "$work/$chart"
        sed -i -e '/^#/d' -e "s/^\(version\|appVersion\): .*/\1: $version/" "$work/$chart/Chart.yaml"
        [ -z "$image_name" ] || sed -i "s|localhost/craton-hsm$|$image_name|" "$work/$chart/values.yaml"
        normalise_tree "$work/$chart"
        (cd "$work" && find "$chart" -type f | sort | tar --format=gnu --owner=0 --group=0 --numeric-owner -cf - -T -) |
            gzip -9n >"$file.new"
        publish "$file"
    done
}
