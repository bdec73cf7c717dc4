package io.craton.hsm.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.mechanism.Mechanism;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignedDigestTest {
    private static final byte[] FILE = "release 2.4".getBytes(StandardCharsets.UTF_8);
    private static final String SHA256SUM = Sha256.hex(FILE);
    private static final byte[] HASH = HexFormat.of().parseHex(SHA256SUM);
    private static final String PREFIX = "3031300d060960864801650304020105000420";

    private static String of(Mechanism mechanism, byte[] input) {
        return SignedDigest.of(mechanism, Slice.of(input));
    }

    @Test
    void isTheSameWhoeverHashesTheFile() {
        assertThat(List.of(
                        of(Mechanism.ECDSA_SHA256, FILE),
                        of(Mechanism.EDDSA, FILE),
                        of(Mechanism.ECDSA, HASH),
                        of(Mechanism.RSA_PKCS_PSS, HASH),
                        of(Mechanism.RSA_PKCS, HexFormat.of().parseHex(PREFIX + SHA256SUM))))
                .containsOnly(SHA256SUM);
    }

    /** A file can look like the padded hash of another file, so a right for the first must not sign it raw. */
    @Test
    void neverTakesRawInputForAFile() {
        assertThat(List.of(of(Mechanism.RSA_X_509, FILE), of(Mechanism.RSA_PKCS, FILE), of(Mechanism.ECDSA, FILE)))
                .containsOnly("raw-" + SHA256SUM);
        assertThat(of(Mechanism.RSA_PKCS, HexFormat.of().parseHex(PREFIX + SHA256SUM + "00")))
                .startsWith("raw-");
    }
}
