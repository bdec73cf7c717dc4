package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.program.CliException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The subcommands of {@code key} that sign a certificate request or a certificate. */
final class KeyCertificateCommands {
    private KeyCertificateCommands() {}

    /** The names in a request or certificate. */
    abstract static class Signing extends SelectedKeyCommand.WithPin {
        @Option(
                names = "--subject",
                required = true,
                paramLabel = "NAME",
                description = "Distinguished name, for example CN=pay.example.com,O=Example.")
        private String subject = "";

        @Option(
                names = "--san",
                paramLabel = "NAME",
                description = "Subject alternative name: DNS name, IP address, email address or URI. Repeatable.")
        private List<String> names = new ArrayList<>();

        final String subject() {
            return subject;
        }

        /** A URI may contain commas. */
        final String names() {
            return String.join(" ", names);
        }
    }

    @Command(
            name = "csr",
            description = {
                "Print a certificate signing request (CSR) for a key, as PEM.",
                "",
                "Example:",
                "  craton-admin key csr --token payments signing --subject CN=pay.example.com"
            })
    static final class Csr extends Signing {
        @Override
        int run(SelectedKey key) throws CliException {
            return show(key.call(KeyApi.CSR, new Certificates.CsrRequest(subject(), names())), Certificates.Csr::csr);
        }
    }

    @Command(
            name = "self-sign",
            description = {
                "Create, store and print a self-signed certificate for a key.",
                "",
                "Example:",
                "  craton-admin key self-sign --token payments signing \\",
                "      --subject CN=pay.example.com"
            })
    static final class SelfSign extends Signing {
        @Option(
                names = "--days",
                paramLabel = "N",
                description = "Lifetime of the certificate (default: ${DEFAULT-VALUE}).")
        private int days = 365;

        @Option(names = "--authority", description = "Create a root CA certificate.")
        private boolean authority;

        @Option(names = "--force", description = "Replace a valid certificate even if this does not renew it.")
        private boolean force;

        @Override
        int run(SelectedKey key) throws CliException {
            return show(
                    key.call(
                            KeyApi.SELF_SIGN,
                            new Certificates.SelfSign(subject(), names(), days, authority, force ? true : null)),
                    Certificates.SelfSigned::certificate);
        }
    }
}
