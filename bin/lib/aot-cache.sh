# Creates the cache of parsed and linked classes and method profiles (JEP 483, 514, 515) that lets a node start in about
# half the CPU time. The cache is optional. Sourced by bin/craton.

readonly AOT_TRAINING_SECONDS=120

# Prints the JVM flags that write a cache to file $2. If $2 is empty, prints the flags that use the cache $1, provided
# that it matches the current build.
aot_flags() {
    if [ -n "$2" ]; then
        echo "-XX:AOTCacheOutput=$2"
    elif [ -s "$1" ] && [ "$1" -nt "$class_path_file" ]; then
        echo "-XX:AOTCache=$1"
    fi
    # Silently ignore an incompatible cache.
    echo "-Xlog:cds*=error,aot*=error"
}

# Starts a temporary two-node cluster, initialises a token and stops the cluster. The JVM writes the cache on exit.
train_aot_cache() {
    local scratch
    scratch=$(mktemp -d)
    if ! (
        home=$scratch/c
        umask 077
        change_home prepare 2
        # Fewer PIN iterations exercise the same code in less time.
        echo "crypto.pin-iterations = 100000" | tee -a "$home"/n*/node.conf
        # This node does not contribute to the cache.
        CRATON_NODE_JAVA_OPTS="${CRATON_NODE_JAVA_OPTS:-} -XX:TieredStopAtLevel=1" start_process n2
        export AOT_CACHE_OUTPUT=$scratch/node.aot
        start_process n1
        await_serving
        CRATON_HSM_CONFIG=$home/client.conf "$token_tool" init --module "$module" --label training \
            --so-pin-file "$home/so.pin" --user-pin-file "$home/user.pin"
        (ADMIN_AOT_CACHE_OUTPUT=$scratch/admin.aot admin_program io.craton.hsm.ops.cli.AdminTraining)
        kill -TERM "$(pid_of n1)" "$(pid_of n2)"
        await_cache
    ) >"$scratch/log" 2>&1; then
        echo "craton: could not create the start-up cache, so nodes will start more slowly. Last log line: $(tail -n 1 "$scratch/log")" >&2
    fi
    (home=$scratch/c && kill_process n1; kill_process n2) >/dev/null 2>&1 || true
    [ ! -s "$scratch/node.aot" ] || mv "$scratch/node.aot" "$aot_cache"
    [ ! -s "$scratch/admin.aot" ] || mv "$scratch/admin.aot" "$admin_aot_cache"
    rm -rf "$scratch"
}

# A second JVM writes the cache, and the exiting node waits for it.
await_cache() {
    local deadline=$((SECONDS + AOT_TRAINING_SECONDS))
    while [ -n "$(pid_of n1)" ]; do
        [ $SECONDS -lt $deadline ] || die "the cache was not written within $AOT_TRAINING_SECONDS s"
        sleep 0.2
    done
    [ -s "$AOT_CACHE_OUTPUT" ] || die "the node exited without writing the cache"
}
