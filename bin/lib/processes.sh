# Starts, monitors and stops the processes of the nodes in $home. Sourced by bin/craton.

# Prints the names of the nodes in directory $1, in order.
cluster_nodes() {
    local conf
    for conf in "$1"/n*/node.conf; do
        [ -e "$conf" ] && basename "$(dirname "$conf")"
    done
    return 0
}

# Runs step $1 of the setup program's command "home" with the value $2.
change_home() {
    setup_program home --home "$home" --module "$module" -- "$@"
}

check_name() {
    [ -e "$home/$1/node.conf" ] && return 0
    local names
    names=$(cluster_nodes "$home" | tr '\n' ' ')
    [ -n "$names" ] || die "no cluster found in $home"
    die "no node $1 in $home; the nodes are: $names"
}

# Only one bin/craton may change a cluster at a time. The lock is released when this process exits.
lock_home() {
    mkdir -p "$home"
    exec 9<"$home"
    flock -w 120 9 || die "timed out after two minutes waiting for another $command_name to finish in $home"
}

# Releases the lock while waiting, so that another bin/craton can, for example, start a node that the wait depends on.
unlock_home() {
    exec 9<&-
}

# Prints the PID of node $1 if it is running. The command line is checked, in case the PID has been reused.
pid_of() {
    local pid
    pid=$(cat "$home/$1/pid" 2>/dev/null) || return 0
    # A zombie process has an empty command line.
    if [ -n "$pid" ] && { tr '\0' '\n' <"/proc/$pid/cmdline" | grep -Fxq -- "$home/$1/node.conf"; } 2>/dev/null; then
        echo "$pid"
    fi
}

# Whether process $1 has released its files and ports. An exiting process frees its memory, and with it its command
# line, before it releases those.
is_gone() {
    local state
    state=$(sed 's/.*) //; s/ .*//' "/proc/$1/stat" 2>/dev/null) || return 0
    # A zombie whose threads have all exited counts as gone.
    [ -z "$state" ] || { [ "$state" = Z ] && [ "$(find "/proc/$1/task" -mindepth 1 -maxdepth 1 2>/dev/null | wc -l)" -le 1 ]; }
}

# Waits up to ten seconds until process $1 is gone.
await_gone() {
    local tries=0
    until is_gone "$1"; do
        tries=$((tries + 1))
        [ $tries -le 200 ] || return 1
        sleep 0.05
    done
}

# Prints the heap of a node that shares this machine or container with others: a twelfth of the memory, so that five
# nodes leave half of it, but at least 512 MiB.
local_heap_megabytes() {
    local megabytes limit
    megabytes=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
    limit=$(cat /sys/fs/cgroup/memory.max 2>/dev/null || true)
    if [[ $limit =~ ^[0-9]+$ ]] && ((limit >> 20 < megabytes)); then
        megabytes=$((limit >> 20))
    fi
    echo $((megabytes / 12 > 512 ? megabytes / 12 : 512))
}

# Starts node $1 in the background, in a new session, with its output redirected to its log.
start_process() {
    local dir=$home/$1 log=$home/$1/log/node.log
    mkdir -p "$dir/log"
    if [ -e "$log" ] && [ "$(stat -c %s "$log")" -gt $LOG_BYTES_MAX ]; then
        mv "$log" "$log.1"
    fi
    touch "$log"
    stat -c %s "$log" >"$dir/log/start-offset"
    # The previous process may have just been killed and still hold its ports.
    local before
    before=$(cat "$dir/pid" 2>/dev/null || true)
    if [ -n "$before" ] && ! { tr -d '\0' <"/proc/$before/cmdline"; } 2>/dev/null | grep -q .; then
        await_gone "$before" || true
    fi
    rm -f "$dir/pid"
    prepare_node "-Xmx$(local_heap_megabytes)m"
    # The node must not inherit this script's locks.
    setsid nohup bash -c 'ulimit -c 0 && echo $$ >"$0" && exec "$@"' "$dir/pid" "${node_command[@]}" --config "$dir/node.conf" \
        >>"$log" 2>&1 </dev/null 8<&- 9<&- &
    disown
    local tries=0
    while [ ! -s "$dir/pid" ]; do
        tries=$((tries + 1))
        [ $tries -le 600 ] || die "node $1 could not be started: $(tail -n 1 "$log")"
        sleep 0.05
    done
}

# Waits until node $1, or every node, is serving. Prints progress.
await_serving() {
    ask_status --wait $START_SECONDS ${1:+--node "$1"}
}

# Whether a node waits for a passphrase or shares. Only a protected key file is long, which saves asking the nodes.
any_sealed() {
    [ -n "$(find "$home" -maxdepth 2 -name cluster.key -size +4)" ] || return 1
    [[ $(ask_status -o json || true) == *'"sealed"'* ]]
}

# Shows the nodes' status, including why any of them is not serving.
explain_failure() {
    ask_status >&2 || true
    echo "craton: not all nodes are serving; the running nodes keep trying (see $command_name status and $command_name logs)" >&2
}

# Stops the named nodes gracefully, and kills those that do not stop in time.
stop_processes() {
    local name pid deadline=$((SECONDS + STOP_SECONDS))
    local -A running=()
    for name in "$@"; do
        pid=$(pid_of "$name")
        [ -n "$pid" ] || continue
        running[$name]=$pid
        kill -TERM "$pid" 2>/dev/null || true
    done
    while [ ${#running[@]} -gt 0 ] && [ $SECONDS -lt $deadline ]; do
        for name in "${!running[@]}"; do
            ! is_gone "${running[$name]}" || unset "running[$name]"
        done
        [ ${#running[@]} -eq 0 ] || sleep 0.1
    done
    for name in "${!running[@]}"; do
        echo "craton: node $name did not stop within $STOP_SECONDS s; killing it" >&2
        kill -KILL "${running[$name]}" 2>/dev/null || true
        await_gone "${running[$name]}" || die "process ${running[$name]} of node $name did not exit"
    done
}

kill_process() {
    local pid
    pid=$(pid_of "$1")
    [ -n "$pid" ] || { echo "craton: node $1 is not running" >&2; return 1; }
    kill -KILL "$pid"
    await_gone "$pid" || die "process $pid of node $1 did not exit"
}
