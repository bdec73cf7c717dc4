package io.craton.hsm.kmip.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.keys.certificate.CertificateChain;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CertificateType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import io.craton.hsm.kms.KmsFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidateTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final KmipClient KMIP = KmipClient.of(FIXTURE);

    @Test
    void trustsOnlyAChainThatEndsInAStoredCertificate(@TempDir Path directory) throws Exception {
        TestAuthority authority = TestAuthority.create(directory, "ca");
        Ttlv root = certificate(authority.certificate());
        Ttlv leaf = certificate(authority.issue("leaf").certificate());
        Ttlv forged = certificate(TestAuthority.create(Files.createDirectory(directory.resolve("other")), "ca")
                .issue("leaf")
                .certificate());
        Ttlv stored = new CryptoClient(KMIP).register(root);

        assertThat(List.of(validity(leaf, stored), validity(root, leaf, stored)))
                .containsOnly(ValidityIndicator.VALID);
        assertThat(List.of(validity(leaf), validity(root, leaf))).containsOnly(ValidityIndicator.UNKNOWN);
        assertThat(List.of(
                        validity(forged, stored),
                        validity(leaf, forged, stored),
                        validity(leaf, stored, Tag.VALIDITY_DATE.of(Instant.EPOCH))))
                .containsOnly(ValidityIndicator.INVALID);

        assertThat(FIXTURE.requestsOf(() -> validity(root, leaf))).contains("computeSlowly");

        Ttlv[] most = Collections.nCopies(Validate.MAX_CERTIFICATES, stored).toArray(Ttlv[]::new);
        assertThat(validity(most)).isEqualTo(ValidityIndicator.VALID);
        assertThat(KMIP.refused(
                        Operation.VALIDATE,
                        Collections.nCopies(most.length + 1, stored).toArray(Ttlv[]::new)))
                .isEqualTo(ResultReason.INVALID_FIELD);

        KMIP.call(Operation.REVOKE, stored, Tag.REVOCATION_REASON.of(RevocationReasonCode.CA_COMPROMISE.item()));
        assertThat(validity(leaf, stored)).isEqualTo(ValidityIndicator.INVALID);
    }

    @Test
    void refusesACertificateThatWasRevokedHereAlsoIfItIsSentByValue(@TempDir Path directory) throws Exception {
        TestAuthority authority = TestAuthority.create(directory, "issuer");
        Ttlv root = new CryptoClient(KMIP).register(certificate(authority.certificate()));
        Ttlv leaf = certificate(authority.issue("revoked").certificate());
        Ttlv stored = new CryptoClient(KMIP).register(leaf);
        assertThat(validity(leaf, root)).isEqualTo(ValidityIndicator.VALID);

        KMIP.call(Operation.REVOKE, stored, Tag.REVOCATION_REASON.of(RevocationReasonCode.KEY_COMPROMISE.item()));

        assertThat(validity(leaf, root)).isEqualTo(ValidityIndicator.INVALID);
        assertThat(validity(certificate(authority.issue("revoked").certificate()), root))
                .isEqualTo(ValidityIndicator.VALID);
    }

    @Test
    void refusesAChainWithRoomForTooManyNames(@TempDir Path directory) throws Exception {
        List<Ttlv> chain = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            TestAuthority.openssl(
                    directory,
                    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=%1$d -keyout %1$d.key -out %1$d.pem"
                                    .formatted(i)
                            + " -addext subjectAltName="
                            + String.join(",", Collections.nCopies(CertificateChain.MAX_BYTES / 6, "DNS:a")));
            chain.add(certificate(directory.resolve(i + ".pem")));
        }

        assertThat(validity(chain.getFirst())).isEqualTo(ValidityIndicator.UNKNOWN);
        assertThat(KMIP.refused(Operation.VALIDATE, chain.toArray(Ttlv[]::new))).isEqualTo(ResultReason.INVALID_FIELD);
    }

    @Test
    void refusesAChainWhosePoliciesMultiply(@TempDir Path directory) throws Exception {
        List<Ttlv> chain = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            TestAuthority.openssl(
                    directory,
                    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=%1$d -keyout %1$d.key -out %1$d.pem"
                                    .formatted(i)
                            + " -addext certificatePolicies=" + String.join(",", Collections.nCopies(6, "1.2.3"))
                            + (i == 0 ? "" : " -CA %1$d.pem -CAkey %1$d.key".formatted(i - 1)));
            chain.add(certificate(directory.resolve(i + ".pem")));
            assertThat(validity(chain.toArray(Ttlv[]::new)))
                    .isEqualTo(i < 5 ? ValidityIndicator.UNKNOWN : ValidityIndicator.INVALID);
        }
    }

    private static Ttlv certificate(Path file) throws Exception {
        return Tag.CERTIFICATE.of(
                CertificateType.X_509.item(),
                Tag.CERTIFICATE_VALUE.of(PemFiles.certificates(file).getFirst().getEncoded()));
    }

    private static ValidityIndicator validity(Ttlv... payload) {
        return KMIP.call(Operation.VALIDATE, payload).get(ValidityIndicator.class);
    }
}
