# Benchmarks the AWS and Azure protocols against the native REST API, and XKS while a leader is killed. Sourced by
# bin/bench; uses apis.sh.

cloud_cpu_ratio_max=1.3
# AWS gives up on an external key store after this time.
xks_answer_ms_max=250
# Long enough to continue after the slowest election.
xks_failover_seconds=8
xks_pause_ms=5

# Each operation is compared with the last one of the REST API before it.
cloud_operations=({rest,aws,xks,azure,ekm}-encrypt {rest,aws,azure}-sign)
declare -rA cloud_titles=(
    [rest-encrypt]="REST encrypt" [aws-encrypt]="AWS KMS encrypt" [xks-encrypt]="XKS encrypt"
    [azure-encrypt]="Azure encrypt" [ekm-encrypt]="EKM wrap"
    [rest-sign]="REST sign" [aws-sign]="AWS KMS sign" [azure-sign]="Azure sign"
)

# Sends one request with curl, and prints its bytes for wrk to repeat. Its signature is valid for some minutes.
record_request() { # OPERATION URL
    local path=/ body client data=QUJDQUJDQUJDQUJDQUJDQUJDQUJDQUJDQUJDQUJDQUI keys=/kms/v1/tokens/$CRATON_TOKEN/keys
    local action=${1#*-} json="Content-Type: application/json"
    case $1 in
        rest-encrypt) path=$keys/bench-aes/encrypt body='{"plaintext":"'$data'="}' ;;
        rest-sign) path=$keys/bench-p256/sign body='{"digest":"'$data'="}' ;;
        aws-encrypt) body='{"KeyId":"alias/bench-aes","Plaintext":"'$data'="}' ;;
        aws-sign) body='{"KeyId":"alias/bench-p256","SigningAlgorithm":"ECDSA_SHA_256","MessageType":"DIGEST","Message":"'$data'="}' ;;
        xks-encrypt) path=/kms/xks/v1/keys/bench-aes/encrypt body=$(xks_encryption $data=) ;;
        azure-encrypt) path="/keys/bench-aes/encrypt?api-version=7.6" body='{"alg":"A256GCM","value":"'$data'"}' ;;
        azure-sign) path="/keys/bench-p256/sign?api-version=7.6" body='{"alg":"ES256","value":"'$data'"}' ;;
        ekm-encrypt)
            path="/ekm/$CRATON_TOKEN/bench-aes/wrapkey?api-version=0.1-preview"
            body='{"request_context":{"correlation_id":"1","pool_name":"p"},"alg":"A256KWP","value":"'$data'"}'
            ;;
    esac
    case $1 in
        aws-*) client=(signed_curl kms -H "Content-Type: application/x-amz-json-1.1" -H "X-Amz-Target: TrentService.${action^}") ;;
        xks-*) client=(signed_curl kms-xks-proxy -H "$json") ;;
        *) client=(curl -H "$json" -H "@$work/authorization") ;;
    esac
    home=$CRATON_HOME "${client[@]}" -sSv -m 60 --http1.1 --noproxy '*' --fail-with-body --cacert "${api_authorities[craton]}" \
        -d "$body" "$2$path" >"$work/reply" 2>"$work/trace" || die "$1 failed: $(tail -n 1 "$work/trace") $(<"$work/reply")"
    sed -n 's/^> //p' "$work/trace"
    printf %s "$body"
}

# The operations take turns, so that all see the same machine.
compare_cloud_costs() {
    local round operation result native
    for round in $(seq "$rounds"); do
        progress "Measuring the cloud protocols, round $round"
        for operation in "${cloud_operations[@]}"; do
            result=$(measure_api craton "$operation" $api_connections "$seconds")
            [[ $operation != rest-* ]] || read -r _ native _ <<<"$result"
            awk -v native="$native" '{ print $0, 1e6 / $2, native / $2 }' <<<"$result" >>"$work/rows.$operation"
        done
    done
    printf '| operation | requests/s | CPU µs per request | p99 ms | CPU time for compiling | ratio to REST | range of the rounds | ≤ %s |\n' \
        $cloud_cpu_ratio_max
    printf '|---|---|---|---|---|---|---|---|\n'
    for operation in "${cloud_operations[@]}"; do
        sort -g -k 7 "$work/rows.$operation" >"$work/rows"
        printf '| %s | %.0f | %.0f | %.2f | %.0f %% |' "${cloud_titles[$operation]}" "$(column 1)" "$(column 6)" "$(column 4)" "$(column 5)"
        [[ $operation != rest-* ]] || { echo ' | | |'; continue; }
        awk -v ratio="$(column 7)" -v target=$cloud_cpu_ratio_max 'NR == 1 { lowest = $7 } { highest = $7 }
            END { printf " %.2f | %.2f to %.2f | %s |\n", ratio, lowest, highest, (ratio <= target ? "yes" : "no") }' "$work/rows"
    done
    printf '\nMedians of %s rounds of %s s without errors, with %s connections to a %s.\n\n' "$rounds" "$seconds" $api_connections "$via"
}

# Starts one XKS client in the background for each node except $1.
start_xks_clients() { # EXCEPT SECONDS
    local node url
    : >"$work/xks.out"
    for node in "${nodes[@]}"; do
        [ "$node" != "$1" ] || continue
        url=$(home=$CRATON_HOME kms_url "$node")
        record_request xks-encrypt "$url" >"$work/request.$node"
        wrk -t1 -c1 -d"$2s" --timeout 30s -s "$repo/ops/benchmarks/scripts/requests.lua" "$url" \
            -- replay "$work/request.$node" $xks_pause_ms >>"$work/xks.out" &
        clients+=($!)
    done
}

# Sets $answers, $errors and $slowest, in milliseconds.
await_xks_clients() {
    local pid
    for pid in "${clients[@]}"; do wait "$pid" || die "wrk failed: $(tail -n 1 "$work/xks.out")"; done
    clients=()
    read -r answers errors slowest < <(awk '$1 == "result" { answers += $2; errors += $6; if ($7 > slowest) slowest = $7 }
        END { printf "%d %d %.0f\n", answers, errors, slowest / 1000 }' "$work/xks.out")
}

# Authentication depends on the leader of meta, and the key on the leader of its token.
measure_xks_failover() { # meta|token
    local victim answers errors slowest before
    # A node that has just started is slow, and takes back its groups.
    start_xks_clients none 5
    await_xks_clients
    start_xks_clients none 2
    await_xks_clients
    before=$slowest
    read_status
    victim=$(awk '$4 ~ /meta/ { print $1 }' "$work/status")
    [ "$1" = meta ] || victim=$(leader_of "$CRATON_TOKEN")
    start_xks_clients "$victim" $xks_failover_seconds
    sleep 1
    "$craton" kill "$victim" >&2
    await_xks_clients
    printf '| %s | %s | %s | %s | %s | %s | %s |\n' "$1" "$(awk -v node="$victim" '$1 == node { print $4 }' "$work/status")" \
        "$answers" "$errors" "$before" "$slowest" "$( ((errors == 0 && slowest <= xks_answer_ms_max)) && echo yes || echo no)"
    # wrk does not report a request that is still waiting at its end.
    start_xks_clients "$victim" 1
    await_xks_clients
    ((answers > 0 && errors == 0)) || die "XKS had not resumed by the end of the round"
    start_again "$victim"
}

clouds() {
    require_whole_seconds 1
    start_api_nodes
    connect_apis "$via"
    create_bench_keys craton
    "$craton" env --for aws >/dev/null
    echo "Authorization: Bearer ${api_tokens[craton]}" >"$work/authorization"
    warm_up_apis "$warm_up" "${cloud_operations[@]}"
    compare_cloud_costs
    printf '| killed leader | its groups | XKS answers | errors | slowest before, ms | slowest, ms | ≤ %s ms |\n' $xks_answer_ms_max
    printf '|---|---|---|---|---|---|---|\n'
    for _ in $(seq $(((rounds + 1) / 2))); do
        measure_xks_failover meta
        measure_xks_failover token
    done
    printf '\nEach surviving node had one client, with %s ms between its requests.\n' $xks_pause_ms
    print_load
}
