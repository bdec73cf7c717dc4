# Benchmarks the Transit API of a temporary cluster against Vault. Sourced by bin/bench; uses its $work, $rounds, $seconds,
# $warm_up, $via and functions.

# The targets apply to encrypt and sign with this many connections.
api_connections=16
api_efficiency_ratio_min=3
# The nodes are warm when less of their processor time is for compiling, four times in a row.
api_warm_compiling_percent=5

declare -rA api_titles=([encrypt]="AES-256-GCM encrypt" [sign]="P-256 sign" [create]="create a P-256 key")
# By product: craton or vault.
declare -A api_urls=() api_tokens=() api_authorities=() api_pids=()

start_api_nodes() {
    require_packages wrk curl openssl || exit 1
    progress "Starting three nodes"
    CRATON_HOME=$work/apis
    temporary_homes+=("$CRATON_HOME")
    CRATON_HOME=$CRATON_HOME "$repo/bin/craton" up >"$work/up.log" 2>&1 || die "the cluster did not start: $(tail -n 1 "$work/up.log")"
    use_cluster
    api_tokens[craton]=$(eval "$("$craton" env --for vault)" && echo "$VAULT_TOKEN")
    api_authorities[craton]=$CRATON_HOME/ca/ca.pem
    api_pids[craton]=$(node_pids)
}

start_api_vault() {
    require_packages wrk curl openssl || exit 1
    require_conda_package vault || exit 1
    progress "Starting three Vault servers"
    start_vault
    api_tokens[vault]=$vault_token
    api_authorities[vault]=$work/vault.pem
    api_pids[vault]=${vaults[*]}
    api_urls[vault]=$(active_vault_url)
}

# Makes later requests go to Vault's active server, and to the token's leader or a follower.
connect_apis() { # leader|follower
    read_status
    connect_via "$1" "$CRATON_TOKEN"
    api_urls[craton]=$(home=$CRATON_HOME kms_url "$connected")
    [ -z "${api_pids[vault]:-}" ] || api_urls[vault]=$(active_vault_url)
}

create_api_key() { # PRODUCT NAME TYPE
    curl -sS -m 60 --fail-with-body --cacert "${api_authorities[$1]}" -H @<(echo "X-Vault-Token: ${api_tokens[$1]}") \
        -d "{\"type\":\"$3\"}" "${api_urls[$1]}/v1/transit/keys/$2" >"$work/reply" || die "$1 did not create a key: $(<"$work/reply")"
}

create_bench_keys() { # PRODUCT
    create_api_key "$1" bench-aes aes256-gcm96
    create_api_key "$1" bench-p256 ecdsa-p256
}

# Prints requests per second, requests per processor second of all three servers, p50 and p99 in milliseconds, and the
# percentage of the processor time that JIT compilers have used. Any error ends the benchmark.
measure_api() { # PRODUCT OPERATION CONNECTIONS SECONDS
    local before requests elapsed p50 p99 errors request=("$2" "k$(date +%s%N)")
    if [ -n "${cloud_titles[$2]:-}" ]; then
        record_request "$2" "${api_urls[$1]}" >"$work/request"
        request=(replay "$work/request")
    fi
    # shellcheck disable=SC2086 # words on purpose
    before=$(processor_sample ${api_pids[$1]})
    VAULT_TOKEN=${api_tokens[$1]} wrk -t1 -c"$3" -d"$4s" --timeout 30s -s "$repo/ops/benchmarks/scripts/requests.lua" "${api_urls[$1]}" \
        -- "${request[@]}" >"$work/wrk.out" || die "wrk failed: $(tail -n 1 "$work/wrk.out")"
    read -r _ requests elapsed p50 p99 errors _ < <(grep '^result' "$work/wrk.out") || die "wrk printed no result"
    [[ $errors = 0 && $requests != 0 ]] || die "$2 on $1: $errors errors and $requests responses"
    sleep 0.3 # Work that follows the replies, such as writing audit records, counts too.
    # shellcheck disable=SC2086 # words on purpose
    echo "$before $(processor_sample ${api_pids[$1]}) $requests $elapsed $p50 $p99" |
        awk '{ used = $5 - $2; print $7 / $8, $7 / used, $9 / 1000, $10 / 1000, 100 * ($6 - $3) / used }'
}

# Loads the nodes until their JIT compilers are almost idle. Vault only needs to fill its caches.
warm_up_apis() { # SECONDS_MAX OPERATION...
    local operation result rate compiling calm=0 deadline=$((SECONDS + $1))
    while [[ $SECONDS -lt $deadline && $calm -lt 4 ]]; do
        for operation in "${@:2}"; do
            result=$(measure_api craton "$operation" $api_connections 5)
            read -r rate _ _ _ compiling <<<"$result"
            calm=$((${compiling%.*} < api_warm_compiling_percent ? calm + 1 : 0))
            progress "Warming up $operation: ${rate%.*} requests/s; ${compiling%.*} % of the CPU time is for compiling"
        done
    done
    [ -n "${api_pids[vault]:-}" ] || return 0
    for operation in "${@:2}"; do measure_api vault "$operation" $api_connections 2 >/dev/null; done
}

# Adds two rows to $work/results, and one to $work/ratios. The products take turns, so that both see the same machine.
compare_apis() { # OPERATION CONNECTIONS
    local ours theirs
    progress "Measuring $1, connections: $2"
    : >"$work/rows"
    for _ in $(seq "$rounds"); do
        ours=$(measure_api craton "$1" "$2" "$seconds")
        theirs=$(measure_api vault "$1" "$2" "$seconds")
        echo "$ours $theirs" | awk '{ print $0, $2 / $7, $4 / $9 }' >>"$work/rows"
    done
    printf '| %s | %s | %s | %.0f | %.0f | %.2f | %.2f | %.0f %% |\n' \
        "${api_titles[$1]}" "$2" "Craton HSM" "$(column 1)" "$(column 2)" "$(column 3)" "$(column 4)" "$(column 5)" >>"$work/results"
    printf '| | | Vault | %.0f | %.0f | %.2f | %.2f | |\n' "$(column 6)" "$(column 7)" "$(column 8)" "$(column 9)" >>"$work/results"
    sort -g -k 11 "$work/rows" | awk -v title="${api_titles[$1]}" -v connections="$2" -v efficiency="$(column 11)" -v p99="$(column 12)" \
        -v target="$([[ $1 = create || $2 != "$api_connections" ]] || echo $api_efficiency_ratio_min)" '
        NR == 1 { lowest = $11 }
        { highest = $11 }
        END {
            printf "| %s | %s | %.2f | %.2f to %.2f | %.2f | ", title, connections, efficiency, lowest, highest, p99
            if (target == "") print "| |"
            else printf "≥ %s and < 1 | %s |\n", target, (efficiency >= target && p99 < 1 ? "yes" : "no")
        }' >>"$work/ratios"
    progress "$(tail -n 2 "$work/results" && tail -n 1 "$work/ratios")"
}

apis() {
    local operation
    require_whole_seconds 1
    start_api_vault
    start_api_nodes
    connect_apis "$via"
    create_bench_keys craton
    create_bench_keys vault
    warm_up_apis "$warm_up" encrypt sign
    connect_apis "$via"
    for operation in encrypt sign; do
        compare_apis $operation $api_connections
        compare_apis $operation 1
    done
    connect_apis leader
    # The leader has had no request yet, and its first one can take longer than a round.
    create_api_key craton bench-first ecdsa-p256
    warm_up_apis $((warm_up / 3)) create
    compare_apis create $api_connections
    compare_apis create 1
    printf '| operation | connections | server | requests/s | per CPU second | p50 ms | p99 ms | CPU time for compiling |\n'
    printf '|---|---|---|---|---|---|---|---|\n%s\n\n' "$(<"$work/results")"
    printf '| operation | connections | ratio of requests per CPU second | range of the rounds | ratio of p99 | target | reached |\n'
    printf '|---|---|---|---|---|---|---|\n%s\n\n' "$(<"$work/ratios")"
    printf 'Medians of %s rounds of %s s without errors. Ratios are Craton HSM to Vault %s.\n' \
        "$rounds" "$seconds" "${conda_versions[vault]}"
    printf 'Keys were used through a %s, and created through the leader. Vault was called on its active server.\n\n' "$via"
    stop_vault
    unset 'api_pids[vault]'
    warm_up=$((warm_up / 2)) compare_clouds
}
