# The demo application of the cluster in $home, which uses the KMS listener. Sourced by bin/craton.

readonly DEMO_API_TOKEN_DAYS=90
readonly DEMO_API_TOKEN_RENEWAL_DAYS=80

# The KMS URL of node $1; empty if its configuration has no KMS listener.
kms_url() {
    sed -n 's|^kms { port = \([0-9]*\) }$|https://127.0.0.1:\1|p' "$home/$1/node.conf"
}

# The KMS URL of the first node that is running and has one.
running_kms_url() {
    local name
    for name in $(cluster_nodes "$home"); do
        [ -z "$(pid_of "$name")" ] || kms_url "$name"
    done | sed -n 1p
}

# Gives the application "demo" all keys of the token $1, and writes its API token to demo.token. Safe to repeat.
create_demo_application() {
    local urls
    urls=$(admin_urls)
    # If the application exists, this fails. After any other failure, so does the next command.
    as_operator "$urls" application create demo --credential none --description "Demo of the KMS listener" || true
    as_operator "$urls" application grant demo --token "$1" --all-keys --allow use,export,create,destroy,lifecycle &&
        as_operator "$urls" application api-token create demo --days $DEMO_API_TOKEN_DAYS >"$home/demo.token.new" &&
        mv "$home/demo.token.new" "$home/demo.token"
}

# A cluster has no API token until somebody asks for one.
print_vault_env() {
    local url log
    is_demo || die "the cluster in $home has no demo token; see docs/operate/kms.md for how to connect an application"
    url=$(running_kms_url)
    [ -n "$url" ] || die "no node with a KMS listener is running in $home; run \"$command_name up\""
    umask 077
    lock_home
    if [ -z "$(find "$home" -maxdepth 1 -name demo.token -mtime -$DEMO_API_TOKEN_RENEWAL_DAYS)" ]; then
        log=$(create_demo_application "$token" 2>&1 </dev/null) ||
            die "the demo application could not be created: $(tail -n 1 <<<"$log")"
    fi
    printf 'VAULT_ADDR=%q\n' "$url"
    printf 'VAULT_TOKEN=%q\n' "$(<"$home/demo.token")"
    printf 'VAULT_CACERT=%q\n' "$home/ca/ca.pem"
    echo 'export VAULT_ADDR VAULT_TOKEN VAULT_CACERT'
}

# The commands that "up" suggests. The API token reaches curl in a file, because other users can read its arguments.
print_kms_commands() {
    local launcher=$command_name
    [ "$launcher" != bin/craton ] || launcher=$(printf %q "$repo/bin/craton")
    [ -z "${CRATON_HOME:-}" ] || launcher="CRATON_HOME=$(printf %q "$home") $launcher"
    cat <<EOF
  eval "\$($launcher env --for vault)"
  kms() { curl -sS --cacert "\$VAULT_CACERT" -H @<(echo "Authorization: Bearer \$VAULT_TOKEN") "\$VAULT_ADDR\$1" "\${@:2}"; echo; }
  kms /v1/transit/encrypt/orders -d '{"plaintext":"aGVsbG8="}'
  kms /kms/v1/tokens/$token/keys/demo/public-key
EOF
}
