package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.core.codec.CorruptRecordException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LeavingTest {
    private static final Leaving TWO =
            Leaving.NONE.after(new LeavingEvent.Leaves("n2", true)).after(new LeavingEvent.Leaves("n1", false));

    @Test
    void aNodeIsMarkedAsLeavingUntilItIsRemoved() {
        assertThat(TWO.nodes()).isEqualTo(new TreeMap<>(Map.of("n1", false, "n2", true)));
        assertThat(TWO.after(new LeavingEvent.Gone("n2")).nodes()).containsOnlyKeys("n1");
        assertThat(TWO.after(new LeavingEvent.Gone("n9"))).isEqualTo(TWO);
    }

    @Test
    void onceForcedStaysForced() {
        assertThat(TWO.after(new LeavingEvent.Leaves("n2", false))).isEqualTo(TWO);
        assertThat(TWO.after(new LeavingEvent.Leaves("n1", true)).nodes()).containsEntry("n1", true);
    }

    @Test
    void isReadAsItWasWritten() {
        assertThat(LeavingCodec.decode(LeavingCodec.encode(TWO))).isEqualTo(TWO);
        assertThat(LeavingCodec.decode(LeavingCodec.encode(Leaving.NONE))).isEqualTo(Leaving.NONE);
        for (LeavingEvent event : new LeavingEvent[] {
            new LeavingEvent.Leaves("n1", true), new LeavingEvent.Leaves("n1", false), new LeavingEvent.Gone("n1")
        }) {
            assertThat(LeavingCodec.decodeEvent(LeavingCodec.encodeEvent(event)))
                    .isEqualTo(event);
        }
    }

    @Test
    void whatWasCutOffLengthenedOrIsOfAnotherVersionIsRefused() {
        byte[] whole = LeavingCodec.encode(TWO);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatExceptionOfType(CorruptRecordException.class)
                    .as("%d bytes", length)
                    .isThrownBy(() -> LeavingCodec.decode(cut));
        }
        assertThatExceptionOfType(CorruptRecordException.class)
                .isThrownBy(() -> LeavingCodec.decode(Arrays.copyOf(whole, whole.length + 1)));
        byte[] later = whole.clone();
        later[0] = 2;
        assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> LeavingCodec.decode(later));
        byte[] kind = LeavingCodec.encodeEvent(new LeavingEvent.Gone("n1"));
        kind[1] = 9;
        assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> LeavingCodec.decodeEvent(kind));
    }
}
