# Three Vault servers for comparison, with Raft storage, TLS and an audit log. Sourced by bin/bench; uses its $work.

vaults=()

vault_url() { echo "https://127.0.0.1:$((42400 + $1))"; } # NUMBER

# Runs Vault's command line against one server, with the root token once there is one.
vault_at() { # NUMBER ARGUMENT...
    VAULT_ADDR=$(vault_url "$1") VAULT_CACERT=$work/vault.pem VAULT_TOKEN=${vault_root_token:-} "$vault_program" "${@:2}"
}

# Repeats a command for a minute until it succeeds.
await_vault() { # COMMAND...
    local deadline=$((SECONDS + 60))
    until "$@" >"$work/vault.out" 2>&1; do
        [ $SECONDS -lt $deadline ] || die "Vault failed to start: $(tail -q -n 1 "$work/vault.out" "$work"/vault?.log)"
        sleep 0.5
    done
}

start_vault_server() { # NUMBER
    mkdir "$work/vault$1"
    cat >"$work/vault$1.hcl" <<EOT
api_addr = "$(vault_url "$1")"
cluster_addr = "https://127.0.0.1:$((42410 + $1))"
disable_mlock = true
log_level = "warn"
storage "raft" {
  path = "$work/vault$1"
  node_id = "v$1"
  ${vault_raft_settings:-}
  retry_join {
    leader_api_addr = "$(vault_url 1)"
    leader_ca_cert_file = "$work/vault.pem"
  }
}
listener "tcp" {
  address = "127.0.0.1:$((42400 + $1))"
  cluster_address = "127.0.0.1:$((42410 + $1))"
  tls_cert_file = "$work/vault.pem"
  tls_key_file = "$work/vault.key"
}
EOT
    run_vault_server "$1"
}

run_vault_server() { # NUMBER
    "$vault_program" server -config "$work/vault$1.hcl" >"$work/vault$1.log" 2>&1 &
    vaults[$1 - 1]=$!
    await_vault vault_at "$1" read sys/seal-status
}

vault_has_three_voters() { [ "$(vault_at 1 operator raft list-peers | grep -c ' true$')" = 3 ]; }

# Sets $vault_token to a token that may use Transit. It has no default policy, whose evaluation triples Vault's cost.
start_vault() {
    local i
    vault_program=$CRATON_PROGRAM_CACHE/vault/bin/vault
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=vault -addext subjectAltName=IP:127.0.0.1 \
        -keyout "$work/vault.key" -out "$work/vault.pem" 2>/dev/null
    start_vault_server 1
    vault_at 1 operator init -key-shares 1 -key-threshold 1 >"$work/vault.init"
    sed -n 's/^Unseal Key 1: //p' "$work/vault.init" | tr -d '\n' >"$work/vault.unseal"
    vault_root_token=$(sed -n 's/^Initial Root Token: //p' "$work/vault.init")
    for i in 1 2 3; do
        [ $i = 1 ] || start_vault_server $i
        await_vault vault_at $i write sys/unseal "key=@$work/vault.unseal"
        await_vault vault_at 1 secrets list
    done
    await_vault vault_has_three_voters
    {
        vault_at 1 audit enable file "file_path=$work/vault-audit.log"
        vault_at 1 secrets enable transit
        echo 'path "transit/*" { capabilities = ["create", "update"] }' | vault_at 1 policy write transit -
    } >/dev/null
    vault_token=$(vault_at 1 token create -policy transit -no-default-policy -field token)
}

# The other servers would forward every request to this one.
active_vault_url() { vault_at 1 read -format json sys/leader | sed -n 's/.*"leader_address": "\(.*\)".*/\1/p'; }

stop_vault() {
    [ ${#vaults[@]} -eq 0 ] || { kill -9 "${vaults[@]}" && wait "${vaults[@]}"; } 2>/dev/null || true
    vaults=()
}
