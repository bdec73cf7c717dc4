package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    private final List<Observation> seen = new ArrayList<>();

    @Test
    void acceptsCallsOneAfterTheOther() {
        ok(1, 2, Act.FIND, 0);
        ok(3, 4, Act.CREATE, 7);
        ok(5, 6, Act.GET, 7);
        ok(7, 8, Act.SET, 8);
        ok(9, 10, Act.GET, 8);
        ok(11, 12, Act.SIGN, 0);
        ok(13, 14, Act.DESTROY, 0);
        absent(15, 16, Act.SIGN);
        ok(17, 18, Act.FIND, 0);
        assertThat(holds()).isTrue();
    }

    @Test
    void rejectsASecondSignatureOfALeafOnlyIfItDiffers() {
        ok(1, 2, Act.LEAF, 7);
        ok(3, 4, Act.LEAF, 7);
        assertThat(holds()).isTrue();
        ok(1, 6, Act.LEAF, 8);
        assertThat(holds()).isFalse();
    }

    @Test
    void rejectsAStaleRead() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.SET, 8);
        ok(5, 6, Act.GET, 7);
        assertThat(holds()).isFalse();
    }

    @Test
    void rejectsAReadThatGoesBack() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 20, Act.SET, 8);
        ok(5, 6, Act.GET, 8);
        ok(7, 8, Act.GET, 7);
        assertThat(holds()).isFalse();
    }

    @Test
    void rejectsASignatureAfterTheDestructionWasAnswered() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.DESTROY, 0);
        ok(5, 6, Act.SIGN, 0);
        assertThat(holds()).isFalse();
    }

    @Test
    void acceptsASignatureWhileTheKeyIsDestroyed() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 10, Act.DESTROY, 0);
        ok(4, 6, Act.SIGN, 0);
        absent(7, 8, Act.SIGN);
        assertThat(holds()).isTrue();
    }

    @Test
    void rejectsALostOrADoubledKey() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.FIND, 0);
        assertThat(holds()).isFalse();
        seen.clear();
        ok(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.FIND, 2);
        assertThat(holds()).isFalse();
    }

    @Test
    void allowsUnknownOutcomesToHappenLateOrNever() {
        unknown(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.FIND, 0);
        ok(5, 6, Act.FIND, 1);
        ok(7, 8, Act.GET, 7);
        unknown(9, 10, Act.DESTROY, 0);
        ok(11, 12, Act.SIGN, 0);
        assertThat(holds()).isTrue();
        ok(13, 14, Act.FIND, 0);
        assertThat(holds()).isTrue();
        ok(15, 16, Act.FIND, 1);
        assertThat(holds()).as("what was destroyed comes back").isFalse();
    }

    @Test
    void doesNotHoldWhenAnUnknownWriteIsSeenBeforeItBegan() {
        ok(1, 2, Act.CREATE, 7);
        ok(3, 4, Act.GET, 8);
        unknown(5, 6, Act.SET, 8);
        assertThat(holds()).isFalse();
    }

    @Test
    void acceptsACounterThatContinuesWhateverWasAnswered() {
        ok(1, 5, Act.NUMBER, 2);
        ok(2, 4, Act.NUMBER, 1);
        unknown(6, 7, Act.NUMBER, 0);
        ok(8, 9, Act.NUMBER, 3);
        ok(10, 11, Act.NUMBER, 5);
        assertThat(holds()).isTrue();
    }

    @Test
    void rejectsANumberGivenTwiceLeftOutOrOutOfOrder() {
        ok(1, 2, Act.NUMBER, 1);
        ok(3, 4, Act.NUMBER, 1);
        assertThat(holds()).as("twice").isFalse();
        seen.clear();
        ok(1, 2, Act.NUMBER, 1);
        ok(3, 4, Act.NUMBER, 3);
        assertThat(holds()).as("left out").isFalse();
        seen.clear();
        ok(1, 2, Act.NUMBER, 2);
        ok(3, 4, Act.NUMBER, 1);
        assertThat(holds()).as("out of order").isFalse();
    }

    /** The calls are equivalent for the counter, so it does not matter which of them took effect. */
    @Test
    void decidesSoonIfManyCallsHadNoAnswer() {
        for (int i = 0; i < 200; i++) {
            unknown(i, i + 1, Act.NUMBER, 0);
        }
        ok(300, 301, Act.NUMBER, 150);
        assertThat(holds()).isTrue();
        ok(302, 303, Act.NUMBER, 202);
        assertThat(holds()).isTrue();
        ok(304, 305, Act.NUMBER, 204);
        assertThat(holds()).isFalse();
    }

    @Test
    void acceptsALoginAndTheTriesBeforeIt() {
        tryPin(TokenLimits.MAX_PIN_TRIES_OF_OWNER - 1);
        ok(20, 21, Act.STANDING, 2);
        ok(22, 23, Act.STATE, 0);
        ok(24, 25, Act.LOGIN, 0);
        ok(26, 27, Act.STATE, 1);
        ok(28, 29, Act.STANDING, 0);
        ok(30, 31, Act.LOGOUT, 0);
        ok(32, 33, Act.STATE, 0);
        assertThat(holds()).isTrue();
    }

    @Test
    void rejectsALoginThatIsLostOrOutlivesItsEnd() {
        ok(1, 2, Act.LOGIN, 0);
        ok(3, 4, Act.STATE, 0);
        assertThat(holds()).as("lost").isFalse();
        seen.clear();
        ok(1, 2, Act.LOGIN, 0);
        ok(3, 4, Act.LOGOUT, 0);
        ok(5, 6, Act.STATE, 1);
        assertThat(holds()).as("outlives its end").isFalse();
        seen.clear();
        ok(1, 2, Act.LOGIN, 0);
        ok(3, 4, Act.STATE, 2);
        assertThat(holds()).as("its session is gone").isFalse();
    }

    @Test
    void rejectsPinTriesThatRunBackOrContinueBeyondTheLimit() {
        ok(1, 2, Act.TRY, 0);
        ok(3, 4, Act.STANDING, 0);
        assertThat(holds()).as("run back").isFalse();
        seen.clear();
        tryPin(TokenLimits.MAX_PIN_TRIES_OF_OWNER + 1);
        assertThat(holds()).as("one too many").isFalse();
        seen.removeLast();
        ok(30, 31, Act.STANDING, 3);
        assertThat(holds()).as("all, then locked").isTrue();
        ok(32, 33, Act.LOGIN, 0);
        assertThat(holds()).as("a right PIN where it is locked").isFalse();
    }

    private void tryPin(int times) {
        for (int i = 0; i < times; i++) {
            ok(2 * i + 1, 2 * i + 2, Act.TRY, 0);
        }
    }

    /**
     * Histories in which each call takes effect within its interval are linearizable; with one changed result they are
     * not.
     */
    @Test
    void distinguishesRightHistoriesFromWrongOnes() {
        for (int seed = 0; seed < 200; seed++) {
            List<Observation> right = carriedOut(new Random(seed));
            assertThat(Linearizability.holds(right)).as("seed %d", seed).isTrue();
            List<Observation> wrong = new ArrayList<>(right);
            int last = wrong.size() - 1;
            Observation read = wrong.get(last);
            wrong.set(
                    last,
                    new Observation(read.start(), read.end(), read.act(), "k", read.value() + 1_000_000, Result.OK));
            assertThat(Linearizability.holds(wrong)).as("seed %d", seed).isFalse();
        }
    }

    private static List<Observation> carriedOut(Random random) {
        List<Observation> history = new ArrayList<>();
        history.add(new Observation(0, 5, Act.CREATE, "k", 1, Result.OK));
        long value = 1;
        for (long at = 10; at < 400; at += 3) {
            long start = Math.max(6, at - random.nextInt(9));
            long end = at + random.nextInt(9);
            boolean lost = random.nextInt(80) == 0;
            if (random.nextBoolean()) {
                value = at;
                history.add(new Observation(start, end, Act.SET, "k", value, lost ? Result.UNKNOWN : Result.OK));
            } else {
                history.add(new Observation(start, end, Act.GET, "k", value, lost ? Result.UNKNOWN : Result.OK));
            }
        }
        Collections.shuffle(history, random);
        history.add(new Observation(2_000, 2_001, Act.GET, "k", value, Result.OK));
        return history;
    }

    private boolean holds() {
        return Linearizability.holds(seen);
    }

    private void ok(long start, long end, Act act, long value) {
        seen.add(new Observation(start, end, act, "k", value, Result.OK));
    }

    private void absent(long start, long end, Act act) {
        seen.add(new Observation(start, end, act, "k", 0, Result.ABSENT));
    }

    private void unknown(long start, long end, Act act, long value) {
        seen.add(new Observation(start, end, act, "k", value, Result.UNKNOWN));
    }
}
