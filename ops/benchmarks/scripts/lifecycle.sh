# Benchmarks the start of development mode, and a cluster that has just started or is idle. Sourced by bin/bench; uses its $work, $seconds and functions.

start_threads=8
# The target: this percentage of the peak in the second that follows these seconds.
start_percent_min=50
start_after_seconds=5
idle_percent_max=1.5

start() {
    require_packages python3 && require_conda_package vault || exit 1
    "$repo/bin/craton" dev --version >/dev/null
    CRATON_NO_BUILD=1 /usr/bin/python3 "$repo/ops/benchmarks/scripts/start.py" "$repo/bin/craton" "$CRATON_PROGRAM_CACHE/vault/bin/vault" "$rounds"
}

require_whole_seconds() { # MINIMUM
    [[ $seconds =~ ^[1-9][0-9]*$ && $seconds -ge $1 ]] || usage_error "--seconds must be a whole number of at least $1"
}

# Restarts the cluster, and writes the operations of each second to $work/timeline.OPERATION.
measure_start() { # OPERATION
    local launched
    progress "Restarting the cluster for $1"
    "$craton" down
    launched=$(date +%s.%N)
    "$craton" up >"$work/up.log" 2>&1 || die "the cluster did not start: $(tail -n 1 "$work/up.log")"
    # shellcheck disable=SC2046 # words on purpose
    processor_sample $(cat "$CRATON_HOME"/n*/pid) |
        awk -v launched="$launched" -v nodes=${#nodes[@]} '{ printf "%.1f s | %.1f s", $1 - launched, $2 / nodes }' >"$work/launch.$1"
    load "$CRATON_TOKEN" timeline $start_threads "$seconds" "$1" | cut -d' ' -f1 >"$work/timeline.$1"
    progress "Operations per second: $(paste -sd ' ' "$work/timeline.$1")"
}

# The peak is the higher of the warm cluster's rate before the restart, and the best second after it.
warm_up_curve() { # OPERATION...
    local operation columns=()
    [ $# -gt 0 ] || set -- ecdsa derive token-ecgen
    require_whole_seconds $((start_after_seconds + 1))
    warm_up_nodes
    connect_via "$via" "$CRATON_TOKEN"
    for operation in "$@"; do
        progress "Measuring the peak of $operation"
        load "$CRATON_TOKEN" timeline $start_threads 4 "$operation" | cut -d' ' -f1 >"$work/warm.$operation"
    done
    for operation in "$@"; do
        measure_start "$operation"
        awk -v peak="$(sort -g "$work/warm.$operation" "$work/timeline.$operation" | tail -n 1)" -v name="$operation" \
            -v launch="$(<"$work/launch.$operation")" -v after=$start_after_seconds -v target=$start_percent_min -v rows="$work/targets" '
            { share = 100 * $1 / peak; printf "%d | %.0f %%\n", $1, share }
            NR == after + 1 {
                printf "| %s | %s | %d/s | %.0f %% | ≥ %d %% | %s |\n", name, launch, peak, share, target, (share >= target ? "yes" : "no") >>rows
            }' "$work/timeline.$operation" >"$work/shares.$operation"
        columns+=("$work/shares.$operation")
    done
    printf '| second |%s\n|---|%s\n' "$(printf ' %s/s | of peak |' "$@")" "$(printf -- '---|---|%.0s' "$@")"
    paste "${columns[@]}" | awk '{ gsub(/\t/, " | "); print "| " NR " | " $0 " |" }'
    printf '\n%s nodes and %s threads. The first second begins when all nodes are serving, and includes the login.\n' ${#nodes[@]} $start_threads
    printf 'The peak was measured before the restarts. %s\n' "$warmth"
    print_load
    printf '\n| operation | time until serving | processor time of a node until then | peak | after %s s | target | reached |\n' $start_after_seconds
    printf '|---|---|---|---|---|---|---|\n'
    cat "$work/targets"
}

idle() {
    local name pid i total compiling
    local -A pids=() before=()
    require_whole_seconds 1
    start_etcd 1
    while read -r name pid _; do pids[$name]=$pid; done <"$work/status"
    for i in 1 2 3; do pids[etcd$i]=${etcds[i - 1]}; done
    progress "Waiting $warm_up s for the processes to settle"
    sleep "$warm_up"
    progress "Measuring for $seconds s"
    for name in "${!pids[@]}"; do before[$name]=$(processor_sample "${pids[$name]}"); done
    sleep "$seconds"
    for name in "${nodes[@]}" etcd{1,2,3}; do
        processor_shares "${before[$name]}" "$(processor_sample "${pids[$name]}")" | sed "s/^/$name /"
    done >"$work/rows"
    read_status
    printf '| process | %% of a core | of this, JIT compilers |\n|---|---|---|\n'
    while read -r name total compiling; do echo "| $name | $total | $compiling |"; done <"$work/rows"
    printf '\nMeasured for %s s, after %s s of rest. ' "$seconds" "$warm_up"
    print_load
    printf '\n| measurement | result | peer | ratio | target | reached |\n|---|---|---|---|---|---|\n'
    awk -v target=$idle_percent_max '
        /^etcd/ { theirs += $2 / 3; next }
        { sum += $2; nodes++ }
        END {
            ours = sum / nodes
            printf "| idle node, mean | %.1f %% | etcd %.1f %% | %s | ≤ %s %% | %s |\n", ours, theirs, \
                (theirs > 0 ? sprintf("%.1f", ours / theirs) : "–"), target, ours <= target ? "yes" : "no"
        }' "$work/rows"
}
