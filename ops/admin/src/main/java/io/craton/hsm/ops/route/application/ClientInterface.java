package io.craton.hsm.ops.route.application;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import java.util.List;
import java.util.Optional;

/**
 * The interfaces for applications, and the settings that their clients need. {@link ClientSettings} fills in the
 * variables in braces.
 */
enum ClientInterface {
    PKCS11("PKCS#11", Needs.CERTIFICATE_OR_USER, """
            # client.conf, for a client certificate. A Unix user needs only the socket of the local node.
            {sockets}
            tls_authorities = ca.pem
            tls_certificate = client.pem
            tls_private_key = client.key
            # URI: pkcs11:token={path}
            """),
    NATIVE("REST and gRPC", Needs.TOKEN_OR_CERTIFICATE, """
            # Lists the keys. gRPC uses the same address and header.
            keys='{url}/kms/v1/tokens/{path}/keys'
            echo 'Authorization: Bearer {apiToken}' | curl --cacert ca.pem -H @- "$keys"
            """),
    VAULT("Vault", Needs.TOKEN_OR_CERTIFICATE, """
            export VAULT_ADDR='{url}'
            export VAULT_TOKEN='{apiToken}'
            export VAULT_CACERT="$PWD/ca.pem"
            # If only one token is granted, it is also mounted at transit/ and secret/.
            mount={label}
            """),
    AWS("AWS KMS", Needs.ACCESS_KEY, """
            export AWS_ENDPOINT_URL_KMS='{url}'
            export AWS_ENDPOINT_URL_STS='{url}'
            export AWS_CA_BUNDLE="$PWD/ca.pem"
            export AWS_REGION={region}
            export AWS_DEFAULT_REGION="$AWS_REGION"
            export AWS_ACCESS_KEY_ID='{accessKeyId}'
            export AWS_SECRET_ACCESS_KEY='{accessKey}'
            """),
    XKS("AWS XKS", Needs.ACCESS_KEY, """
            # AWS needs port 443 and a certificate of a public CA. Enter your proxy for this endpoint.
            Proxy URI endpoint: {url}
            Proxy URI path: /{path}/kms/xks/v1
            Access key ID: {accessKeyId}
            Secret access key: {accessKey}
            """),
    AZURE("Azure Key Vault", Needs.API_TOKEN, """
            export AZURE_KEYVAULT_URL='{vaultUrl}'
            export IDENTITY_ENDPOINT='{url}/azure/token'
            export IDENTITY_HEADER='{apiToken}'
            export SSL_CERT_FILE="$PWD/ca.pem" NODE_EXTRA_CA_CERTS="$PWD/ca.pem"
            """),
    EKM("Azure EKM", Needs.CERTIFICATE, """
            Host: {authority}
            Path prefix: /ekm/{path}
            Server CA certificate: ca.pem
            """),
    KUBERNETES("Kubernetes", Needs.TOKEN_OR_CERTIFICATE, """
            # /etc/craton-kubernetes/settings.env
            CRATON_KMS_NODES={urls}
            CRATON_KMS_CA=/etc/craton-kubernetes/ca.pem
            CRATON_TOKEN={label}
            CRATON_API_TOKEN_FILE=/etc/craton-kubernetes/api.token
            """),
    /** The settings are those of the application's profile. */
    KMIP("KMIP", Needs.CERTIFICATE, "");

    /** The credentials that an interface accepts. */
    private enum Needs {
        API_TOKEN("an API token"),
        ACCESS_KEY("an access key"),
        CERTIFICATE("a client certificate"),
        CERTIFICATE_OR_USER("a client certificate or a Unix user"),
        TOKEN_OR_CERTIFICATE("an API token, a JWT or a client certificate");

        private final String words;

        Needs(String words) {
            this.words = words;
        }

        boolean isMetBy(Credential credential, long nowMillis) {
            return switch (credential) {
                case Credential.Generated it when it.isExpired(nowMillis) -> false;
                case Credential.Generated it when it.kind() == SecretKind.ACCESS_KEY -> this == ACCESS_KEY;
                case Credential.Generated _ -> this == API_TOKEN || this == TOKEN_OR_CERTIFICATE;
                case Credential.Jwt _ -> this == TOKEN_OR_CERTIFICATE;
                case Credential.UnixUser _, Credential.UnixGroup _, Credential.AnyLocalUser _ ->
                    this == CERTIFICATE_OR_USER;
                case Credential.CommonName _,
                        Credential.Subject _,
                        Credential.Enrolled _,
                        Credential.AnyCertificate _ -> this != API_TOKEN && this != ACCESS_KEY;
            };
        }
    }

    private final String title;
    private final Needs needs;
    private final String template;

    ClientInterface(String title, Needs needs, String template) {
        this.title = title;
        this.needs = needs;
        this.template = template;
    }

    String title() {
        return title;
    }

    String template(ClientProfile profile) {
        return this == KMIP ? profile.template() : template;
    }

    /** A hint, unless one of the credentials works with this interface. */
    Optional<String> missingAmong(List<Credential> credentials, long nowMillis) {
        return credentials.stream().anyMatch(it -> needs.isMetBy(it, nowMillis))
                ? Optional.empty()
                : Optional.of("needs " + needs.words);
    }
}
