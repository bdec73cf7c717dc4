# Benchmarks the journal alone against etcd. Sourced by bin/bench; uses its $work, $rounds, $seconds and functions.

# Starts io.craton.hsm.raft.replica.RaftBench, which documents its commands. Killing it also stops its nodes.
start_raft() {
    build_benchmarks
    trap '' PIPE # ask_raft reports it if RaftBench has exited
    mkdir "$work/raft"
    mkfifo "$work/questions" "$work/answers"
    "$java" "${base_flags[@]}" -Xmx256m -cp "$test_classes" \
        io.craton.hsm.raft.replica.RaftBench "$work/raft" "${base_flags[@]}" "${node_flags[@]}" <"$work/questions" >"$work/answers" 2>"$work/raft.log" &
    raft_bench=$!
    exec 6>"$work/questions" 7<"$work/answers"
}

# Sends a command to RaftBench and sets $answer to the numbers that it returns.
ask_raft() { # WORD...
    echo "$*" >&6 || true
    if ! read -r -t 600 answer <&7; then
        echo "bin/bench: no answer to '$*':" >&2
        grep -v '^[[:space:]]*at ' "$work/raft.log" | tail -n 5 >&2
        exit 1
    fi
}

raft() {
    local beside="" load
    install_missing "${etcd_packages[@]}"
    [ -n "$(missing_packages "${etcd_packages[@]}")" ] || beside=etcd
    load=$(cut -d' ' -f1-3 /proc/loadavg)
    start_raft
    ask_raft write 64 "$warm_up" # JIT warm-up; with less, the first rows are several times slower
    ask_raft write 1 "$warm_up"
    [ -z "$beside" ] || start_etcd 256
    printf '| writers | events/s | p50 µs | p99 µs | etcd puts/s | p50 µs | p99 µs | ratio of p50 | ratio of rates |\n'
    printf '|---|---|---|---|---|---|---|---|---|\n'
    for writers in 1 8 64; do
        : >"$work/rows"
        for _ in $(seq "$rounds"); do
            ask_raft write "$writers" "$seconds"
            if [ -n "$beside" ]; then
                measure_etcd "$writers" | sed "s/^/$answer /" | awk '{ print $0, $2 / $5, $1 / $4 }' >>"$work/rows"
            else
                echo "$answer" >>"$work/rows"
            fi
        done
        printf '| %s | %.0f | %.0f | %.0f |' "$writers" "$(column 1)" "$(column 2)" "$(column 3)"
        if [ -n "$beside" ]; then
            printf ' %.0f | %.0f | %.0f | %.2f | %.2f |\n' "$(column 4)" "$(column 5)" "$(column 6)" "$(column 7)" "$(column 8)"
        else
            printf ' – | – | – | – | – |\n'
        fi
    done
    raft_alone
    printf '\nLoad averages on %s processors: %s before, %s after.\n' "$(nproc)" "$load" "$(cut -d' ' -f1-3 /proc/loadavg)"
}

raft_alone() {
    stop_etcd
    printf '\n| measurement | ms |\n|---|---|\n'
    ask_raft recover 100000
    printf '| recovery of an actor with 100 000 events, p50 of 5 | %s |\n' "$answer"
    ask_raft save 1048576
    printf '| an actor saves a snapshot of 1 MiB, p50 of 5 | %s |\n' "$answer"
    ask_raft snapshot 100000
    printf '| first snapshot of a replica with 100 000 events | %s |\n' "${answer% *}"
    printf '| later snapshots, each after 10 000 more events, p50 of 5 | %s |\n' "${answer#* }"
    ask_raft elect 5
    printf '| failover after the leader is killed, p50 of 5 | %s |\n| failover, maximum | %s |\n' "${answer% *}" "${answer#* }"
}
