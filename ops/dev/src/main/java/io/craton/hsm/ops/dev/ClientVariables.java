package io.craton.hsm.ops.dev;

import io.craton.hsm.ops.config.NodeConfiguration;
import java.util.regex.Pattern;

/** The settings for each kind of client, as a shell script that exports them. */
final class ClientVariables {
    /** The first line. A file that begins otherwise is not ours to replace. */
    static final String HEADING = "# Craton HSM in development mode. Not for real keys: its secrets are public.";

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w.,+=@:/-]+");

    private final StringBuilder text = new StringBuilder(HEADING + "\n");
    private final NodeConfiguration node;
    private final DevFiles files;
    private final DevOptions options;

    private ClientVariables(NodeConfiguration node, DevFiles files) {
        this.node = node;
        this.files = files;
        this.options = files.options();
    }

    /** @param label of the token */
    static String of(NodeConfiguration node, DevFiles files, String label) {
        ClientVariables variables = new ClientVariables(node, files);
        variables.pkcs11(label);
        variables.http();
        variables.kmip();
        variables.administration();
        return variables.text.toString();
    }

    private void pkcs11(String label) {
        section("PKCS#11");
        export("CRATON_MODULE", DevFiles.module());
        export("CRATON_HSM_CONFIG", files.directory().resolve("client.conf"));
        export("CRATON_TOKEN", label);
        export("CRATON_USER_PIN", options.pin);
        export("CRATON_SO_PIN", options.soPin);
        export("CRATON_USER_PIN_FILE", files.userPin());
        export("CRATON_SO_PIN_FILE", files.soPin());
    }

    private void http() {
        String secure = node.kmsUrl().orElseThrow();
        String url = options.plainHttp ? secure.replaceFirst("^https", "http") : secure;
        section("Vault API (transit/ and secret/), and the native API with the same token");
        export("VAULT_ADDR", url);
        export("VAULT_TOKEN", options.apiToken);
        export("VAULT_CACERT", node.tls().ca());
        export("CRATON_KMS_URL", url);
        section("AWS KMS");
        export("AWS_ENDPOINT_URL_KMS", url);
        export("AWS_ENDPOINT_URL_STS", url);
        export("AWS_ACCESS_KEY_ID", options.accessKey);
        export("AWS_SECRET_ACCESS_KEY", options.secretKey);
        export("AWS_REGION", "us-east-1");
        export("AWS_DEFAULT_REGION", "us-east-1");
        if (!options.plainHttp) {
            export("AWS_CA_BUNDLE", node.tls().ca());
        }
        section("Azure Key Vault. Its clients need TLS, so make those for Java and Go trust the file $VAULT_CACERT.");
        export("AZURE_KEYVAULT_URL", secure);
        export("IDENTITY_ENDPOINT", url + "/azure/token");
        export("IDENTITY_HEADER", options.apiToken);
        export("NODE_EXTRA_CA_CERTS", node.tls().ca());
        export("REQUESTS_CA_BUNDLE", files.caBundle());
    }

    private void kmip() {
        NodeConfiguration.Kmip listener = node.kmip().orElseThrow();
        section("KMIP");
        export("KMIP_HOST", node.advertisedHost(listener.host()));
        export("KMIP_PORT", listener.port());
        export("KMIP_CA", node.tls().ca());
        export("KMIP_CERTIFICATE", files.kmip().resolve("client.pem"));
        export("KMIP_KEY", files.kmip().resolve("client.key"));
        export("PYKMIP_CONFIG", files.kmip().resolve("pykmip.conf"));
    }

    private void administration() {
        NodeConfiguration.Admin admin = node.admin().orElseThrow();
        section("craton-admin. To approve a request, add --profile " + String.join(" or ", DevFiles.APPROVERS) + ".");
        export("CRATON_ADMIN_CONFIG", files.directory().resolve("admin.conf"));
        export("CRATON_ADMIN_ENDPOINT", node.httpsUrl(admin.host(), admin.port()));
        export("CRATON_ADMIN_CA", node.tls().ca());
        export("CRATON_ADMIN_CERTIFICATE", files.operator(".pem"));
        export("CRATON_ADMIN_KEY", files.operator(".key"));
        admin.console()
                .ifPresent(console ->
                        section("Console: " + node.httpsUrl(console.host(), console.port()) + "\n# To sign in, import "
                                + files.operator(".p12") + " into your browser. It has no password."));
    }

    private void section(String title) {
        text.append("\n# ").append(title).append('\n');
    }

    private void export(String name, Object value) {
        String word = value.toString();
        text.append("export ")
                .append(name)
                .append('=')
                .append(NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'")
                .append('\n');
    }
}
