package io.craton.hsm.crypto.stateful;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.object.stateful.TreeHash;
import io.craton.hsm.crypto.Modules;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Published vectors, and the verifiers of the JDK and of the FIPS module. Bouncy Castle checks each HSS signature too. */
class StatefulConformanceTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] MESSAGE = {1, 2, 3};

    /** RFC 8554, appendix F, test case 2, which signs with leaf 4 of the tree below leaf 3. */
    @Test
    void derivesBothLevelsOfTheSecondTestCaseOfTheRfc() {
        TestKey key = new TestKey(
                TestKey.scheme("H10/W4+H5/W8"),
                HEX.parseHex("558b8966c48ae9cb898b423c83443aae014a72f1b1ab5cc85cf1d892903b5439"),
                HEX.parseHex("d08fabd4a2091ff0a8cb4ed834e74534"));
        byte[] message = ("The enumeration in the Constitution, of certain rights, shall not be construed to deny or"
                        + " disparage others retained by the people.\n")
                .getBytes(StandardCharsets.US_ASCII);

        assertThat(key.open.value().toHex())
                .isEqualTo("000000020000000600000003d08fabd4a2091ff0a8cb4ed834e74534"
                        + "32a58885cd9ba0431235466bff9651c6c92124404d45fa53cf161c28f1ad5a8e");
        assertThat(HEX.formatHex(key.sign(3 * 32 + 4, message)))
                .startsWith("0000000100000003000000033d46bee8660f8f215d3f96408a7a64cf")
                .contains("0000000500000004215f83b7ccb9acbcd08db97b0d04dc2b"
                        + "a1cd035833e0e90059603f26e07ad2aad152338e7a5e5984bcd5f7bb4eba40b7"
                        + "00000004000000040eb1ed54a2460d512388cad533138d24")
                .endsWith("e4041d95398a6f7f3e0ee97cc1591849d4ed236338b147abde9f51ef9fd4e1c1");
    }

    /** The vectors of the XMSS reference implementation: the start of SHAKE128 of the key and of a signature. */
    @ParameterizedTest
    @CsvSource({
        "XMSSMT-SHA2_20/4_256, 2, 9df4c75282451bf2bc53, fd4ff4c18801147b2804",
        "XMSSMT-SHA2_20/4_192, 34, eef50cfa8f267939ad08, 759e579a56097da369b5",
        "XMSSMT-SHAKE256_20/4_256, 42, 2d6ae135fda1077788ca, 09a73575932668ca5e8d",
        "XMSSMT-SHAKE256_20/4_192, 50, 21d799da214da955d915, 45f8be8e21f1af08c828",
        "XMSS-SHA2_10_192, 13, 5933d4b1e696804718c7, 6ec9da2e05da544d9c5d"
    })
    void signsLikeTheXmssReferenceImplementation(String name, int number, String publicKey, String signature)
            throws GeneralSecurityException {
        TestKey key = TestKey.counting(name);
        Octets value = key.open.value();

        assertThat((int) value.at(3)).isEqualTo(number);
        assertThat(start(Octets.copyOf(value.toByteArray(), 4, value.length() - 4)
                        .toByteArray()))
                .isEqualTo(publicKey);
        assertThat(start(key.sign(key.scheme.signatures() / 2, new byte[] {37})))
                .isEqualTo(signature);
    }

    private static String start(byte[] data) throws GeneralSecurityException {
        return HEX.formatHex(MessageDigest.getInstance("SHAKE128-256").digest(data), 0, 10);
    }

    @ParameterizedTest
    @EnumSource
    void theFipsModuleVerifiesEveryHash(TreeHash hash) {
        TestKey key = TestKey.counting(hash + ":H5/W2+H5/W1");

        assertThat(key.verify(Modules.approved(), MESSAGE, key.sign(77, MESSAGE)))
                .isEqualTo(Outcome.OK);
    }

    @Test
    void theJdkVerifiesEveryWinternitzParameterAcrossTrees() throws GeneralSecurityException {
        TestKey key = TestKey.counting("H5/W8+H5/W4+H5/W2+H5/W1");
        Signature jdk = Signature.getInstance("HSS/LMS");

        for (long index : new long[] {0, 31, 32, key.scheme.signatures() - 1}) {
            jdk.initVerify(KeyFactory.getInstance("HSS/LMS")
                    .generatePublic(new X509EncodedKeySpec(key.open.info().toByteArray())));
            jdk.update(MESSAGE);

            assertThat(jdk.verify(key.sign(index, MESSAGE))).isTrue();
        }
    }
}
