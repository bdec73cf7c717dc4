package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.AttestationApi;
import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Statements;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The cluster's attestation key, and the statements that it signs. */
@Command(
        name = "attest",
        description = {
            "Set up and verify key attestation.",
            "An attestation is a signed statement of how a key was created and is protected. 'key attest'"
                    + " creates one."
        },
        subcommands = {
            AttestCommands.Status.class,
            AttestCommands.Csr.class,
            AttestCommands.Certify.class,
            AttestCommands.Authority.class,
            AttestVerifyCommand.class
        })
public final class AttestCommands {
    private static final String NO_KEY = "the cluster has no attestation key; see 'craton-admin attest certify --help'";

    private AttestCommands() {}

    private static String text(AttestationApi.Status status) {
        TextTable table = new TextTable("KEY", "FINGERPRINT", "SUBJECT", "ISSUER", "EXPIRES");
        AttestationApi.Active active = status.active();
        if (active != null) {
            table.row(
                    active.expired() ? "expired" : "active",
                    active.fingerprint(),
                    active.subject(),
                    active.issuer(),
                    active.expires());
        }
        if (status.pending() != null) {
            table.row("pending", status.pending(), "", "", "");
        }
        return active == null && status.pending() == null ? "" : table.toString();
    }

    private static Response<AttestationApi.Status> status(AdminClient client) throws CliException {
        return client.call(AttestationApi.SHOW, new Empty());
    }

    @Command(name = "status", description = "Show the key that signs attestations, and its certificate.")
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<AttestationApi.Status> status = status(client());
            show(status, AttestCommands::text);
            if (status.value().active() == null) {
                note("The cluster has no attestation key. See 'craton-admin attest certify --help'.");
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "ca",
            description = {
                "Print the root certificate that verifies attestations (PEM).",
                "",
                "Example:",
                "  craton-admin attest ca > attestation-ca.pem"
            })
    static final class Authority extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            AttestationApi.Active active = status(client()).value().active();
            if (active == null) {
                throw new CliException(ExitCode.FAILED, NO_KEY);
            }
            return show(Response.of(active), AttestationApi.Active::root);
        }
    }

    @Command(
            name = "csr",
            description = {
                "Generate a new attestation key and print its certificate request (PEM).",
                "Have your CA sign the request, then run 'attest certify'.",
                "",
                "Example:",
                "  craton-admin attest csr > attestation.csr"
            })
    static final class Csr extends AdminCommand {
        @Option(
                names = "--subject",
                paramLabel = "NAME",
                description = "Distinguished name (default: CN=CLUSTER attestation).")
        private @Nullable String subject;

        @Override
        public Integer call() throws CliException {
            return show(
                    client().call(AttestationApi.CSR, new AttestationApi.CsrRequest(subject)), Certificates.Csr::csr);
        }
    }

    @Command(
            name = "certify",
            description = {
                "Install the certificate for the key from 'attest csr'.",
                "The new key signs all further attestations, and the previous key is deleted.",
                "",
                "Example:",
                "  craton-admin attest certify attestation.pem ca.pem"
            })
    static final class Certify extends AdminCommand {
        @Parameters(
                paramLabel = "FILE",
                description = "PEM files with the certificate and then its CAs, up to the root.")
        private List<Path> files = new ArrayList<>();

        @Option(
                names = "--self-signed",
                description = "Generate a key with a self-signed, ten-year certificate instead.")
        private boolean selfSigned;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            if (files.isEmpty() != selfSigned) {
                throw new CliException(ExitCode.USAGE, "specify either the certificate files or --self-signed");
            }
            List<X509Certificate> chain = new ArrayList<>();
            for (Path file : files) {
                chain.addAll(InputFiles.certificates(file));
            }
            String pem = CertificatesPem.write(chain);
            if (pem.length() > AttestationKeys.MAX_CHAIN_CHARS) {
                throw new CliException(
                        ExitCode.USAGE, "the chain must not exceed " + AttestationKeys.MAX_CHAIN_CHARS + " characters");
            }
            AdminClient client = client();
            boolean replaces = selfSigned && status(client).value().active() != null;
            if (replaces) {
                confirmation.require(
                        () ->
                                "This deletes the current attestation key. Verifiers need the new certificate for new statements.");
            }
            AttestationApi.CertifyRequest request =
                    new AttestationApi.CertifyRequest(selfSigned ? null : pem, selfSigned, replaces ? true : null);
            return show(client.call(AttestationApi.CERTIFY, request), AttestCommands::text);
        }
    }

    @Command(
            name = "attest",
            description = {
                "Print a signed statement of how a key was created and is protected.",
                "",
                "Example:",
                "  craton-admin key attest --token payments signing --nonce 5f0c27d1 \\",
                "      > statement.pem"
            })
    static final class Attest extends SelectedKeyCommand.WithPin {
        @Option(names = "--with-usage", description = "Include the key's usage limits and counters.")
        private boolean withUsage;

        @Option(
                names = "--nonce",
                paramLabel = "TEXT",
                description = "A random value from the verifier: 8 to 256 ASCII characters, no spaces.")
        private @Nullable String nonce;

        @Override
        int run(SelectedKey key) throws CliException {
            return show(
                    key.call(withUsage ? KeyApi.USAGE_STATEMENT : KeyApi.ATTEST, new Statements.Request(nonce)),
                    Statements.Signed::statement);
        }
    }
}
