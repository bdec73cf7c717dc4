# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# craton-device: one tarball for all architectures, without a Java runtime. Sourced by bin/package.

build_device() {
    local root=$work/craton-hsm-device-$version jars
    mapfile -t jars < <(class_path cli "$repo" | tr : '\n' | grep -E '/(crypto-backend-cryptoki|cluster-core-domain|snakeyaml)-[^/]*$')
    stage_jars "$root/lib" "${jars[@]}"
    install -D -m 644 -t "$root/jvm" "$packaging"/jvm/{base,device}.args
    install -D -m 755 -t "$root/bin" "$packaging/device/craton-device"
    install -m 644 -t "$root" "$packaging/device/craton-device.service"
    install -m 644 "$repo/docs/reference/devices.md" "$root/craton-device.md"
    make_tarball "$root"
}
