# Adds nodes to, and removes nodes from, the running cluster in $home. Sourced by bin/craton.

# Whether $home has the cluster of "up", or none yet. A cluster from "init" has no demo token.
is_demo() {
    [ ! -e "$home/cluster.name" ] || [ -e "$home/user.pin" ]
}

# The operator who may change the members: "demo" for "up", and "cluster-admin" for "init".
default_operator() {
    if is_demo; then echo demo; else echo cluster-admin; fi
}

# Runs bin/craton-admin as that operator against the URLs $1.
as_operator() {
    local endpoints=$1 operator
    shift
    operator=$home/operators/$(default_operator)
    "$repo/bin/craton-admin" --config "$home/admin.conf" --profile default --endpoint "$endpoints" --ca "$home/ca/ca.pem" \
        --certificate "$operator.pem" --private-key "$operator.key" "$@"
}

# As as_operator for all nodes, and again while the cluster is unavailable. The output goes to $home/token.log.
when_available() {
    local tries=0 status
    while :; do
        as_operator "$(admin_urls)" "$@" </dev/null >"$home/token.log" 2>&1 && return 0
        status=$?
        tries=$((tries + 1))
        # 4: the cluster is unavailable.
        [ $status = 4 ] && [ $tries -lt 5 ] || return 1
        sleep 1
    done
}

# Lets this user and root do everything through PKCS#11. Safe to repeat. It names their groups, so that an application
# with one of these users takes precedence. Other members of the groups cannot reach the sockets in $home.
admit_local_user() {
    local users=(--credential group:root)
    [ "$(id -g)" = 0 ] || users+=(--credential "group:$(id -gn 2>/dev/null)")
    when_available application onboard demo-local --for pkcs11-local "${users[@]}" \
        --description "The user of this demo" --grant "slot=all keys=all allow=use,export,create,destroy,lifecycle,so"
}

# Writes a profile of craton-admin for each operator. They are in $home, apart from the user's own profiles.
write_profiles() {
    [ -e "$home/cluster.name" ] && [ -w "$home" ] || return 0
    local key name draft endpoints
    endpoints=$(admin_urls)
    mkdir -p -m 700 "$home/admin.profiles"
    for key in "$home"/operators/*.key; do
        name=$(basename "$key" .key)
        # The first two are keys of the CA.
        case $name in operators | next | default | '*') continue ;; esac
        draft=$(mktemp "$home/admin.profiles/.XXXXXX")
        printf '%s = %s\n' endpoint "$endpoints" ca "$home/ca/ca.pem" certificate "${key%.key}.pem" private-key "$key" >"$draft"
        mv "$draft" "$home/admin.profiles/$name.conf"
    done
}

# Waits until node $1 has finished starting. It may be serving, or waiting to be added.
await_started() {
    local log=$home/$1/log tries=0 hinted=
    until tail -c "+$(($(cat "$log/start-offset") + 1))" "$log/node.log" | grep -q "node $1 of cluster .* started"; do
        if [ -z "$hinted" ] && grep -q "node $1 is sealed" "$log/node.log"; then
            hinted=1
            echo "$1 is sealed: run 'craton-admin unseal --endpoint $(admin_url "$1")' in another terminal" >&2
        fi
        tries=$((tries + 1))
        [ $tries -le $((START_SECONDS * 5)) ] && [ -n "$(pid_of "$1")" ] || return 1
        sleep 0.2
    done
}

# The administration API URLs of all nodes except $1, separated by commas.
admin_urls_without() {
    local each
    for each in $(cluster_nodes "$home"); do
        [ "$each" = "$1" ] || admin_url "$each"
    done | paste -sd ,
}

add_node() {
    [ $# -le 1 ] || usage_error "add accepts at most one host" add
    local host=${1:-127.0.0.1} name created raft_port actor_port
    case $host in
        "" | *[!0-9A-Za-z.-]* | -*) usage_error "$host is not an address or host name that other machines can reach" add ;;
    esac
    require_build
    umask 077
    [ -e "$home/cluster.name" ] || die "no cluster found in $home"
    lock_home
    created=$(change_home add "$host")
    read -r name host raft_port actor_port <<<"$created"
    if [ "$host" != 127.0.0.1 ]; then
        tail -n +2 <<<"$created"
        return
    fi
    [ -n "$(pid_of "$name")" ] || start_process "$name"
    await_started "$name" || { explain_failure; exit 1; }
    unlock_home
    as_operator "$(admin_urls_without "$name")" node add "$name" --host "$host" \
        --raft-port "$raft_port" --actor-port "$actor_port" || exit 1
    await_serving "$name" || { explain_failure; exit 1; }
    change_home added "$name"
}

remove_node() {
    local name="" force=() output
    while [ $# -gt 0 ]; do
        case $1 in
            --force) force=(--force) ;;
            -*) usage_error "unknown option $1" remove ;;
            *) [ -z "$name" ] || usage_error "remove accepts only one node" remove; name=$1 ;;
        esac
        shift
    done
    [ -n "$name" ] || usage_error "remove needs the name of one node" remove
    check_name "$name"
    require_build
    umask 077
    if ! output=$(as_operator "$(admin_urls_without "$name")" node remove --yes "$name" "${force[@]}" 2>&1); then
        # An earlier attempt may have removed the node already.
        case $output in *"no member is named $name"*) ;; *) echo "$output" >&2; exit 1 ;; esac
    fi
    echo "$output"
    lock_home
    stop_processes "$name"
    change_home removed "$name"
    echo "The node's files were moved to $home/removed/$name."
    [ -e "$home/user.pin" ] || echo "The other nodes need the new $home/ca/ca.crl (see docs/operate/cluster.md)."
}
