# shellcheck shell=bash disable=SC2154 # bin/bench sets the variables
# The group "lists" of the targets: lists and a rotation in a large token, next to Vault. Sourced by bin/bench; uses its
# $work, $rounds, $warm_up, $keys and functions.

list_row() { # REQUEST TITLE
    awk -v request="$1" '$1 == request { print $2, $3 }' "${work:?}/rounds" >"$work/rows"
    ratio_row "$2" "%.1f ms" Vault ≤ 1
}

target_lists() {
    local count
    require_vault
    enable_vault_secrets
    for count in 2000 "${keys:?}"; do
        connect_apis leader
        progress "Listing among $count keys"
        CRATON_API_TOKEN=${api_tokens[craton]:?} VAULT_TOKEN=${api_tokens[vault]:?} \
            /usr/bin/python3 -B "${repo:?}/ops/benchmarks/scripts/lists.py" "$count" "${rounds:?}" "${warm_up:?}" \
            "${api_urls[craton]:?}" "${api_authorities[craton]:?}" "${api_pids[craton]:?}" \
            "${api_urls[vault]:?}" "${api_authorities[vault]:?}" "${api_pids[vault]:?}" >"$work/rounds"
        list_row keys "Transit: processor time for a list of $count keys"
        list_row one-secret "KV: processor time for a list of one secret, among $count keys"
        list_row folders "KV: processor time for a list of ten folders with $((count / 10)) secrets"
        list_row rotation "Transit: processor time for a rotation with 300 versions, among $count keys"
    done
}
