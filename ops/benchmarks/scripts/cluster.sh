# Finds, warms up and observes the running cluster. Sourced by bin/bench; uses its $work, $via, $warm_up and functions.

# Sets the variables of "bin/craton env", $tree and $craton to the source tree that created the cluster, and $nodes.
use_cluster() {
    local library
    CRATON_HOME=$(realpath -m "${CRATON_HOME:-$repo/.craton}")
    export CRATON_HOME CRATON_NO_BUILD=1
    library=$(sed -n 's/^module: //p' "$CRATON_HOME/craton-hsm.module") || die "no cluster in $CRATON_HOME: run bin/craton up"
    tree=${library%/pkcs11-gateway/*}
    craton=$tree/bin/craton
    [ -x "$craton" ] || die "the cluster in $CRATON_HOME was not created by a source tree"
    [ -x "$load_tool" ] || die "$load_tool has not been built: run bin/craton up"
    eval "$("$craton" env)"
    cluster_configuration=$CRATON_HSM_CONFIG
    read_status
    mapfile -t nodes < <(cut -d' ' -f1 "$work/status")
    load_before=$(cut -d' ' -f1-3 /proc/loadavg)
}

# Runs craton-load on a token of the cluster.
load() { # TOKEN COMMAND...
    "$load_tool" "$CRATON_MODULE" "$1" "$CRATON_USER_PIN_FILE" "${@:2}"
}

# Writes a line "NAME PID STATE GROUPS_LED" for each node to $work/status. Fails unless all nodes are serving.
read_status() {
    "$craton" status | awk 'NF == 0 { done = 1 } NR > 1 && !done { print $1, $2, $3, $4 }' >"$work/status" ||
        die "the cluster in $CRATON_HOME is not running: run bin/craton up"
    ! grep -v ' serving ' "$work/status" >&2 || die "not all nodes are serving"
}

# The node that led the token's group at the last read_status. A slot belongs to the group "slot mod groups + 1".
leader_of() { # TOKEN
    local slot groups
    slot=$(load "$1" slot)
    groups=$(grep -o '[ ,]g[0-9][0-9]*' "$work/status" | wc -l)
    awk -v group="g$((slot % groups + 1))" 'index("," $4 ",", "," group ",") { print $1; found = 1 } END { exit !found }' \
        "$work/status" || die "the token $1 has no leader"
}

# A node other than $1, unless that is the only one.
other_than() {
    if [ "${nodes[0]}" = "$1" ]; then echo "${nodes[-1]}"; else echo "${nodes[0]}"; fi
}

# Prints a client configuration with the gateway of the node first. Configurations list gateways in the order of the nodes.
prefer_node() { # NODE CONFIGURATION
    local gateway
    gateway=$(grep '^socket' "$2" | sed -n "$(grep -n "^$1 " "$work/status" | cut -d: -f1)p")
    echo "$gateway"
    grep -Fxv "$gateway" "$2"
}

# Makes later calls go to the token's leader or to a follower, and sets $connected to that node.
connect_via() { # leader|follower TOKEN
    connected=$(leader_of "$2")
    [ "$1" = leader ] || connected=$(other_than "$connected")
    prefer_node "$connected" "$cluster_configuration" >"$work/client.conf"
    CRATON_HSM_CONFIG=$work/client.conf
}

start_again() { # NODE
    "$craton" start "$1" >"$work/up.log" 2>&1 || die "$1 did not start: $(tail -n 1 "$work/up.log")"
}

node_pids() { cut -d' ' -f2 "$work/status"; }

# Prints the time, the processor seconds of the processes, and the part of these that JIT compilers have used.
processor_sample() { # PID...
    local pid
    for pid in "$@"; do
        [ -e "/proc/$pid" ] || die "process $pid has exited"
        sed 's/.*) /all /' "/proc/$pid/stat"
        # Threads may end while they are listed.
        { cat "/proc/$pid"/task/*/stat 2>/dev/null || true; } | sed -n 's/.*(C[12] Compiler.*) /jit /p'
    done | awk -v now="$(date +%s.%N)" -v ticks="$(getconf CLK_TCK)" '
        { used[$1] += ($13 + $14) / ticks }
        END { printf "%s %.2f %.2f\n", now, used["all"], used["jit"] }'
}

sample_nodes() {
    # shellcheck disable=SC2046 # words on purpose
    processor_sample $(node_pids)
}

# Prints the percentage of a core that was used between two samples: in total, and by JIT compilers.
processor_shares() { # SAMPLE SAMPLE
    echo "$1 $2" | awk '{ printf "%.1f %.1f\n", 100 * ($5 - $2) / ($4 - $1), 100 * ($6 - $3) / ($4 - $1) }'
}

# Runs a mix of the measured operations for $warm_up seconds, and describes the result in $warmth. The load is light most
# of the time, because the JIT compilers need processor time too.
warm_up_nodes() {
    local deadline before rate compiling step=0
    # Token keys have their own step: in the mix, their commits would leave the other operations too few calls.
    local mix=(sessinfo opensess ecdsa ecgen unwrap:64 derive:64)
    warmth="The nodes were not warmed up."
    [ "$warm_up" != 0 ] || return 0
    fill_tokens 10
    deadline=$((SECONDS + warm_up))
    while [ $SECONDS -lt $deadline ]; do
        before=$(sample_nodes)
        connect_via "$via" search-10
        load search-10 measure 2 0.5 find:10 >/dev/null
        connect_via leader "$CRATON_TOKEN"
        load "$CRATON_TOKEN" measure $((step++ % 2 ? 2 : 32)) 2 token-ecgen >/dev/null
        connect_via "$via" "$CRATON_TOKEN"
        rate=$(load "$CRATON_TOKEN" measure 2 4 "${mix[@]}")
        compiling=$(processor_shares "$before" "$(sample_nodes)")
        progress "Warming up: ${rate%%.*} operations/s; the JIT compilers use ${compiling#* } % of a core"
    done
    warmth="After a warm-up of $warm_up s, the JIT compilers of all nodes together used ${compiling#* } % of a core."
    read_status
}

# Prints what a reader needs to judge the figures.
print_conditions() {
    local total compiling age
    read -r _ total compiling <<<"$(sample_nodes)"
    age=$(sed 's/.*) //' "/proc/$(node_pids | head -n 1)/stat" |
        awk -v now="$(cut -d' ' -f1 /proc/uptime)" -v ticks="$(getconf CLK_TCK)" '{ printf "%.0f", now - $20 / ticks }')
    printf '\n%s nodes, called through a %s. %s\n' "${#nodes[@]}" "$via" "$warmth"
    printf 'At the end, the nodes had run for %s s and used %.0f s of processor time, %.0f s of it for compiling.\n' "$age" "$total" "$compiling"
    print_load
    cp "$work/status" "$work/status.before"
    read_status
    cmp -s "$work/status" "$work/status.before" || echo "A leader changed during the run, so some calls went to a node with another role."
    echo
}

print_load() {
    printf 'Load averages on %s processors: %s before, %s after.\n' "$(nproc)" "$load_before" "$(cut -d' ' -f1-3 /proc/loadavg)"
}
