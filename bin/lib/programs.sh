# Installs the programs for tests and benchmarks that Debian does not have, from conda-forge. None of them is shipped.
# Sourced by bin/test and bin/bench.

# Each package has its own environment, $CRATON_PROGRAM_CACHE/PACKAGE.
CRATON_PROGRAM_CACHE=$(realpath -m "${CRATON_PROGRAM_CACHE:-${XDG_CACHE_HOME:-${HOME:-$repo/target}/.cache}/craton-hsm/programs}")
export CRATON_PROGRAM_CACHE

declare -rA conda_versions=([vault]=2.0.1 [go-sops]=3.13.1 [cosign]=3.0.4 [opentofu]=1.11.5 [grpcurl]=1.9.3 [awscli]=2.36.47
    [kubernetes-server]=1.34.3 [kubernetes-client]=1.34.3 [etcd]=3.4.16 [mongodb]=8.3.7 [openjdk]=24.0.2
    [kubernetes-helm]=4.2.0 [go-nocgo]=1.26.3 [sysroot_linux-64]=2.28 [terraform-provider-vault]=5.9.0
    [terraform-provider-aws]=6.46.0)
# This JDK runs under wine, which has its dependencies. The old glibc comes with libraries that run on it.
declare -rA conda_options=([openjdk]="--platform win-64 --no-deps" [sysroot_linux-64]="gnutls openssl libstdcxx")

# Installs the pinned version of a package if necessary. Fails with the reason if it is still missing.
require_conda_package() { # PACKAGE
    local version=${conda_versions[$1]} environment=$CRATON_PROGRAM_CACHE/$1 output
    ! compgen -G "$environment/conda-meta/$1-$version-*.json" >/dev/null || return 0
    if ! command -v micromamba >/dev/null; then
        echo "missing: $1 $version (from conda-forge; install micromamba to get it)" >&2
        return 1
    fi
    echo "Installing $1 $version in $environment" >&2
    # An environment with another version is replaced.
    # shellcheck disable=SC2086 # words on purpose
    output=$(timeout 900 micromamba create -q -y -p "$environment" ${conda_options[$1]:-} --override-channels -c conda-forge "$1=$version" 2>&1) && return 0
    printf '%s\nmissing: %s %s (micromamba failed)\n' "$(tail -n 5 <<<"$output")" "$1" "$version" >&2
    return 1
}
