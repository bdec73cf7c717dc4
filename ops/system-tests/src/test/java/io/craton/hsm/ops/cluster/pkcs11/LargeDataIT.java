package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.TestCluster;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams large data through multi-part operations: 32 MiB, or 1 GiB with {@code -Dcraton.long=true}. */
@Tag("cluster")
@Tag("full")
class LargeDataIT {
    private static final boolean IS_LONG = Boolean.getBoolean("craton.long");
    private static final int MEBIBYTES = IS_LONG ? 1024 : 32;
    private static final int MEBIBYTE = 1 << 20;

    /** The library's own memory budget, independent of the data size: requests, replies and failover state. */
    private static final long MOST_KIBIBYTES = 8 * 1024;

    private static final Duration PATIENCE = Duration.ofMinutes(IS_LONG ? 10 : 2);
    private static final int LAST = 16;

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
    }

    /** Each call passes a quarter of the data, or 16 KiB. */
    @ParameterizedTest
    @ValueSource(ints = {MEBIBYTE / 64, 0})
    void usesBoundedApplicationMemoryForLargeData(int bytes) throws GeneralSecurityException {
        int part = bytes == 0 ? MEBIBYTES / 4 * MEBIBYTE : bytes;
        List<String> lines = cluster.run(
                        Map.of(
                                "CRATON_HSM_CONFIG",
                                cluster.home().resolve("client.conf").toString()),
                        PATIENCE,
                        cluster.compile("p11_stream").toString(),
                        cluster.module().toString(),
                        cluster.token(),
                        cluster.pinFile().toString(),
                        String.valueOf(MEBIBYTES),
                        String.valueOf(part))
                .lines()
                .toList();

        assertThat(lines.subList(0, 3)).isEqualTo(expected());
        assertThat(Long.parseLong(lines.get(3))).as("KiB").isLessThan(MOST_KIBIBYTES);
    }

    /** The last bytes of the JDK's results for the same data. */
    private static List<String> expected() throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[32], "AES"), new IvParameterSpec(new byte[LAST]));
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(new byte[32], "HmacSHA256"));
        byte[] data = new byte[MEBIBYTE];
        for (int i = 0; i < MEBIBYTES; i++) {
            cipher.update(data);
            digest.update(data);
            mac.update(data);
        }
        return List.of(end(cipher.doFinal()), end(digest.digest()), end(mac.doFinal()));
    }

    private static String end(byte[] result) {
        return HexFormat.of().formatHex(result, result.length - LAST, result.length);
    }
}
