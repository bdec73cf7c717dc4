# Measures the operations that have a performance target. Sourced by bin/bench; uses its $work, $rounds, $seconds and
# functions.

# Each entry has an operation of craton-load, its size, the threads, the keys in the token (0 for the demo token), the kind
# of target, its value, and the label in the table. The kinds are:
#   micros  the largest p50, in microseconds
#   rate    the smallest ratio of operations per second to SoftHSM2
#   etcd    the largest ratio of p50 to an etcd put
# The large token comes last, so that its keys do not burden the other measurements.
# shellcheck disable=SC2034 # passed by name
target_operations=(
    "opensess 1 1 0 micros 100 open and close a session"
    "ecgen 1 1 0 micros 350 generate and destroy a P-256 session key pair"
    "unwrap 64 1 0 micros 200 unwrap an AES session key (always the same), use it once, destroy it"
    "derive 64 1 0 micros 200 derive an AES session key (always a new one), use it once, destroy it"
    "sessinfo 1 1 0 micros 15 round trip without work"
    "ecdsa 32 1 0 rate 1.1 P-256 signature, 1 thread"
    "ecdsa 32 8 0 rate 1.5 P-256 signature, 8 threads"
    "durable 1 1 0 etcd 1.5 generate a token key pair, 1 client"
    "durable 1 64 0 etcd 1 generate a token key pair, 64 clients"
    "find 10 1 10 micros 150 search among 10 keys, random labels"
    "find $keys 1 $keys micros 150 search among $keys keys, random labels"
    "find 1 1 $keys micros 150 search among $keys keys, always the same label"
)

# Like measure_modules, with etcd as the peer.
measure_next_to_etcd() { # THREADS OPERATION
    if [ ${#etcds[@]} = 0 ]; then
        start_etcd 600
        seconds=1 measure_etcd 8 >/dev/null
    fi
    connect_via leader "$CRATON_TOKEN"
    rm -f "$work"/rows.*
    for _ in $(seq "$rounds"); do
        load "$CRATON_TOKEN" measure "$1" "$seconds" "$2" >>"$work/rows.craton"
        measure_etcd "$1" >>"$work/rows.etcd"
    done
}

# Prints a table row from the rounds that were just measured.
target_row() { # KIND TARGET NAME COMPILING
    local figure=2 other=softhsm
    [ "$1" != rate ] || figure=1
    [ "$1" != etcd ] || other=etcd
    awk -v kind="$1" -v target="$2" -v name="$3" -v compiling="$4" \
        -v ours="$(median_of craton $figure)" -v theirs="$(median_of $other $figure)" '
        function show(value) { return sprintf(kind == "rate" ? "%.0f/s" : value < 100 ? "%.1f µs" : "%.0f µs", value) }
        BEGIN {
            has_peer = theirs != "–"
            if (!has_peer && kind != "micros") exit 1
            ratio = has_peer ? ours / theirs : 0
            reached = kind == "micros" ? ours <= target : kind == "rate" ? ratio >= target : ratio <= target
            printf "| %s | %s | %s | %s | %s %s %s | %s | %.0f %% |\n", name, show(ours), \
                has_peer ? (kind == "etcd" ? "etcd " : "SoftHSM2 ") show(theirs) : "–", has_peer ? sprintf("%.2f", ratio) : "–", \
                kind == "rate" ? "≥" : "≤", target, kind == "micros" ? "µs" : "×", reached ? "yes" : "no", compiling
        }' || die "no figure of the peer for \"$3\""
}

measure_target() { # OPERATION SIZE THREADS KEYS KIND TARGET NAME...
    local token=$CRATON_TOKEN modules=(craton softhsm) before shares row
    [ "$5" = etcd ] || stop_etcd
    if [ "$4" != 0 ]; then
        token=search-$4
        [ "$4" = "${filled_keys:-}" ] || fill_tokens "$4"
        filled_keys=$4
        [ "$4" -le "$peer_keys_max" ] || modules=(craton)
    fi
    before=$(sample_nodes)
    if [ "$5" = etcd ]; then
        measure_next_to_etcd "$3" "$1"
    else
        connect_via "$via" "$token"
        measure_modules "$token" "$3" "$1:$2" "${modules[@]}"
    fi
    shares=$(processor_shares "$before" "$(sample_nodes)")
    row=$(target_row "$5" "$6" "${*:7}" "${shares#* }")
    progress "$row"
    echo "$row" >>"$work/targets"
}

# Prints the table of targets for the named operations, or for all operations.
targets() { # OPERATION...
    local entry fields
    for entry in "${target_operations[@]}"; do
        read -r -a fields <<<"$entry"
        if is_selected "${fields[0]}" "$@"; then
            measure_target "${fields[@]}"
        fi
    done
    stop_etcd
    print_conditions
    printf 'Medians of %s rounds of %s s. Times are p50. The last column is the share of a core that JIT compilers used.\n\n' "$rounds" "$seconds"
    printf '| operation | result | peer | ratio | target | reached | compiling |\n|---|---|---|---|---|---|---|\n'
    cat "$work/targets"
}
