package io.craton.hsm.actors.downing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class DowningLeasesTest {
    private static final DowningLease HELD = new DowningLease("craton-pekko-sbr", "n1:7001", 1_000);
    private static final DowningLeases HOLDS =
            DowningLeases.KIND.blank().after(HELD).after(new DowningLease("another", "n2:7001", 0));

    @Test
    void isFreeForItsOwnerAndForOthersOnceItsTimeIsOver() {
        assertThat(HOLDS.isFreeFor("n1:7001", HELD.lease(), 999)).isTrue();
        assertThat(HOLDS.isFreeFor("n2:7001", HELD.lease(), 999)).isFalse();
        assertThat(HOLDS.isFreeFor("n2:7001", HELD.lease(), 1_000)).isTrue();
        assertThat(HOLDS.isFreeFor("n1:7001", "another", 1)).as("given back").isTrue();
        assertThat(HOLDS.isFreeFor("n1:7001", "never held", 1)).isTrue();
    }

    @Test
    void isPersistedAsItAlwaysWas() {
        Golden.verify(
                Path.of("src/test/resources/io/craton/hsm/actors/downing/holds-v1.hex"),
                hex(DowningLeasesCodec.encodeHold(HELD)) + hex(DowningLeasesCodec.encode(HOLDS)));
        assertThat(DowningLeasesCodec.decodeHold(DowningLeasesCodec.encodeHold(HELD)))
                .isEqualTo(HELD);
        assertThat(DowningLeasesCodec.decode(DowningLeasesCodec.encode(HOLDS))).isEqualTo(HOLDS);
    }

    @Test
    void refusesWhatItDidNotWrite() {
        byte[] good = DowningLeasesCodec.encode(HOLDS);
        byte[] later = good.clone();
        later[0]++;
        byte[] tooMany = good.clone();
        tooMany[1] = 65;
        for (byte[] bad : new byte[][] {
            new byte[0], later, tooMany, Arrays.copyOf(good, good.length - 1), Arrays.copyOf(good, good.length + 1)
        }) {
            assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> DowningLeasesCodec.decode(bad));
        }
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes) + "\n";
    }
}
