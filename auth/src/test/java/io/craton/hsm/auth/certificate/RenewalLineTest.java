package io.craton.hsm.auth.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.Octets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The number of a certificate is its serial number, and the time of its enrolment. */
class RenewalLineTest {
    private static final OperatorId OLGA = new OperatorId("ldap", "olga");
    private static final OperatorId ALICE = new OperatorId(OperatorId.CERTIFICATE, "alice");
    private static final long LIFETIME = 0x100;

    private CertificateRegistry registry = CertificateRegistry.BLANK;

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4"})
    void aRenewalWithoutAnOriginEndsWithEveryEarlierLineThatItMayContinue(String serial) {
        enrol(1, OLGA, Optional.empty());
        enrol(2, ALICE, Optional.empty());
        enrol(3, ALICE, Optional.empty());
        enrol(4, ALICE, from("", 1));
        enrol(5, OLGA, Optional.empty());
        enrol(6, ALICE, from("", 5));
        enrol(7, ALICE, from("CN=CA", 0xca));

        assertThat(validAfterRevoking(serial, 8)).containsExactly("5", "6", "7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "80"})
    void anExpiredCertificateStillEndsItsRenewals(String serial) {
        enrol(1, OLGA, Optional.empty());
        enrol(0x80, ALICE, from("", 1));
        enrol(0x170, ALICE, from("", 1));
        enrol(0x200, OLGA, Optional.empty());

        assertThat(validAfterRevoking(serial, 0x201)).containsExactly("200");
    }

    @Test
    void aFullListOfRevocationsStillEndsALineOfEnrolledCertificates() {
        for (int i = 0; i < CertificateRegistry.MAX_REVOCATIONS; i++) {
            registry = registry.after(new CertificateEvent.Revoked(new CertificateRevocation("n" + i, "", OLGA, 0)));
        }
        enrol(2, ALICE, from("", 1));
        enrol(3, ALICE, from("", 1));

        assertThat(validAfterRevoking("2", 4)).isEmpty();
    }

    private static Optional<EnrolledCertificate.Origin> from(String issuer, int number) {
        return Optional.of(new EnrolledCertificate.Origin(issuer, Integer.toHexString(number)));
    }

    private void enrol(int number, OperatorId by, Optional<EnrolledCertificate.Origin> origin) {
        registry = registry.after(new CertificateEvent.Enrolled(new EnrolledCertificate(
                Octets.ofHex("%064x".formatted(number)),
                "alice",
                Integer.toHexString(number),
                List.of("ou=viewers"),
                number + LIFETIME,
                by,
                number,
                false,
                origin)));
    }

    private List<String> validAfterRevoking(String serial, long nowMillis) {
        for (CertificateRevocation revocation :
                RenewalLine.revoking(new CertificateRevocation("Alice", serial, OLGA, nowMillis), registry)) {
            assertThat(registry.hasRoomFor(revocation)).isTrue();
            registry = registry.after(new CertificateEvent.Revoked(revocation));
        }
        return CertificateCodec.decode(CertificateCodec.encode(registry)).enrolled().stream()
                .filter(it -> it.isValid(nowMillis))
                .map(EnrolledCertificate::serial)
                .toList();
    }
}
