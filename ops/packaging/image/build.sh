# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# The container image, as an archive that podman, docker, skopeo and containerd read. It is written with tar alone, and
# has no base image: the few system libraries come from this machine's Debian packages. Sourced by bin/package.

readonly IMAGE_USER=65532
readonly IMAGE_INSTALLATION=/usr/lib/craton-hsm
# Not in /run/craton-hsm, so that development mode can run as any user.
readonly IMAGE_DEV_STATUS=/tmp/craton-status.sock
# What the JVM, RocksDB, Netty and AWS-LC load.
readonly IMAGE_LIBRARIES=(libc.so.6 libdl.so.2 libm.so.6 libpthread.so.0 libresolv.so.2 librt.so.1 libgcc_s.so.1
    libstdc++.so.6 libz.so.1)
readonly IMAGE_PACKAGES=(libc6 libgcc-s1 libstdc++6 zlib1g)

build_image() {
    local root=$work/root layout=$work/layout file
    require_packages gcc libc6-dev dpkg || exit 1
    file=$output/craton-hsm-image-$version-linux-$(host_architecture).tar
    stage_node_programs "$root$IMAGE_INSTALLATION"
    stage_program cli "$root$IMAGE_INSTALLATION"
    stage_program kubernetes "$root$IMAGE_INSTALLATION"
    stage_image_commands "$root"
    stage_image_client "$root$IMAGE_INSTALLATION/client"
    stage_image_libraries "$root"
    stage_image_system "$root"
    describe_contents "$root" "$root/usr/share/doc/craton-hsm" "$file"
    normalise_tree "$root"
    chmod 1777 "$root/tmp"
    write_image_layout "$root" "$layout"
    normalise_tree "$layout"
    image_tar "$layout" blobs index.json manifest.json oci-layout >"$file.new"
    publish "$file"
}

# Writes the launcher, and one argument file for each program that it starts.
stage_image_commands() {
    local root=$1 commands=$1$IMAGE_INSTALLATION/commands backends=-Dcraton.backends-directory=$IMAGE_INSTALLATION/backends
    mkdir -p "$root/usr/bin" "$commands"
    gcc -std=c11 -O2 -Wall -Wextra -Werror -D_FORTIFY_SOURCE=2 -fstack-protector-strong -fPIE -pie -Wl,-z,relro,-z,now -s \
        -o "$root/usr/bin/craton-hsm" "$packaging/image/launcher.c"
    ln -s craton-hsm "$root/usr/bin/craton-dev"
    ln -s craton-hsm "$root/usr/bin/craton-admin"
    ln -s craton-hsm "$root/usr/bin/craton-kubernetes"
    image_arguments node "$backends -Dcraton.site=$IMAGE_INSTALLATION/site" node >"$commands/node.args"
    image_arguments dev "$backends -Dcraton.site=$IMAGE_INSTALLATION/site -Dcraton.status-socket=$IMAGE_DEV_STATUS
-Dcraton.module=$IMAGE_INSTALLATION/client/libcraton_hsm.so" dev >"$commands/dev.args"
    image_arguments node "$backends" offline >"$commands/offline.args"
    image_arguments setup "$backends -Dcraton.installation=$IMAGE_INSTALLATION" short-command no-logging >"$commands/setup.args"
    image_arguments cli "$backends" short-command no-logging >"$commands/admin.args"
    image_arguments kubernetes "" kubernetes >"$commands/kubernetes.args"
}

# Prints the JVM arguments for the program $1: the flags $2, and the argument files named by the other arguments.
image_arguments() {
    local program=$1 flag=$2 name
    shift 2
    for name in base "$@"; do
        without_comments "$packaging/jvm/$name.args"
    done
    echo "$flag"
    echo "-cp $(staged_class_path "$program" "$IMAGE_INSTALLATION/lib")"
}

# The library that "craton-hsm pod install-client" gives to applications.
stage_image_client() {
    local library
    library=$(glibc_library)
    install -D -m 644 -t "$1" "$library" "$library.hmac"
}

stage_image_libraries() {
    local root=$1 triplet loader name
    triplet=$(gcc -print-multiarch)
    for name in "${IMAGE_LIBRARIES[@]}"; do
        install -D -m 755 "$(PATH=$PATH:/sbin ldconfig -p | awk -v name="$name" -v triplet="/$triplet/" \
            '$1 == name && index($NF, triplet) && !found++ { print $NF }')" "$root/usr/lib/$triplet/$name"
    done
    loader=$(readelf --program-headers "$root/usr/bin/craton-hsm" | sed -n 's/.*interpreter: \(.*\)]$/\1/p')
    install -D -m 755 "$loader" "$root$loader"
    # For file names that are not ASCII.
    mkdir -p "$root/usr/lib/locale"
    cp -RL /usr/lib/locale/C.utf8 "$root/usr/lib/locale"
    # Vulnerability scanners look here for the versions of the packages.
    mkdir -p "$root/var/lib/dpkg/status.d"
    for name in "${IMAGE_PACKAGES[@]}"; do
        dpkg-query --status "$name:$(host_architecture)" >"$root/var/lib/dpkg/status.d/$name"
        install -D -m 644 "/usr/share/doc/$name/copyright" "$root/usr/share/doc/$name/copyright"
    done
    install -D -m 644 /etc/os-release "$root/etc/os-release"
}

stage_image_system() {
    local root=$1
    mkdir -p "$root"/{tmp,etc/craton-hsm,run/craton-hsm,var/lib/craton-hsm}
    printf '%s\n' "root:x:0:0::/:/sbin/nologin" "craton-hsm:x:$IMAGE_USER:$IMAGE_USER::/tmp:/sbin/nologin" >"$root/etc/passwd"
    printf '%s\n' "root:x:0:" "craton-hsm:x:$IMAGE_USER:" >"$root/etc/group"
    printf '%s\n' "passwd: files" "group: files" "hosts: files dns" >"$root/etc/nsswitch.conf"
    install -D -m 644 "$repo/LICENSE" "$root/usr/share/doc/craton-hsm/LICENSE"
}

# Writes the paths "${@:2}" of directory $1 to standard output, as an archive that belongs to root.
image_tar() {
    tar -C "$1" --format=gnu --sort=name --owner=0 --group=0 --numeric-owner -cf - "${@:2}"
}

# Writes the tree $1 to the archive $2. A new named volume takes its owner and mode from the directory in the image.
write_image_layer() {
    local root=$1 layer=$2 top owned=(run/craton-hsm var/lib/craton-hsm)
    mapfile -t top < <(ls "$root")
    image_tar "$root" --anchored "${owned[@]/#/--exclude=}" "${top[@]}" >"$layer"
    chmod 700 "$root/var/lib/craton-hsm"
    tar -C "$root" --format=gnu --owner=$IMAGE_USER --group=$IMAGE_USER --numeric-owner -rf "$layer" "${owned[@]}"
}

digest_of() {
    sha256sum <"$1" | cut -d ' ' -f 1
}

# Moves the file $2 into the blobs of the layout $1, and prints the fields of its descriptor with the media type $3.
add_blob() {
    local digest
    digest=$(digest_of "$2")
    printf '"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s' "$3" "$digest" "$(stat -c %s "$2")"
    mv "$2" "$1/blobs/sha256/$digest"
}

# Creates an OCI image layout in directory $2 from the tree $1. manifest.json is for "docker load".
write_image_layout() {
    local root=$1 layout=$2 name=localhost/craton-hsm:$version level=-6 layer config manifest
    mkdir -p "$layout/blobs/sha256"
    write_image_layer "$root" "$work/layer.tar"
    image_configuration "$(digest_of "$work/layer.tar")" >"$work/config"
    [ -z "$fast" ] || level=-1
    gzip -n "$level" "$work/layer.tar"
    printf '[{"Config":"blobs/sha256/%s","RepoTags":["%s"],"Layers":["blobs/sha256/%s"]}]\n' \
        "$(digest_of "$work/config")" "$name" "$(digest_of "$work/layer.tar.gz")" >"$layout/manifest.json"
    layer=$(add_blob "$layout" "$work/layer.tar.gz" layer.v1.tar+gzip)
    config=$(add_blob "$layout" "$work/config" config.v1+json)
    printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":{%s},"layers":[{%s}]}\n' \
        "$config" "$layer" >"$work/manifest"
    progress "The digest of the image is sha256:$(digest_of "$work/manifest")."
    manifest=$(add_blob "$layout" "$work/manifest" manifest.v1+json)
    printf '{"schemaVersion":2,"manifests":[{%s,"annotations":{"%s":"%s","%s":"%s"}}]}\n' "$manifest" \
        org.opencontainers.image.ref.name "$name" io.containerd.image.name "$name" >"$layout/index.json"
    echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
}

# Prints the configuration of an image whose uncompressed layer has the SHA-256 digest $1.
image_configuration() {
    local created
    created=$(date -u +%Y-%m-%dT%H:%M:%SZ -d "@$SOURCE_DATE_EPOCH")
    cat <<EOF
{
  "created": "$created",
  "architecture": "$(host_architecture)",
  "os": "linux",
  "config": {
    "User": "$IMAGE_USER:$IMAGE_USER",
    "Env": ["PATH=/usr/bin", "HOME=/tmp", "LANG=C.UTF-8", "MALLOC_ARENA_MAX=2", "CRATON_DEV_HOST=0.0.0.0"],
    "Entrypoint": ["/usr/bin/craton-hsm"],
    "Cmd": ["node", "--config", "/etc/craton-hsm/node.conf"],
    "Healthcheck": {
      "Test": ["CMD", "/usr/bin/craton-hsm", "status", "--socket", "/run/craton-hsm/status.sock", "--socket", "$IMAGE_DEV_STATUS"],
      "Interval": 10000000000, "Timeout": 10000000000, "StartPeriod": 120000000000, "StartInterval": 2000000000, "Retries": 3
    },
    "WorkingDir": "/",
    "ExposedPorts": {"5696/tcp": {}, "7101/tcp": {}, "7102/tcp": {}, "7103/tcp": {}, "7104/tcp": {}, "7106/tcp": {}, "7108/tcp": {}, "7110/tcp": {}, "8200/tcp": {}},
    "Labels": {
      "org.opencontainers.image.title": "Craton HSM",
      "org.opencontainers.image.description": "A clustered software HSM with a PKCS#11 interface",
      "org.opencontainers.image.version": "$version",
      "org.opencontainers.image.revision": "$(git -C "$repo" rev-parse HEAD 2>/dev/null || true)",
      "org.opencontainers.image.created": "$created",
      "org.opencontainers.image.licenses": "Apache-2.0"
    }
  },
  "rootfs": {"type": "layers", "diff_ids": ["sha256:$1"]},
  "history": [{"created": "$created", "created_by": "bin/package image"}]
}
EOF
}
