# shellcheck shell=bash disable=SC2154 # bin/bench sets the variables
# The group "many-keys" of the targets: Transit encryption over many keys, beside changes that concern none of them.
# Sourced by bin/bench; uses its $work, $rounds, $seconds, $warm_up, $via and functions.

target_many-keys() {
    local count
    end_vault
    connect_apis "${via:?}"
    create_bench_keys craton
    warm_up_apis "${warm_up:?}" encrypt next-secret
    connect_apis "$via"
    for count in 300 "${target_keys:?}"; do
        progress "Encrypting with $count keys"
        VAULT_TOKEN=${api_tokens[craton]:?} /usr/bin/python3 -B "${repo:?}/ops/benchmarks/scripts/many_keys.py" \
            "${api_urls[craton]:?}" "${api_authorities[craton]:?}" "$count" "${rounds:?}" $((10 * ${seconds:?})) "${api_pids[craton]:?}" \
            "${load_tool:?}" "${CRATON_MODULE:?}" "${CRATON_TOKEN:?}" "${CRATON_USER_PIN_FILE:?}" >"${work:?}/rows"
        ratio_row "Transit: processor time for an encryption over $count keys, beside secret writes and logins" "%.0f µs" quiet ≤ 1.05
    done
}
