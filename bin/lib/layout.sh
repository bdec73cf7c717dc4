# Where the programs are in the source tree, and how they are built when their sources are newer. Sourced by java.sh.
# The node package has ops/packaging/node/layout.sh in its place.

# What users type to run bin/craton.
command_name=bin/craton

# The last file that every build writes, so any newer source has not been built.
class_path_file=$repo/ops/dev/target/classpath
aot_cache=$repo/ops/node/target/node.aot
admin_aot_cache=$repo/ops/cli/target/admin.aot
dev_aot_cache=$repo/ops/dev/target/dev.aot

jvm_arguments=$repo/ops/packaging/jvm
backends_directory=$repo/crypto-backend/module/target/backends
site=$repo/target/site/html
runbooks=$repo
module=$repo/pkcs11-gateway/client/target/native/libcraton_hsm.so
token_tool=$repo/pkcs11-gateway/client/target/native/craton-token
load_tool=$repo/pkcs11-gateway/client/target/native/craton-load

default_home() {
    echo "$repo/.craton"
}

java_home() {
    find_jdk_25
}

# The first source file that is newer than the build, if any.
newer_source() {
    find "$repo" \( -name target -o -name .git -o -name .craton -o -path '*/src/test' -o -path "$repo/docs" \) -prune -o \
        -type f \( -name pom.xml -o -path '*/src/main/*' \) -newer "$class_path_file" -print -quit
}

is_built() {
    [ -s "$class_path_file" ] && [ -e "$module" ]
}

require_build() {
    [ -s "$class_path_file" ] || die "nothing is built yet: run bin/craton up"
}

# Builds, and creates the start-up cache $1 with the function $2 (default: that of nodes). Does nothing when both are up to
# date or CRATON_NO_BUILD is set (a test of a finished build).
build_if_stale() {
    local cache=${1:-$aot_cache}
    if [ -n "${CRATON_NO_BUILD:-}" ]; then
        require_build
        return 0
    fi
    build_sources
    [ ! "$cache" -nt "$class_path_file" ] || return 0
    find_java
    lock_build
    [ "$cache" -nt "$class_path_file" ] || {
        echo "Creating the start-up cache (once after each build)..." >&2
        "${2:-train_aot_cache}"
    }
    exec 8<&-
}

lock_build() {
    exec 8<"$repo/pom.xml"
    flock -w 1200 8 || die "another build of $repo has been running for 20 minutes"
}

# Runs Maven, unless the build is up to date.
build_sources() {
    ! is_built || [ -n "$(newer_source)" ] || return 0
    find_java
    require_packages gcc make libc6-dev libssl-dev && require_maven || exit 1
    lock_build
    # Another process may have built it in the meantime.
    if ! is_built || [ -n "$(newer_source)" ]; then
        echo "Building (the first time takes some minutes)..." >&2
        local log
        log=$(mktemp)
        # Maven keeps the classes of protobuf messages that were removed, and they no longer compile.
        [ -z "$(find "$repo" -name '*.proto' -path '*/src/main/*' -newer "$class_path_file" 2>/dev/null)" ] ||
            rm -rf "$repo"/{*,*/*}/target/{generated-sources/protobuf,protobuf-maven-plugin}
        if ! (cd "$repo" && mvn -q -B -T 2 -Dmaven.test.skip=true -Dcompiler.checks=-Xdiags:compact package) >"$log" 2>&1 8<&-; then
            grep -E '^\[ERROR\]' "$log" | head -n 20 >&2 || tail -n 20 "$log" >&2
            die "the build failed; the whole output is in $log"
        fi
        rm -f "$log"
        # These integrity tags belong to the previous build.
        find "$repo"/*/target "$repo"/*/*/target -name '*.hmac' -delete
    fi
    [ -e "$module" ] || die "$module was not built"
    exec 8<&-
}

# Prints the class path of the program $1 of this source tree, or of the tree $2: its own jar and exactly the jars
# it was built with. picocli comes first among them, because its classes are too old for the start-up cache and every jar
# before it would be searched for them.
class_path() {
    local target=${2:-$repo}/ops/$1/target name=ops-$1 jars version picocli
    [ "$1" != kubernetes ] || target=${2:-$repo}/pkcs11-gateway/$1/target name=pkcs11-gateway-$1
    # target/ keeps the jars of earlier versions, so all names come from the list that the last build wrote.
    jars=$(<"$target/classpath") || return
    version=${jars#*lib/cluster-core-domain-}
    picocli=${jars#*lib/picocli-}
    jars=$name-${version%%:*}:lib/picocli-${picocli%%:*}:$jars
    echo "$target/${jars//:/:"$target"/}"
}
