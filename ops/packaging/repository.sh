# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Signs the files of a run, and writes the APT repository. Sourced by bin/package.

readonly RELEASE_KEY="Craton HSM releases"

# Prints the fingerprint of the only secret key that matches $1. Fails before the build rather than after it.
find_signing_key() {
    local found
    require_packages gpg apt-utils || exit 1
    found=$(gpg --list-secret-keys --with-colons -- "$1" 2>/dev/null |
        awk -F : '$1 == "fpr" && previous == "sec" { print $10 } { previous = $1 }') ||
        die "GnuPG has no secret key $1. Name another key with --sign KEY, build without signatures and repository with --unsigned, or create it:
  gpg --quick-generate-key '$1' ed25519 sign 5y"
    [ "$(wc -l <<<"$found")" = 1 ] || die "several secret keys match $1; give --sign a fingerprint"
    gpg --local-user "$found" --detach-sign </dev/null >/dev/null || die "the key $1 cannot sign"
    echo "$found"
}

sign() {
    gpg --yes --local-user "$signing_key" --digest-algo SHA512 --armor "$@"
}

# Files of earlier runs are left out, so that a signature covers only what this run has built.
write_checksums() {
    (cd "$output" && sort -u "$published" | xargs -d '\n' sha256sum) >"$output/SHA256SUMS.new"
    publish "$output/SHA256SUMS"
}

sign_checksums() {
    sign --output "$output/SHA256SUMS.asc.new" --detach-sign "$output/SHA256SUMS"
    publish "$output/SHA256SUMS.asc"
}

# Creates $output/apt from the Debian packages of this run, if there are any.
write_repository() (
    local debs architecture index suite=dists/stable
    local archive=(apt-ftparchive -o APT::FTPArchive::MD5=false -o APT::FTPArchive::SHA1=false)
    mapfile -t debs < <(grep '\.deb$' "$published" | sort -u)
    [ ${#debs[@]} -gt 0 ] || return 0
    rm -rf "$output/apt.new"
    install -D -m 644 -t "$output/apt.new/pool" "${debs[@]/#/"$output"/}"
    cd "$output/apt.new"
    for architecture in amd64 arm64; do
        index=$suite/main/binary-$architecture/Packages
        mkdir -p "${index%/*}"
        "${archive[@]}" --arch $architecture packages pool >"$scratch/.index"
        apt-sortpkgs "$scratch/.index" >"$index"
    done
    "${archive[@]}" -oAPT::FTPArchive::Release::{{Origin,Label}="Craton HSM",{Suite,Codename}=stable,Components=main} \
        -oAPT::FTPArchive::Release::{Architectures="amd64 arm64",Date="$(date -u -R -d "@$SOURCE_DATE_EPOCH")"} \
        release $suite >"$scratch/.release"
    sign --output $suite/InRelease --clearsign "$scratch/.release"
    gpg --armor --export-options export-minimal --export "$signing_key" >craton-hsm.asc
    publish "$output/apt"
)
