# Measures the operations that have a performance target. Sourced by bin/bench; uses its $work, $rounds, $seconds and
# functions.

# Each entry has an operation of craton-load, its size, the threads, the peer, the target, and the label in the table. The
# target is the smallest ratio of operations per second to SoftHSM2, or the largest ratio of p50 to another peer.
# shellcheck disable=SC2034 # passed by name
target_operations=(
    "ecdsa 32 1 softhsm 1.5 P-256 signature, 1 thread"
    "ecdsa 32 8 softhsm 1.5 P-256 signature, 8 threads"
    "durable 1 1 etcd 2 generate a token key pair, 1 client"
    "durable 1 64 etcd 1.5 generate a token key pair, 64 clients"
    "durable 1 1 vault – generate a token key pair, 1 client"
    "durable 1 64 vault – generate a token key pair, 64 clients"
)
declare -rA peer_names=([softhsm]=SoftHSM2 [etcd]="etcd put" [vault]="Vault Transit key")

# Like measure_etcd, for the creation of P-256 keys.
measure_vault() { # CONNECTIONS
    measure_api vault create "$1" "$(whole_seconds)" | awk '{ print $1, $3 * 1000, $4 * 1000 }'
}

# Only one cluster of a peer runs at a time.
switch_peer() { # softhsm|etcd|vault
    [ "$1" != "${running_peer:-}" ] || return 0
    running_peer=$1
    stop_etcd
    stop_vault
    case $1 in
        etcd) start_etcd 600 ;;
        vault) start_api_vault ;;
        softhsm) return 0 ;;
    esac
    "measure_$1" 8 >/dev/null
}

# Like measure_modules, with a cluster as the peer.
measure_next_to() { # etcd|vault THREADS OPERATION
    connect_via leader "$CRATON_TOKEN"
    rm -f "$work"/rows.*
    for _ in $(seq "$rounds"); do
        load "$CRATON_TOKEN" measure "$2" "$seconds" "$3" >>"$work/rows.craton"
        "measure_$1" "$2" >>"$work/rows.$1"
    done
}

# Prints a table row from the rounds that were just measured.
target_row() { # PEER TARGET NAME COMPILING
    local figure=2
    [ "$1" != softhsm ] || figure=1
    awk -v is_rate=$((figure == 1)) -v peer="${peer_names[$1]}" -v target="$2" -v name="$3" -v compiling="$4" \
        -v ours="$(median_of craton $figure)" -v theirs="$(median_of "$1" $figure)" '
        function show(value) { return sprintf(is_rate ? "%.0f/s" : "%.0f µs", value) }
        BEGIN {
            if (theirs == "–") exit 1
            ratio = ours / theirs
            reached = is_rate ? ratio >= target : ratio <= target
            verdict = target == "–" ? "– | –" : (is_rate ? "≥ " : "≤ ") target " × | " (reached ? "yes" : "no")
            printf "| %s | %s | %s: %s | %.2f | %s | %.0f %% |\n", name, show(ours), peer, show(theirs), ratio, verdict, compiling
        }' || die "no figure of the peer for \"$3\""
}

measure_target() { # OPERATION SIZE THREADS PEER TARGET NAME...
    local before shares row
    if [ "$4" = vault ] && ! require_conda_package vault; then
        echo "| ${*:6} | – | Vault is not installed | – | – | – | – |" >>"$work/targets"
        return 0
    fi
    switch_peer "$4"
    before=$(sample_nodes)
    if [ "$4" = softhsm ]; then
        connect_via "$via" "$CRATON_TOKEN"
        measure_modules "$CRATON_TOKEN" "$3" "$1:$2" craton softhsm
    else
        measure_next_to "$4" "$3" "$1"
    fi
    shares=$(processor_shares "$before" "$(sample_nodes)")
    row=$(target_row "$4" "$5" "${*:6}" "${shares#* }")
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
    print_conditions
    printf 'Medians of %s rounds of %s s. Times are p50. The last column is the share of a core that JIT compilers used.\n\n' "$rounds" "$seconds"
    printf '| operation | result | peer | ratio | target | reached | compiling |\n|---|---|---|---|---|---|---|\n'
    cat "$work/targets"
}
