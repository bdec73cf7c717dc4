package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateEnrolment;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificatesChanged;
import io.craton.hsm.ops.api.operator.CertificateApi.EnrolledEntry;
import io.craton.hsm.ops.api.operator.CertificateApi.OperatorCertificates;
import io.craton.hsm.ops.api.operator.CertificateApi.RevocationEntry;
import io.craton.hsm.ops.api.operator.CertificateApi.RevocationRequest;
import io.craton.hsm.ops.cli.certificate.ClientCertificateCommands;
import io.craton.hsm.ops.cli.certificate.NewCertificate;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code operator certificate} commands. */
@Command(
        name = "certificate",
        description = "Manage the certificates with which operators sign in.",
        subcommands = {
            OperatorCertificateCommands.List.class,
            OperatorCertificateCommands.Create.class,
            OperatorCertificateCommands.Request.class,
            ClientCertificateCommands.RenewOwn.class,
            OperatorCertificateCommands.Revoke.class
        })
final class OperatorCertificateCommands {
    private OperatorCertificateCommands() {}

    @Command(name = "list")
    static final class List extends OperationCommand {
        List() {
            super(AdminOperation.OPERATOR_CERTIFICATE_LIST);
        }

        @Override
        public Integer call() throws CliException {
            return show(
                    client().call(CertificateApi.LIST),
                    found -> certificates(found) + (found.revocations().isEmpty() ? "" : "\n" + revocations(found)));
        }

        private static String certificates(OperatorCertificates found) {
            TextTable table = new TextTable("NAME", "SERIAL", "STATE", "ROLES", "EXPIRES", "CREATED BY");
            for (EnrolledEntry it : found.certificates()) {
                table.row(it.name(), it.serial(), it.state(), it.roles(), it.expires(), it.createdBy());
            }
            return table.toString();
        }

        private static String revocations(OperatorCertificates found) {
            TextTable table = new TextTable("REVOKED", "SERIAL", "AT", "BY");
            for (RevocationEntry it : found.revocations()) {
                String serial = it.serial();
                table.row(it.name(), serial.isEmpty() ? "all" : serial, it.revokedAt(), it.revokedBy());
            }
            return table.toString();
        }
    }

    @Command(
            name = "create",
            description = {
                "Create a sign-in certificate for an operator.",
                "The private key is generated here and never sent. Other people should run 'operator"
                        + " certificate request' themselves. You need approval to add a security officer, or to give"
                        + " permissions that you lack.",
                "",
                "Examples:",
                "  craton-admin operator certificate create monitor --group viewers",
                "  craton-admin operator certificate create alice --request alice.pem"
            })
    static final class Create extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "The operator.")
        private String name = "";

        @Option(
                names = "--request",
                paramLabel = "FILE",
                description = "Accept this file from 'operator certificate request' instead of generating a key.")
        private @Nullable Path from;

        @Mixin
        private NewCertificate fresh = new NewCertificate();

        @Override
        public Integer call() throws CliException, IOException, GeneralSecurityException {
            AdminClient client = client();
            if (from != null) {
                if (fresh.isGiven()) {
                    throw new CliException(
                            ExitCode.USAGE, "--request cannot be combined with options for a new certificate");
                }
                return enrol(client, from, "");
            }
            // The key is on disk before the cluster trusts it.
            NewCertificate.Written written = fresh.write(name);
            try {
                return enrol(client, written.files().getFirst(), " " + written.words());
            } catch (CliException e) {
                if (e.isRefusal()) {
                    written.delete();
                } else {
                    note(written.words());
                }
                throw e;
            }
        }

        private int enrol(AdminClient client, Path file, String suffix) throws CliException, GeneralSecurityException {
            // The file may also contain a key, so only the parsed certificate is sent.
            try {
                String pem = PemText.of(
                        "CERTIFICATE", PemFiles.certificates(file).getFirst().getEncoded());
                return report(
                        client.call(CertificateApi.CREATE, new CertificateEnrolment(name, pem)),
                        it -> it.words() + suffix);
            } catch (TlsFilesException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }
    }

    @Command(
            name = "request",
            description = {
                "Create your own key and certificate. Works offline.",
                "Send NAME.pem to a security officer, who adds it with 'operator certificate create'.",
                "",
                "Example:",
                "  craton-admin operator certificate request alice --group auditors --pkcs12"
            })
    static final class Request extends AdminCommand {
        record Requested(String certificate, String fingerprint) {}

        @Parameters(paramLabel = "NAME", description = "Your name as an operator.")
        private String name = "";

        @Mixin
        private NewCertificate fresh = new NewCertificate();

        @Override
        public Integer call() throws CliException, IOException, GeneralSecurityException {
            NewCertificate.Written written = fresh.write(name);
            String certificate = written.files().getFirst().toString();
            return done(
                    new Requested(certificate, written.fingerprint()),
                    written.words() + " Send only " + certificate + " to a security officer.");
        }
    }

    @Command(
            name = "revoke",
            description = {
                "Revoke all certificates of an operator, and sign them out.",
                "",
                "Example:",
                "  craton-admin operator certificate revoke alice"
            })
    static final class Revoke extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "The operator (the certificate's common name).")
        private String name = "";

        @Option(
                names = "--serial",
                paramLabel = "SERIAL",
                description = "Revoke only this certificate (hexadecimal), with its renewals and predecessors.")
        private @Nullable String serial;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This permanently revokes "
                    + (serial == null
                            ? "all certificates of " + name
                            : "a certificate of " + name + ", with its renewals and predecessors")
                    + ".");
            return report(
                    client().call(CertificateApi.REVOKE, new RevocationRequest(name, serial)),
                    CertificatesChanged::words);
        }
    }
}
