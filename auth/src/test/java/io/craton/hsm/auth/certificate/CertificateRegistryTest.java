package io.craton.hsm.auth.certificate;

import static io.craton.hsm.auth.certificate.CertificateRegistry.MAX_ENROLLED;
import static io.craton.hsm.auth.certificate.CertificateRegistry.MAX_REVOCATIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.certificate.CertificateEvent.Enrolled;
import io.craton.hsm.auth.certificate.CertificateEvent.Revoked;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CertificateRegistryTest {
    private static final Path GOLDEN = Path.of("src/test/resources/io/craton/hsm/auth/certificate/certificates-v1.hex");
    private static final OperatorId OLGA = new OperatorId("ldap", "olga");

    private static final List<CertificateEvent> EVENTS = List.of(
            new Enrolled(certificate(1, "zoë", OLGA)),
            new Enrolled(certificate(2, "bob", OLGA)),
            new Revoked(new CertificateRevocation("bob", "2", OLGA, 3_000)),
            new Revoked(new CertificateRevocation("carl", "", OLGA, 4_000)),
            new CertificateEvent.Renewed());

    private static EnrolledCertificate certificate(int number, String name, OperatorId by) {
        return new EnrolledCertificate(
                Octets.ofHex("%064x".formatted(number)),
                name,
                Integer.toHexString(number),
                List.of("ou=viewers", "subject=CN=" + name),
                9_000,
                by,
                1_000,
                false,
                Optional.of(new EnrolledCertificate.Origin("CN=Craton HSM operators CA", "ab")));
    }

    private static CertificateRegistry after(List<CertificateEvent> events) {
        CertificateRegistry registry = CertificateRegistry.BLANK;
        for (CertificateEvent event : events) {
            registry = registry.after(event);
        }
        return registry;
    }

    @Test
    void writesTheBytesItHasAlwaysWrittenAndReadsThemBack() throws IOException {
        String written = EVENTS.stream()
                        .map(event -> event.getClass().getSimpleName() + " "
                                + HexFormat.of().formatHex(CertificateCodec.encodeEvent(event)) + "\n")
                        .collect(Collectors.joining())
                + "state " + HexFormat.of().formatHex(CertificateCodec.encode(after(EVENTS))) + "\n";
        if (Boolean.getBoolean("craton.golden.update")) {
            Files.writeString(GOLDEN, written);
        }
        assertThat(written).isEqualTo(Files.readString(GOLDEN));
        assertThat(EVENTS.stream().map(CertificateCodec::encodeEvent).map(CertificateCodec::decodeEvent))
                .isEqualTo(EVENTS);
        assertThat(CertificateCodec.decode(CertificateCodec.encode(after(EVENTS))))
                .isEqualTo(after(EVENTS));
    }

    @Test
    void refusesTruncatedRecords() {
        byte[] good = CertificateCodec.encode(after(EVENTS));
        for (int length = 0; length < good.length; length++) {
            byte[] cut = Arrays.copyOf(good, length);
            assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> CertificateCodec.decode(cut));
        }
    }

    @Test
    void aRevocationByNameCoversOnlyCertificatesThatWereValidBefore() {
        CertificateRevocation all = new CertificateRevocation("Carl", "", OLGA, 4_000);

        assertThat(all.covers("carl", "7", 4_000)).isTrue();
        assertThat(all.covers("carl", "7", 4_001)).isFalse();
        assertThat(all.covers("carla", "7", 0)).isFalse();
        assertThat(after(List.of(new Revoked(all), new Revoked(new CertificateRevocation("carl", "", OLGA, 3_000))))
                        .revocations())
                .as("a node with a slow clock does not narrow it")
                .containsExactly(all);
    }

    @Test
    void aFullRegistryFitsItsSizeLimitAndCanStillRevokeAnEnrolledCertificate() {
        OperatorId longest =
                new OperatorId("p".repeat(OperatorId.MAX_PROVIDER_BYTES), "n".repeat(OperatorId.MAX_NAME_BYTES));
        CertificateRegistry full = CertificateRegistry.BLANK;
        for (int i = 0; i < MAX_REVOCATIONS; i++) {
            CertificateRevocation revocation =
                    new CertificateRevocation("%0256d".formatted(i), "f" + "%039x".formatted(i), longest, 1);
            assertThat(full.hasRoomFor(revocation)).isTrue();
            full = full.after(new Revoked(revocation));
        }
        for (int i = 0; i < MAX_ENROLLED; i++) {
            assertThat(full.hasRoomToEnrol(1_000)).isTrue();
            full = full.after(new Enrolled(certificate(i, "%0250d".formatted(i), longest)));
        }
        assertThat(CertificateCodec.encode(full).length).isLessThan(CertificateCodec.MAX_BYTES * 2 / 3);
        assertThat(full.hasRoomToEnrol(1_000)).isFalse();
        assertThat(full.hasRoomFor(new CertificateRevocation("other", "", OLGA, 1)))
                .isFalse();

        CertificateRevocation one = new CertificateRevocation("%0250d".formatted(7), "7", OLGA, 1);
        assertThat(full.hasRoomFor(one)).isTrue();
        CertificateRegistry next = full.after(new Revoked(one)).after(new Enrolled(certificate(999, "new", OLGA)));
        assertThat(CertificateCodec.decode(CertificateCodec.encode(next)).enrolled())
                .hasSize(MAX_ENROLLED)
                .noneMatch(one::covers);
    }
}
