# Measures the targets for speed on one temporary cluster, and prints one table. Sourced by bin/bench;
# uses its $work, $rounds, $seconds, $warm_up, $via and functions.

# Each of these is a function target_NAME. They run in this order, because the last three restart nodes.
# shellcheck disable=SC2034 # passed by name
target_groups=(transit new-keys secrets lists many-keys pkcs11 searches kmip restart failover slow-commits)
target_keys=10000
target_failover_rounds=20
# Half of what a restart took on two virtual cores when the target was set.
target_restart_seconds=2.6
# The seconds of each phase of slow-commits.
slow_phase_seconds=10

# Adds a row that compares the first two columns of $work/rows. The ratio is the median of the ratios of the rounds.
ratio_row() { # TITLE FORMAT PEER ≥|≤ TARGET
    local ratio
    ratio=$(awk '{ print $1 / $2 }' "$work/rows" | median)
    awk -v title="$1" -v format="$2" -v peer="$3" -v sign="$4" -v target="$5" -v ours="$(column 1)" -v theirs="$(column 2)" \
        -v ratio="$ratio" 'BEGIN {
            reached = sign == "≥" ? ratio >= target : ratio <= target
            verdict = target == "" ? " |" : sign " " target " × | " (reached ? "yes" : "**no**")
            printf "| %s | " format " | %s: " format " | %.2f × | %s |\n", title, ours, peer, theirs, ratio, verdict
        }' | add_target_row
}

add_target_row() {
    local row
    read -r row
    progress "$row"
    echo "$row" >>"$work/targets"
}

# Keeps two columns of $work/rounds as $work/rows.
select_columns() { awk -v ours="$1" -v theirs="$2" '{ print $ours, $theirs }' "$work/rounds" >"$work/rows"; }

# Runs two commands in turn, so that both see the same machine, and writes the output of each round as a line of $work/rounds.
in_turns() { # COMMAND COMMAND
    local ours theirs
    for _ in $(seq "$rounds"); do
        ours=$($1)
        theirs=$($2)
        echo "$ours $theirs"
    done >"$work/rounds"
}

require_vault() {
    [ -z "${api_pids[vault]:-}" ] || return 0
    start_api_vault
    create_bench_keys vault
}

end_vault() {
    stop_vault
    unset 'api_pids[vault]'
}

compare_transit() { # OPERATION TITLE EFFICIENCY_TARGET
    in_turns "measure_api craton $1 $api_connections $seconds" "measure_api vault $1 $api_connections $seconds"
    select_columns 2 7
    ratio_row "Transit: $2 per processor second" %.0f Vault ≥ "$3"
    select_columns 4 9
    ratio_row "Transit: p99 of $2, $api_connections connections" "%.1f ms" Vault ≤ 0.7
}

target_transit() {
    require_vault
    connect_apis "$via"
    create_bench_keys craton
    warm_up_apis "$warm_up" encrypt sign
    connect_apis "$via"
    compare_transit encrypt encryptions 4
    compare_transit sign "P-256 signatures" 4
}

# Vault's active server also takes its requests directly.
target_new-keys() {
    local clients
    require_vault
    connect_apis leader
    # The leader has had no request yet, and its first one can take longer than a round.
    create_api_key craton bench-first ecdsa-p256
    warm_up_apis "$warm_up" create
    compare_transit create "new P-256 keys" 1
    load "$CRATON_TOKEN" measure 8 $((1 + warm_up / 4)) token-ecgen >/dev/null
    for clients in 1 64; do
        in_turns "load $CRATON_TOKEN measure $clients $seconds durable" "measure_api vault create $clients $seconds"
        awk '{ print $2 / 1000, $6 }' "$work/rounds" >"$work/rows"
        ratio_row "PKCS#11: time for a new key pair, clients: $clients" "%.1f ms" Vault ≤ 0.6
    done
}

target_pkcs11() {
    local threads
    end_vault
    make_peer_tokens "$CRATON_TOKEN"
    connect_apis "$via"
    load "$CRATON_TOKEN" measure 2 $((1 + warm_up / 4)) ecdsa sessinfo >/dev/null
    for threads in 1 8; do
        in_turns "load $CRATON_TOKEN measure $threads $seconds ecdsa" "load_through softhsm $CRATON_TOKEN measure $threads $seconds ecdsa"
        select_columns 1 4
        ratio_row "PKCS#11: P-256 signatures per second, threads: $threads" %.0f SoftHSM2 ≥ 1.4
    done
    in_turns "load $CRATON_TOKEN measure 1 $seconds ecdsa" "load $CRATON_TOKEN measure 1 $seconds sessinfo"
    awk -v backend="$backend_micros" '{ print $2, backend + $5 }' "$work/rounds" >"$work/rows"
    ratio_row "PKCS#11: time for a P-256 signature" "%.0f µs" "backend and an empty round trip" "" ""
}

search_via() { # leader|follower SECONDS
    connect_via "$1" "search-$target_keys"
    load "search-$target_keys" measure 1 "$2" "find-label:$target_keys"
}

# A process searches each key only once in a second, so that no cache helps.
target_searches() {
    end_vault
    fill_tokens $target_keys
    for _ in $(seq $((1 + warm_up / 8))); do
        search_via follower 1 && search_via leader 1
    done >/dev/null
    in_turns "search_via follower 1" "search_via leader 1"
    select_columns 2 5
    ratio_row "search for a key that is not cached, through a follower" "%.0f µs" "through the leader" ≤ 1.2
}

target_kmip() {
    local leader node ports=()
    end_vault
    onboard_kmip kmip-targets
    leader=$(leader_of kmip-targets)
    for node in "$leader" $(printf '%s\n' "${nodes[@]}" | grep -vx "$leader"); do ports+=("$(kmip_port "$node")"); done
    /usr/bin/python3 "$repo/ops/benchmarks/scripts/kmip.py" targets "$work" "${ports[@]}" "$rounds" "$warm_up" >"$work/rounds"
    select_columns 1 2
    ratio_row "KMIP: time for Create" "%.1f ms" PyKMIP ≤ 1
    select_columns 3 4
    ratio_row "KMIP: time for the first Get of a key" "%.1f ms" PyKMIP ≤ 1
    select_columns 5 6
    ratio_row "KMIP: Get of a key that is not cached, through a follower" "%.2f ms" "through the leader" ≤ 1.2
    select_columns 7 8
    ratio_row "KMIP: time for Create, after $warm_up s of load" "%.1f ms" PyKMIP ≤ 1
    select_columns 9 10
    ratio_row "KMIP: time for the first Get of a key, after that load" "%.1f ms" PyKMIP ≤ 1
}

target_restart() {
    local began
    end_vault
    for _ in $(seq "$rounds"); do
        began=$(date +%s.%N)
        "$craton" down "${nodes[-1]}" >/dev/null
        start_again "${nodes[-1]}"
        date +%s.%N | awk -v began="$began" '{ print $1 - began }'
    done >"$work/rows"
    column 1 | awk -v target=$target_restart_seconds '{
        printf "| restart of one node, until it serves | %.1f s | | | ≤ %.1f s | %s |\n", $1, target, $1 <= target ? "yes" : "**no**" }' |
        add_target_row
    read_status
}

target_failover() {
    end_vault
    prepare_failovers
    rounds=$target_failover_rounds measure_craton_failovers KILL
    require_no_client_errors
    sort -g "$work/craton.KILL" | tail -n 1 | awk -v rounds=$target_failover_rounds -v target="${failover_kill_ms_max[0]}" '{
        printf "| leader killed: pause of a signer on that node, worst of %d | %d ms | | | ≤ %d ms | %s |\n", rounds, $1, target,
            $1 <= target ? "yes" : "**no**" }' | add_target_row
}

# Makes every sync of the replicated logs take this much longer; see fault_shim.c. The audit log keeps its speed, because
# it holds signers back on purpose when its queue is full.
delay_syncs() { # MILLISECONDS
    /usr/bin/python3 -c 'import struct, sys; sys.stdout.buffer.write(struct.pack("6q", 0, 0, 0, 0, int(sys.argv[1]), 0))' "$1" \
        1<>"$work/faults"
}

# The mean time of an operation in microseconds, first with slow commits and then before them. Both leave out two seconds.
phases_of() { # TIMELINE
    awk -v phase=$slow_phase_seconds '(NR - 1) % phase >= 2 { calls[int((NR - 1) / phase)] += $1 }
        END { print (phase - 2) * 1e6 / (calls[1] ? calls[1] : 1), (phase - 2) * 1e6 / calls[0] }' "$1"
}

# One client signs or searches through a follower. Halfway, the disks become slow, and another client begins to create keys.
target_slow-commits() {
    local operation reader
    local -A titles=([token-ecdsa]=signature [find:10]="repeated search" [find-label:$target_keys]="search for different keys")
    end_vault
    fill_tokens $target_keys
    gcc -O2 -shared -fPIC -o "$work/fault_shim.so" "$repo/ops/system-tests/src/test/native/fault_shim.c" -ldl
    delay_syncs 0
    "$craton" down >/dev/null
    LD_PRELOAD=$work/fault_shim.so FAULT_SHIM=$work/faults FAULT_SHIM_SLOW=/data/raft/ "$craton" up >"$work/up.log" 2>&1 ||
        die "the cluster did not start: $(tail -n 1 "$work/up.log")"
    for operation in token-ecdsa find:10 "find-label:$target_keys"; do
        read_status
        connect_via follower "search-$target_keys"
        load "search-$target_keys" measure 1 $((1 + warm_up / 4)) "$operation" >/dev/null
        load "search-$target_keys" timeline 1 $((2 * slow_phase_seconds)) "$operation" >"$work/timeline" &
        reader=$!
        sleep $slow_phase_seconds
        delay_syncs 1000
        load "search-$target_keys" paced 0 durable < <(sleep $slow_phase_seconds && delay_syncs 0) >/dev/null
        wait $reader
        phases_of "$work/timeline" >"$work/rows"
        ratio_row "${titles[$operation]} while each commit takes a second" "%.0f µs" "with fast disks" ≤ 1.5
    done
}

# Prints the table of targets for the named groups, or for all.
targets() { # GROUP...
    local group begun=0
    require_whole_seconds 1
    require_packages softhsm2 python3-pykmip haproxy gcc || exit 1
    if is_selected pkcs11 "$@"; then
        build_benchmarks
        backend_micros=$(backend_benchmark "ECDSA P-256, sign")
    fi
    start_api_nodes
    for group in "${target_groups[@]}"; do
        if is_selected "$group" "$@"; then
            progress "Measuring $group (group $((++begun)) of $(($# ? $# : ${#target_groups[@]})))"
            "target_$group"
        fi
    done
    printf '| what | Craton HSM | compared with | ratio | target | reached |\n|---|---|---|---|---|---|\n%s\n\n' "$(<"$work/targets")"
    printf 'Medians of %s rounds of %s s. Keys were used through a %s. Vault is version %s, on three servers.\n' \
        "$rounds" "$seconds" "$via" "${conda_versions[vault]}"
    if is_selected restart "$@"; then
        echo "The target for a restart is half of the time that it once took on two virtual cores, and means little elsewhere."
    fi
    print_load
}
