package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.formats.certificate.SelfSigned;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateEnrolment;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificatesChanged;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that renew the certificates of operators and applications. None needs the key of a CA. */
public final class ClientCertificateCommands {
    private ClientCertificateCommands() {}

    @Command(
            name = "renew",
            description = {
                "Renew your own certificate before it expires.",
                "This replaces the certificate file. Your private key stays the same.",
                "",
                "Example:",
                "  craton-admin operator certificate renew --days 180"
            })
    public static final class RenewOwn extends AdminCommand {
        @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 365).")
        private @Nullable Integer days;

        @Option(
                names = "--pkcs12-file",
                paramLabel = "FILE",
                description = "Also write this PKCS#12 file for a browser.")
        private @Nullable Path pkcs12;

        @Option(
                names = "--password-file",
                paramLabel = "FILE",
                description = "Read the password of the PKCS#12 file" + SecretSource.HELP)
        private @Nullable String passwordFile;

        @Override
        public Integer call() throws CliException, IOException, GeneralSecurityException {
            AdminClient client = client();
            ClientKey files = options()
                    .connection()
                    .key()
                    .orElseThrow(() -> new CliException(ExitCode.USAGE, "you do not sign in with a certificate"));
            X509Certificate current = PemFiles.certificates(files.certificate()).getFirst();
            if (!current.getPublicKey().getAlgorithm().equals("EC")) {
                throw new CliException(
                        ExitCode.USAGE, "only certificates with an EC key can be renewed; ask their issuer");
            }
            KeyPair keys = new KeyPair(current.getPublicKey(), PemFiles.privateKey(files.privateKey(), current));
            byte[] renewed = SelfSigned.certificate(
                    EnrolledClients.ISSUER,
                    current.getSubjectX500Principal(),
                    keys,
                    NewCertificate.lifetime(days, NewCertificate.DEFAULT_DAYS));
            String name = client.call(SignInApi.SHOW).value().name();
            if (pkcs12 != null) {
                PrivateFile.replace(pkcs12, NewCertificate.pkcs12(name, keys, renewed, passwordFile));
            }
            return enrol(client, name, SelfSigned.pem("CERTIFICATE", renewed), files.certificate());
        }

        /** The present file is replaced only when the cluster trusts its successor. */
        private int enrol(AdminClient client, String name, byte[] pem, Path file) throws CliException, IOException {
            Path draft = file.resolveSibling(file.getFileName() + ".renewed");
            PrivateFile.replace(draft, pem);
            try {
                Response<CertificatesChanged> reply = client.call(
                        CertificateApi.RENEW,
                        new CertificateEnrolment(name, new String(pem, StandardCharsets.US_ASCII)));
                PrivateFile.replace(file, pem);
                Files.delete(draft);
                return report(reply, it -> it.words() + " Replaced " + file + ".");
            } catch (CliException e) {
                if (e.isRefusal()) {
                    Files.delete(draft);
                } else {
                    note("When 'operator certificate list' shows the new certificate, rename " + draft + " to " + file
                            + ".");
                }
                throw e;
            }
        }
    }

    @Command(
            name = "certificate",
            description = {
                "Create a new client certificate for an application.",
                "Its private key is generated on this machine and never sent. Earlier certificates stay valid.",
                "",
                "Example:",
                "  craton-admin application certificate web --out web-2027"
            })
    public static final class EnrolApplication extends AdminCommand {

        @Parameters(paramLabel = "NAME", description = "Name of the application.")
        private String name = "";

        @Mixin
        private ClientFiles files = new ClientFiles();

        @Override
        public Integer call() throws CliException, IOException, GeneralSecurityException {
            AdminClient client = client();
            ClientProfile profile =
                    ClientProfile.parse(client.call(ApplicationApi.SHOW, new ApplicationQuery(null), name)
                            .value()
                            .profile());
            // The key is on disk before the cluster trusts it.
            NewCertificate.Written written = files.write(name, profile);
            try {
                ApplicationChange change =
                        ApplicationChange.ofCredentials(List.of("certificate:" + written.fingerprint()), null);
                return report(
                        client.call(ApplicationApi.SET, change, name),
                        it -> written.words() + " Give the files to " + name + ". " + it.words());
            } catch (CliException e) {
                if (e.isRefusal()) {
                    written.delete();
                } else {
                    note(written.words());
                }
                throw e;
            }
        }
    }
}
