package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.core.tls.TlsUse;
import io.craton.hsm.formats.certificate.ApplicationCertificate;
import io.craton.hsm.ops.cli.certificate.NewCertificate;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Go's TLS sends a client certificate only if its issuer has the same bytes as a name that the server announces. */
class IssuerNameTest {
    @TempDir
    private Path directory;

    @Test
    void theListenersForApplicationsAnnounceTheIssuerOfAnApplicationsCertificate() throws Exception {
        try (ApplicationCertificate issued =
                ApplicationCertificate.issue("web", ClientProfile.values()[0], null, null, new char[0])) {
            assertAnnounced(
                    issued.files().firstEntry().getValue(),
                    Stream.of(TlsUse.values())
                            .filter(use -> use != TlsUse.ADMIN && use != TlsUse.NODE)
                            .toList());
        }
    }

    @Test
    void theAdminPortAnnouncesTheIssuerOfAnOperatorsCertificate() throws Exception {
        NewCertificate options = CommandLine.populateCommand(new NewCertificate(), "--out", directory.toString());

        assertAnnounced(Files.readAllBytes(options.write("anne").files().getFirst()), List.of(TlsUse.ADMIN));
    }

    private void assertAnnounced(byte[] pem, List<TlsUse> uses) throws Exception {
        var certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
        TlsFiles files = TestAuthority.create(directory, "ca").issue("n1");
        assertThat(uses)
                .isNotEmpty()
                .allSatisfy(use -> assertThat(
                                TestAuthority.tls(use, files).trustManager().getAcceptedIssuers())
                        .extracting(
                                it -> Octets.wrap(it.getSubjectX500Principal().getEncoded()))
                        .contains(
                                Octets.wrap(certificate.getIssuerX500Principal().getEncoded())));
    }
}
