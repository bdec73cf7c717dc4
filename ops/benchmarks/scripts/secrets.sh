# shellcheck shell=bash disable=SC2154 # bin/bench sets the variables
# The group "secrets" of the targets: writes to the KV engine, next to Vault. Sourced by bin/bench; uses its $work,
# $rounds, $seconds, $warm_up, $via and functions.

# The token's policy gets the new mount too. Vault refuses writes until it has prepared the mount.
enable_vault_secrets() {
    vault_at 1 secrets list | grep -q '^secret/' && return
    {
        vault_at 1 secrets enable -path secret kv-v2
        printf 'path "%s/*" { capabilities = ["create", "update", "list"] }\n' transit secret | vault_at 1 policy write transit -
    } >/dev/null
    await_vault vault_at 1 kv put secret/bench-first value=1
}

compare_secret_writes() { # OPERATION TITLE
    in_turns "measure_api craton $1 ${api_connections:?} ${seconds:?}" "measure_api vault $1 $api_connections $seconds"
    awk '{ print 1000 / $2, 1000 / $7 }' "${work:?}/rounds" >"$work/rows"
    ratio_row "KV: processor time for $2" "%.2f ms" Vault ≤ 1
}

target_secrets() {
    require_vault
    enable_vault_secrets
    connect_apis "${via:?}"
    # The node has perhaps had no request yet, and its first one can take longer than a round.
    create_api_key craton bench-secrets aes256-gcm96
    warm_up_apis "${warm_up:?}" new-secret next-secret
    connect_apis "$via"
    compare_secret_writes new-secret "a new secret"
    compare_secret_writes next-secret "a version that replaces the oldest"
}
