# Creates the cache of parsed and linked classes and method profiles (JEP 483, 514, 515) that lets a node start in about
# half the CPU time. The cache is optional; see docs/internals/extending.md. Sourced by bin/craton.

readonly AOT_TRAINING_SECONDS=120
# The workload runs for a fixed time, so that a slow machine trains less instead of longer.
readonly AOT_WORKLOAD_SECONDS=5
readonly AOT_WORKLOAD_TIMEOUT_SECONDS=30
readonly AOT_CHANGES_SECONDS=10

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

# Starts a temporary two-node cluster, runs a workload and stops the cluster. The JVM of n1 writes the cache on exit.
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
        admit_local_user
        train_operations
        train_changes
        train_failover
        kill -TERM "$(pid_of n1)" "$(pid_of n2)"
        # Writing the node's cache leaves a processor free.
        (ADMIN_AOT_CACHE_OUTPUT=$scratch/admin.aot admin_program io.craton.hsm.ops.cli.AdminTraining)
        await_cache
    ) >"$scratch/log" 2>&1; then
        echo "craton: could not create the start-up cache, so nodes will start more slowly. Last log line: $(tail -n 1 "$scratch/log")" >&2
    fi
    (home=$scratch/c && kill_process n1; kill_process n2) >/dev/null 2>&1 || true
    [ ! -s "$scratch/node.aot" ] || mv "$scratch/node.aot" "$aot_cache"
    [ ! -s "$scratch/admin.aot" ] || mv "$scratch/admin.aot" "$admin_aot_cache"
    rm -rf "$scratch"
}

# Runs development mode once with the first requests of common clients. Its JVM writes the cache on exit. All of the cache
# will be resident, so it leaves out what is rare.
train_dev_cache() {
    local scratch pid deadline=$((SECONDS + AOT_TRAINING_SECONDS))
    scratch=$(mktemp -d)
    (
        # The user's settings are for the run that follows.
        unset "${!CRATON_DEV_@}"
        DEV_AOT_CACHE_OUTPUT=$scratch/dev.aot dev_program --port 0 --plain-http --env-file "$scratch/env"
    ) >"$scratch/log" 2>&1 </dev/null 8<&- &
    pid=$!
    while kill -0 $pid 2>/dev/null && [ $SECONDS -lt $deadline ] && [ ! -e "$scratch/env" ]; do sleep 0.2; done
    [ ! -e "$scratch/env" ] || (train_dev_requests "$scratch/env") >>"$scratch/log" 2>&1 || true
    kill -TERM $pid 2>/dev/null || true
    while kill -0 $pid 2>/dev/null && [ $SECONDS -lt $deadline ]; do sleep 0.2; done
    if kill -KILL $pid 2>/dev/null || ! mv "$scratch/dev.aot" "$dev_aot_cache" 2>/dev/null; then
        echo "craton: could not create the start-up cache, so \"dev\" will start more slowly. Last log line: $(tail -n 1 "$scratch/log")" >&2
    fi
    rm -rf "$scratch"
}

train_dev_requests() { # ENV_FILE
    # shellcheck disable=SC1090 # written by development mode
    . "$1"
    local url options=(-sS --noproxy '*' --max-time "$AOT_WORKLOAD_SECONDS" --cacert "$VAULT_CACERT")
    timeout "$AOT_WORKLOAD_TIMEOUT_SECONDS" "$load_tool" "$module" "$CRATON_TOKEN" "$CRATON_USER_PIN_FILE" fill 1 || true
    for url in "$VAULT_ADDR" "$AZURE_KEYVAULT_URL"; do
        curl "${options[@]}" -H "X-Vault-Token: $VAULT_TOKEN" -d '{"plaintext":"aGVsbG8="}' "$url/v1/transit/encrypt/new"
    done
    curl "${options[@]}" --aws-sigv4 "aws:amz:$AWS_REGION:kms" --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" \
        -H "X-Amz-Target: TrentService.CreateKey" -d '{}' "$VAULT_ADDR/"
}

# Runs craton-load with the client configuration $1 on the token $2. If it fails, the cache only covers less code.
training_load() {
    CRATON_HSM_CONFIG=$1 timeout --foreground --kill-after 1 $AOT_WORKLOAD_TIMEOUT_SECONDS \
        "$load_tool" "$module" "$2" "$home/user.pin" "${@:3}" || true
}

# Initialises a token in slot $1 with the label "slot$1", and adds keys to search for.
training_token() {
    CRATON_HSM_CONFIG=$home/client.conf "$token_tool" init --module "$module" --slot "$1" --label "slot$1" \
        --so-pin-file "$home/so.pin" --user-pin-file "$home/user.pin"
    training_load "$home/client.conf" "slot$1" fill 4
}

# Sessions, session keys, token keys, signatures and searches through n1. The two tokens are in different groups, so that
# n1 usually leads one and follows the other.
train_operations() {
    local changes=(opensess ecgen unwrap derive token-ecgen find:4 tokeninfo)
    training_token 0 &
    training_token 1
    wait
    train_kms &
    training_load "$home/client.conf" slot0 measure 1 $AOT_WORKLOAD_SECONDS "${changes[@]}" &
    training_load "$home/client.conf" slot1 measure 1 $AOT_WORKLOAD_SECONDS "${changes[@]}" rsa hmac sha256 random getattr verify &
    training_load "$home/client.conf" slot0 measure 1 $AOT_WORKLOAD_SECONDS ecdsa token-ecdsa gcm:256 sessinfo
    wait
}

# Requests to the KMS listener of n1. Without curl, the cache only covers less code.
train_kms() {
    local request url options=(-sS --noproxy '*' --max-time "$AOT_WORKLOAD_SECONDS" --cacert "$home/ca/ca.pem")
    command -v curl || return 0
    url=$(kms_url n1)
    as_operator "$(admin_urls)" token unattended on --yes --token slot1 --pin-file "$home/user.pin" </dev/null &&
        create_demo_credential slot1 api-token demo.token </dev/null &&
        as_operator "$(admin_urls)" application credential create --access-key demo </dev/null >"$home/demo.access-key" || return 0
    for request in {v1/transit/encrypt/training,kms/v1/tokens/slot1/keys/training/encrypt}' {"plaintext":"aGVsbG8="}' \
        'keys/training/encrypt?api-version=7.6 {"alg":"A256GCM","value":"aGVsbG8"}'; do
        curl "${options[@]}" -H @<(echo "Authorization: Bearer $(<"$home/demo.token")") -H "Content-Type: application/json" \
            -d "${request#* }" "$url/${request% *}" || true
    done
    signed_curl kms "${options[@]}" -H "Content-Type: application/x-amz-json-1.1" -H "X-Amz-Target: TrentService.Encrypt" \
        -d '{"KeyId":"alias/training","Plaintext":"aGVsbG8="}' "$url/" || true
    signed_curl kms-xks-proxy "${options[@]}" -H "Content-Type: application/json" \
        -d "$(xks_encryption aGVsbG8=)" "$url/kms/xks/v1/keys/training/encrypt" || true
}

# Writes secrets and creates keys by name, in both tokens. Code that the training has not compiled collects a profile in
# every node, which slows down its first thousands of requests.
train_changes() {
    local slot url options=(-sS --noproxy '*' --cacert "$home/ca/ca.pem" -H "@$home/bearer")
    [ -s "$home/demo.token" ] || return 0
    url=$(kms_url n1)
    as_operator "$(admin_urls)" token unattended on --yes --token slot0 --pin-file "$home/user.pin" </dev/null &&
        create_demo_credential slot0 api-token demo.token </dev/null || return 0
    echo "Authorization: Bearer $(<"$home/demo.token")" >"$home/bearer"
    for slot in slot0 slot1; do
        # curl sends a request for each number in the brackets, and leaves out the fragment.
        timeout --foreground $AOT_CHANGES_SECONDS curl "${options[@]}" -d '{"data":{"password":"training"}}' \
            "$url/v1/$slot/data/training#[1-1000]" >/dev/null &
        timeout --foreground $AOT_CHANGES_SECONDS curl "${options[@]}" -d '{"type":"ecdsa-p256"}' \
            "$url/v1/$slot/keys/training-[1-1000]" >/dev/null &
    done
    wait
}

# Pauses n2 for longer than an election timeout: its client moves to n1, and the groups elect their leaders again. This
# is much cheaper than starting a third node to kill it.
train_failover() {
    { grep '^socket' "$home/client.conf" | tac; echo "attempt_timeout_ms = 500"; } >"$home/n2-first.conf"
    training_load "$home/n2-first.conf" slot0 measure 1 3 token-ecdsa derive token-ecgen &
    sleep 1.5
    kill -STOP "$(pid_of n2)"
    sleep 1.2
    kill -CONT "$(pid_of n2)"
    wait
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
