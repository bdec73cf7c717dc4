package io.craton.hsm.core.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.ClusterKeysCodec;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.keyring.ClusterKeyEvent.Activated;
import io.craton.hsm.core.keyring.ClusterKeyEvent.Begun;
import io.craton.hsm.core.keyring.ClusterKeyEvent.Finished;
import io.craton.hsm.core.keyring.ClusterKeyEvent.Stored;
import io.craton.hsm.core.keyring.ClusterKeyEvent.Used;
import io.craton.hsm.core.keyring.ClusterKeys.Decision;
import io.craton.hsm.core.keyring.ClusterKeys.Refusal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a new cluster key may be created and activated. */
class ClusterKeysTest {
    private static final Octets ONE = Octets.ofHex("0101010101010101");
    private static final Octets TWO = Octets.ofHex("0202020202020202");
    private static final Octets SEALED = Octets.ofHex("aabbcc");
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final ClusterKeys BEGUN = ClusterKeys.FOUNDING.after(new Begun(ONE, SEALED));
    private static final ClusterKeys STORED = storedByAll(BEGUN, ONE);
    private static final ClusterKeys ACTIVE = STORED.after(new Activated(ONE));

    private static final ClusterKeys USED =
            ACTIVE.after(new Used(ONE, "n1")).after(new Used(ONE, "n2")).after(new Used(ONE, "n3"));
    private static final ClusterKeys FINISHED = USED.after(new Finished(ONE));

    private static ClusterKeys storedByAll(ClusterKeys keys, Octets id) {
        ClusterKeys after = keys;
        for (String node : NODES) {
            after = after.after(new Stored(id, node));
        }
        return after;
    }

    @Test
    void createsOneKeyAtATime() {
        assertThat(ClusterKeys.FOUNDING.begin(ONE, SEALED)).isEqualTo(new Decision.Accepted(new Begun(ONE, SEALED)));
        for (ClusterKeys keys : List.of(BEGUN, STORED)) {
            assertThat(keys.begin(TWO, SEALED)).isEqualTo(new Decision.Refused(Refusal.CHANGE_UNDER_WAY));
        }
        assertThat(ACTIVE.begin(TWO, SEALED)).isEqualTo(new Decision.Accepted(new Begun(TWO, SEALED)));
    }

    @Test
    void doesNotAddAKeyTwice() {
        for (ClusterKeys keys : List.of(ACTIVE, FINISHED)) {
            assertThat(keys.begin(ONE, SEALED)).isEqualTo(new Decision.Refused(Refusal.NO_NEW_KEY));
        }
    }

    @Test
    void aNodeReportsOnceThatItHasAKey() {
        assertThat(BEGUN.stored(ONE, "n1")).isEqualTo(new Decision.Accepted(new Stored(ONE, "n1")));
        assertThat(BEGUN.after(new Stored(ONE, "n1")).stored(ONE, "n1")).isEqualTo(new Decision.Nothing());
        assertThat(BEGUN.stored(TWO, "n1")).isEqualTo(new Decision.Nothing());
    }

    @Test
    void sealsUnderItOnlyWhenEveryNodeHasIt() {
        assertThat(ClusterKeys.FOUNDING.activate(NODES)).isEqualTo(new Decision.Refused(Refusal.NOTHING_BEGUN));
        assertThat(BEGUN.after(new Stored(ONE, "n2")).activate(NODES))
                .isEqualTo(new Decision.Lacking(List.of("n1", "n3")));
        assertThat(STORED.activate(NODES)).isEqualTo(new Decision.Accepted(new Activated(ONE)));
        assertThat(ACTIVE.activate(NODES)).isEqualTo(new Decision.Refused(Refusal.NOTHING_BEGUN));
    }

    @Test
    void aNodeReportsOnceThatItUsesTheActiveKeyOnly() {
        assertThat(STORED.used(ONE, "n1")).isEqualTo(new Decision.Nothing());
        assertThat(ACTIVE.used(ONE, "n1")).isEqualTo(new Decision.Accepted(new Used(ONE, "n1")));
        assertThat(ACTIVE.after(new Used(ONE, "n1")).used(ONE, "n1")).isEqualTo(new Decision.Nothing());
        assertThat(ACTIVE.after(new Used(ONE, "n1")).isSuperseded(NODES)).isFalse();
        assertThat(USED.isSuperseded(NODES)).isTrue();
        assertThat(USED.isSuperseded(List.of("n1", "n4"))).isFalse();
    }

    @Test
    void dropsFormerKeysOnlyWhenEveryNodeUsesTheActiveOneOnly() {
        assertThat(ACTIVE.after(new Used(ONE, "n2")).finish(NODES, List.of()))
                .isEqualTo(new Decision.Lacking(List.of("n1", "n3")));
        assertThat(USED.after(new Begun(TWO, SEALED)).finish(NODES, List.of()))
                .isEqualTo(new Decision.Refused(Refusal.CHANGE_UNDER_WAY));
        assertThat(USED.finish(NODES, List.of("n2 has it"))).isEqualTo(new Decision.Remaining(List.of("n2 has it")));
        assertThat(USED.finish(NODES, List.of())).isEqualTo(new Decision.Accepted(new Finished(ONE)));
        assertThat(FINISHED.finish(NODES, List.of())).isEqualTo(new Decision.Nothing());
        assertThat(ClusterKeys.FOUNDING.finish(NODES, List.of())).isEqualTo(new Decision.Nothing());
    }

    @Test
    void startsTheNextReplacementWithTheKeyThatTheLastOneLeft() {
        assertThat(FINISHED.kept()).contains(ONE);
        assertThat(FINISHED.active()).isEmpty();
        assertThat(FINISHED.isSuperseded(NODES)).isFalse();
        assertThat(FINISHED.after(new Begun(TWO, SEALED)).kept()).contains(ONE);
    }

    @Test
    void distinguishesTheActiveKeyFromTheComingOne() {
        assertThat(ClusterKeys.FOUNDING.active()).isEmpty();
        assertThat(STORED.active()).isEmpty();
        assertThat(STORED.coming()).isEqualTo(Optional.of(STORED.added().getLast()));
        assertThat(ACTIVE.coming()).isEmpty();
        ClusterKeys next = ACTIVE.after(new Begun(TWO, SEALED));
        assertThat(next.active().orElseThrow().id()).isEqualTo(ONE);
        assertThat(next.coming().orElseThrow().id()).isEqualTo(TWO);
    }

    @Test
    void holdsNoMoreKeysThanARing() {
        ClusterKeys full = ClusterKeys.FOUNDING;
        for (int i = 1; i <= ClusterKeys.MAX_ADDED; i++) {
            Octets id = Octets.ofHex(("0" + i).repeat(8));
            assertThat(full.begin(id, SEALED)).isInstanceOf(Decision.Accepted.class);
            full = storedByAll(full.after(new Begun(id, SEALED)), id).after(new Activated(id));
        }
        assertThat(full.begin(Octets.ofHex("ff".repeat(8)), SEALED)).isEqualTo(new Decision.Refused(Refusal.RING_FULL));
    }

    @Test
    void isReadAsItWasWritten() {
        for (ClusterKeys keys : List.of(ClusterKeys.FOUNDING, BEGUN, STORED, ACTIVE, USED, FINISHED)) {
            assertThat(ClusterKeysCodec.decode(ClusterKeysCodec.encode(keys))).isEqualTo(keys);
        }
        for (ClusterKeyEvent event : List.of(
                new Begun(ONE, SEALED),
                new Stored(ONE, "n1"),
                new Activated(ONE),
                new Used(ONE, "n1"),
                new Finished(ONE))) {
            assertThat(ClusterKeysCodec.decodeEvent(ClusterKeysCodec.encodeEvent(event)))
                    .isEqualTo(event);
        }
    }

    @Test
    void refusesRecordsThatAreUnknown() {
        byte[] state = ClusterKeysCodec.encode(STORED);
        byte[] event = ClusterKeysCodec.encodeEvent(new Begun(ONE, SEALED));
        for (byte[] cut : List.of(new byte[0], Arrays.copyOf(state, state.length - 1), new byte[20_000])) {
            assertThatThrownBy(() -> ClusterKeysCodec.decode(cut)).isInstanceOf(CorruptRecordException.class);
        }
        assertThatThrownBy(() -> ClusterKeysCodec.decodeEvent(Arrays.copyOf(event, 2)))
                .isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> ClusterKeysCodec.encodeEvent(new Stored(Octets.ofHex("01"), "n1")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
