# The demo application of the cluster in $home, which uses the KMS listener. Sourced by bin/craton.

readonly DEMO_CREDENTIAL_DAYS=90
readonly DEMO_CREDENTIAL_RENEWAL_DAYS=80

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

# Gives the application "demo" all keys of a token and a new credential. Safe to repeat.
create_demo_credential() { # TOKEN api-token|access-key FILE
    local urls create=(application credential create demo)
    [ "$2" = api-token ] || create+=(--access-key)
    urls=$(admin_urls)
    # If the application has a credential, this fails. After any other failure, so does the next command.
    as_operator "$urls" application onboard demo --for native,vault,aws,aws-xks,azure,azure-ekm,kmip --credential none \
        --description "Demo of the KMS listener" || true
    as_operator "$urls" application grant demo --token "$1" --all-keys --allow use,export,create,destroy,lifecycle &&
        as_operator "$urls" "${create[@]}" --days $DEMO_CREDENTIAL_DAYS >"$home/$3.new" &&
        mv "$home/$3.new" "$home/$3"
}

# A cluster has no such credential until somebody asks for one.
require_demo_credential() { # api-token|access-key FILE
    local log
    [ -z "$(find "$home" -maxdepth 1 -name "$2" -mtime -$DEMO_CREDENTIAL_RENEWAL_DAYS)" ] || return 0
    log=$(create_demo_credential "$token" "$1" "$2" 2>&1 </dev/null) ||
        die "the demo application could not be created: $(tail -n 1 <<<"$log")"
}

# The JDK's certificate authorities and the cluster's, so that other Java programs in the same shell keep working.
require_trust_store() { # FILE
    local log
    [ "$home/ca/ca.pem" -nt "$1" ] || return 0
    find_java
    cat "$JAVA_HOME/lib/security/cacerts" >"$1.new"
    log=$("$java" -m java.base/sun.security.tools.keytool.Main -importcert -noprompt -alias craton-demo \
        -file "$home/ca/ca.pem" -keystore "$1.new" -storepass changeit 2>&1) || die "the trust store could not be created: $log"
    mv "$1.new" "$1"
}

print_exports() { # NAME=VALUE...
    local setting
    for setting in "$@"; do printf '%s=%q\n' "${setting%%=*}" "${setting#*=}"; done
    echo "export ${*%%=*}"
}

print_kms_env() { # vault|aws|azure|kmip
    local url access_key log ca=$home/ca/ca.pem files=$home/demo-kmip
    is_demo || die "the cluster in $home has no demo token; see docs/integrate/apis.md for how to connect an application"
    url=$(running_kms_url)
    [ -n "$url" ] || die "no node with a KMS listener is running in $home; run \"$command_name up\""
    umask 077
    lock_home
    case $1 in
        vault)
            require_demo_credential api-token demo.token
            print_exports VAULT_ADDR="$url" VAULT_TOKEN="$(<"$home/demo.token")" VAULT_CACERT="$ca"
            ;;
        aws)
            require_demo_credential access-key demo.access-key
            mapfile -t access_key <"$home/demo.access-key"
            print_exports AWS_ENDPOINT_URL_{KMS,STS}="$url" AWS_CA_BUNDLE="$ca" AWS_{,DEFAULT_}REGION=us-east-1 "${access_key[@]}"
            ;;
        azure)
            require_demo_credential api-token demo.token
            require_trust_store "$home/java-trust-store"
            print_exports AZURE_KEYVAULT_URL="$url" IDENTITY_ENDPOINT="$url/azure/token" \
                IDENTITY_HEADER="$(<"$home/demo.token")" {SSL_CERT_FILE,NODE_EXTRA_CA_CERTS,REQUESTS_CA_BUNDLE}="$ca" \
                JDK_JAVA_OPTIONS="-Djavax.net.ssl.trustStore=\"$home/java-trust-store\" -Djavax.net.ssl.trustStorePassword=changeit"
            ;;
        kmip)
            # Each run writes the address of a running node.
            log=$(as_operator "$(admin_urls)" application onboard demo-kmip --for pykmip --token "$token" --out "$files" 2>&1 </dev/null) ||
                die "the demo application could not be created: $(tail -n 1 <<<"$log")"
            grep -q '^port=[0-9]' "$files/pykmip.conf" || die "no node in $home has a KMIP listener; set kmip.port in node.conf"
            print_exports KMIP_HOST=127.0.0.1 KMIP_PORT="$(sed -n 's/^port=//p' "$files/pykmip.conf")" KMIP_CA="$ca" \
                KMIP_CERTIFICATE="$files/client.pem" KMIP_KEY="$files/client.key" PYKMIP_CONFIG="$files/pykmip.conf"
            ;;
    esac
}

# Runs curl with a request that the demo application's access key signs. Other users can read arguments, so they do not
# have the secret.
signed_curl() { # SERVICE CURL_ARGUMENT...
    curl --aws-sigv4 "aws:amz:default:$1" -K <(echo "user = \"$(cut -d= -f2 "$home/demo.access-key" | paste -sd:)\"") "${@:2}"
}

# The body of an XKS request that encrypts the Base64 text $1.
xks_encryption() {
    local metadata='"awsPrincipalArn":"arn:aws:iam::1:root","kmsKeyArn":"arn:aws:kms:r:1:key/1","kmsOperation":"Encrypt","kmsRequestId":"1"'
    printf '{"requestMetadata":{%s},"encryptionAlgorithm":"AES_GCM","plaintext":"%s"}' "$metadata" "$1"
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
