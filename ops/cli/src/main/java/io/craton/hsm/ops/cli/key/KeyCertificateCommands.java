package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The subcommands of {@code key} that sign a certificate request or a certificate. */
final class KeyCertificateCommands {
    private KeyCertificateCommands() {}

    /** Sends the names, and prints one field of the response. */
    abstract static class Signing extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Option(
                names = "--subject",
                required = true,
                paramLabel = "NAME",
                description = "Distinguished name, for example CN=pay.example.com,O=Example.")
        private String subject = "";

        @Option(
                names = "--san",
                paramLabel = "NAME",
                description = "Subject alternative name: a DNS name, IP address, email address or URI. Repeatable.")
        private List<String> names = new ArrayList<>();

        final int sign(AdminOperation operation, RequestBody body, String field) throws CliException {
            key.check();
            body.put("subject", subject).put("names", String.join(" ", names));
            return login.within(client(), (client, session) -> {
                JsonNode signed = client.send(operation, body, session, key.handle(client, session));
                print(signed, () -> signed.path(field).asText());
                return ExitCode.OK;
            });
        }
    }

    @Command(
            name = "csr",
            description = {
                "Sign a certificate signing request with a key, and print it as PEM.",
                "",
                "Example: craton-admin key csr --token payments signing --subject CN=pay.example.com --san pay.example.com > signing.csr"
            })
    static final class Csr extends Signing {
        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody()) {
                return sign(AdminOperation.KEY_CSR, body, "csr");
            }
        }
    }

    @Command(
            name = "self-sign",
            description = {
                "Issue a self-signed certificate for a key, store it with the key, and print it as PEM.",
                "",
                "Example: craton-admin key self-sign --token payments signing --subject CN=pay.example.com --days 90 > signing.pem"
            })
    static final class SelfSign extends Signing {
        @Option(
                names = "--days",
                paramLabel = "N",
                description = "Lifetime of the certificate (default: ${DEFAULT-VALUE}).")
        private int days = 365;

        @Option(names = "--authority", description = "Make it the certificate of a root CA.")
        private boolean authority;

        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody().put("days", days).put("authority", authority)) {
                return sign(AdminOperation.KEY_SELF_SIGN, body, "certificate");
            }
        }
    }
}
