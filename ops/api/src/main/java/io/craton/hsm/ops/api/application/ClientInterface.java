package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of clients of each interface, and the settings that they need. A node fills in the variables in braces. */
public enum ClientInterface {
    PKCS11(ApplicationInterface.PKCS11, "PKCS#11", Needs.CERTIFICATE, "client.conf", """
        # URI: pkcs11:token={path}
        {sockets}
        tls_authorities = ca.pem
        tls_certificate = client.pem
        tls_private_key = client.key
        """),
    PKCS11_LOCAL(ApplicationInterface.PKCS11, "PKCS#11 on a node's machine", Needs.USER, "", """
        # The client.conf of the node's machine already names its socket.
        Module: libcraton_hsm.so
        URI: pkcs11:token={path}
        """),
    NATIVE(ApplicationInterface.NATIVE, "REST and gRPC", Needs.TOKEN_OR_CERTIFICATE, "", """
        # Lists the keys. gRPC uses the same address and header.
        keys='{url}/kms/v1/tokens/{path}/keys'
        echo "Authorization: Bearer $(cat '{directory}/api.token')" |
            curl --cacert '{directory}/ca.pem' -H @- "$keys"
        """),
    VAULT(ApplicationInterface.VAULT, "Vault", Needs.TOKEN_OR_CERTIFICATE, "vault.env", """
        export VAULT_ADDR='{url}'
        export VAULT_TOKEN="$(cat '{directory}/api.token')"
        export VAULT_CACERT='{directory}/ca.pem'
        # If only one token is granted, it is also mounted at transit/ and secret/.
        mount={label}
        """),
    AWS(ApplicationInterface.AWS, "AWS KMS", Needs.ACCESS_KEY, "aws.env", """
        . '{directory}/access.key'
        export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
        export AWS_ENDPOINT_URL_KMS='{url}{awsPath}'
        export AWS_ENDPOINT_URL_STS='{url}'
        export AWS_CA_BUNDLE='{directory}/ca.pem'
        export AWS_REGION=us-east-1
        export AWS_DEFAULT_REGION="$AWS_REGION"
        """),
    AWS_XKS(ApplicationInterface.AWS_XKS, "AWS XKS", Needs.ACCESS_KEY, "", """
        # AWS needs port 443 and a certificate of a public CA. Enter your proxy for this endpoint.
        Proxy URI endpoint: {url}
        Proxy URI path: /{path}/kms/xks/v1
        Access key ID and secret access key: in {directory}/access.key
        """),
    AZURE(ApplicationInterface.AZURE, "Azure Key Vault", Needs.API_TOKEN, "azure.env", """
        export AZURE_KEYVAULT_URL='{vaultUrl}'
        export IDENTITY_ENDPOINT='{url}/azure/token'
        export IDENTITY_HEADER="$(cat '{directory}/api.token')"
        export SSL_CERT_FILE='{directory}/ca.pem'
        export NODE_EXTRA_CA_CERTS="$SSL_CERT_FILE"
        export REQUESTS_CA_BUNDLE="$SSL_CERT_FILE"
        """),
    AZURE_EKM(ApplicationInterface.AZURE_EKM, "Azure EKM", Needs.CERTIFICATE, "", """
        Host: {authority}
        Path prefix: /ekm/{path}
        Server CA certificate: {directory}/ca.pem
        """),
    KUBERNETES(ApplicationInterface.NATIVE, "Kubernetes", Needs.TOKEN_OR_CERTIFICATE, "settings.env", """
        # /etc/craton-kubernetes/settings.env
        CRATON_KMS_NODES={urls}
        CRATON_KMS_CA=/etc/craton-kubernetes/ca.pem
        CRATON_TOKEN={label}
        CRATON_API_TOKEN_FILE=/etc/craton-kubernetes/api.token
        """),
    /** The settings and files are those of the application's profile. */
    KMIP(ApplicationInterface.KMIP, "KMIP", Needs.CERTIFICATE, "", "");

    /** The credentials that an interface accepts. */
    private enum Needs {
        API_TOKEN("an API token"),
        ACCESS_KEY("an access key"),
        CERTIFICATE("a client certificate"),
        USER("a Unix user or group"),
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
                case Credential.UnixUser _, Credential.UnixGroup _ -> this == USER;
                case Credential.CommonName _, Credential.Subject _, Credential.Enrolled _ ->
                    this == CERTIFICATE || this == TOKEN_OR_CERTIFICATE;
            };
        }
    }

    private final ApplicationInterface served;
    private final String title;
    private final Needs needs;
    private final String settingsFile;
    private final String template;

    ClientInterface(ApplicationInterface served, String title, Needs needs, String settingsFile, String template) {
        this.served = served;
        this.title = title;
        this.needs = needs;
        this.settingsFile = settingsFile;
        this.template = template;
    }

    public ApplicationInterface served() {
        return served;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The secret that onboarding creates for it. */
    public Optional<SecretKind> secret() {
        return switch (needs) {
            case API_TOKEN, TOKEN_OR_CERTIFICATE -> Optional.of(SecretKind.API_TOKEN);
            case ACCESS_KEY -> Optional.of(SecretKind.ACCESS_KEY);
            case CERTIFICATE, USER -> Optional.empty();
        };
    }

    /** Only these interfaces log in with a PIN. */
    public boolean isPkcs11() {
        return served == ApplicationInterface.PKCS11;
    }

    /** Absent if the settings are entered in a form or a program. */
    Optional<String> settingsFile() {
        return Optional.of(settingsFile).filter(it -> !it.isEmpty());
    }

    public String title() {
        return title;
    }

    public String template(ClientProfile profile) {
        return this == KMIP ? KmipTemplates.of(profile) : template;
    }

    /** As {@link #missingAmong}, for the credentials that the application may use here. */
    public Optional<String> missingFor(RegisteredApplication application, long nowMillis) {
        List<Credential> usable = application.credentials().stream()
                .filter(it -> application.whyNot(it, served).isEmpty())
                .toList();
        return missingAmong(usable, nowMillis)
                .map(hint -> missingAmong(application.credentials(), nowMillis).isPresent()
                        ? hint
                        : "its certificates work only for PKCS#11");
    }

    /** A hint, unless one of the credentials works with this interface. */
    public Optional<String> missingAmong(List<Credential> credentials, long nowMillis) {
        return credentials.stream().anyMatch(it -> needs.isMetBy(it, nowMillis))
                ? Optional.empty()
                : Optional.of("needs " + needs.words);
    }
}
