# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# craton-kubernetes: a Debian package for the machines of a control plane. Sourced by bin/package.

sources=$packaging/kubernetes

build_kubernetes() {
    local root=$work/deb installation=$work/deb/usr/lib/craton-hsm-kubernetes
    stage_runtime "$installation/runtime" "$sources/runtime.modules"
    stage_program kubernetes "$installation"
    rm "$installation/kubernetes.classpath"
    install -D -m 644 -t "$installation/jvm" "$packaging"/jvm/{base,kubernetes}.args
    install -D -m 755 -t "$root/usr/bin" "$sources/craton-kubernetes"
    install -D -m 644 -t "$root/lib/systemd/system" "$sources/craton-kubernetes@.service"
    install -D -m 644 -t "$root/usr/share/doc/craton-hsm-kubernetes/docs/integrate" "$repo"/docs/integrate/kubernetes*.md
    stage_command_reference "$root/usr/share" vendor-completions 8 "kubernetes cli" io.craton.hsm.kubernetes.KubernetesMain
    make_deb "$root" "$sources/debian" "$(host_architecture)"
}
