package io.craton.hsm.core.mechanism;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsParameterRulesTest {
    private static final Octets RANDOMS = Octets.wrap(new byte[64]);

    @ParameterizedTest
    @CsvSource({
        "SHA_256, 0, 16, 4, true", "SHA_384, 0, 32, 4, true", "SHA_256, 20, 32, 0, true", "SHA_384, 48, 32, 0, true",
        "SHA_256, 0, 32, 4, false", "SHA_256, 20, 16, 4, false", "SHA_256, 0, 16, 12, false", "SHA_256, 0, 0, 4, false",
        "SHA_256, 1, 16, 0, false", "SHA_256, 0, 1, 0, false", "SHA_384, 20, 16, 0, false", "SHA_512, 0, 32, 0, false",
        "SHA_1, 20, 16, 0, false", "SHA_256, 0, -16, 0, false"
    })
    void keysHaveTheLengthsOfACipherSuite(Hash hash, int mac, int key, int iv, boolean taken) {
        assertThat(takes(hash, mac, key, iv)).isEqualTo(taken);
    }

    private static boolean takes(Hash hash, int mac, int key, int iv) {
        return Mechanism.TLS12_KEY_AND_MAC_DERIVE.takes(new MechanismParameters.TlsKeys(hash, RANDOMS, mac, key, iv));
    }

    /** Where a key lies in what follows from the master secret. */
    private record Piece(int from, int to) {
        int outside(Piece open) {
            return to - from - Math.max(0, Math.min(to, open.to) - Math.max(from, open.from));
        }
    }

    /** Every combination of lengths that is taken, asked for after any other with the same randoms. */
    @ParameterizedTest
    @ValueSource(strings = {"SHA_256", "SHA_384", "SHA_512"})
    void ivsNeverRevealEnoughToBruteForceAKey(Hash hash) {
        List<Piece> keys = new ArrayList<>();
        List<Piece> vectors = new ArrayList<>();
        for (int mac = 0; mac <= 64; mac++) {
            for (int key = 0; key <= 64; key++) {
                for (int iv = 0; iv <= 16; iv++) {
                    if (takes(hash, mac, key, iv)) {
                        int ciphers = 2 * mac;
                        int end = ciphers + 2 * key;
                        keys.add(new Piece(ciphers, ciphers + key));
                        keys.add(new Piece(ciphers + key, end));
                        if (mac > 0) {
                            keys.add(new Piece(0, mac));
                            keys.add(new Piece(mac, ciphers));
                        }
                        vectors.add(new Piece(end, end + 2 * iv));
                    }
                }
            }
        }
        assertThat(keys)
                .allSatisfy(key -> assertThat(vectors)
                        .allSatisfy(open -> assertThat(key.outside(open)).isGreaterThanOrEqualTo(12)));
    }

    private static boolean exports(String label) {
        Octets bytes = Octets.copyOf(label.getBytes(StandardCharsets.US_ASCII));
        return Mechanism.TLS_KDF.takes(new MechanismParameters.TlsExport(Hash.SHA_256, bytes, RANDOMS, null));
    }

    @Test
    void anExporterRefusesReservedTlsLabels() {
        assertThat(exports("EXPORTER_DTLS_OVER_SCTP")).isTrue();
        assertThat(exports("key expansion")).isFalse();
        assertThat(exports("master secret")).isFalse();
        assertThat(exports("client finished")).isFalse();
        assertThat(exports("")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"11, false", "12, true", "32, true", "33, false"})
    void aFinishedMessageHasTwelveBytesAtLeast(int bytes, boolean taken) {
        assertThat(Mechanism.TLS_MAC.takes(new MechanismParameters.TlsFinished(Hash.SHA_256, bytes, true)))
                .isEqualTo(taken);
    }
}
