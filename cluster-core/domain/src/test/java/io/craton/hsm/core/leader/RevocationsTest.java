package io.craton.hsm.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.Revocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The token is at stamp 1, and node "far" has just got a lease. */
class RevocationsTest {
    private static final long MILLI = 1_000_000;

    private final List<Runnable> timers = new ArrayList<>();
    private final List<Revocation> sent = new ArrayList<>();
    private final Node node = new Node();
    private final Revocations revocations = new Revocations(1, -10_000 * MILLI, node, node);
    private long nowNanos;

    @BeforeEach
    void grant() {
        revocations.granted("far", 1, 1);
    }

    @Test
    void keepsGrantingToANodeThatConfirmsSoon() {
        revoke(2);
        pass(400);
        assertThat(revocations.mayGrant("far", 1)).isTrue();
        revocations.confirmed("far", 2, 0);
        assertThat(revocations.mayGrant("far", 2)).isTrue();
    }

    @Test
    void waitsOnlyOnceForANodeThatSendsButDoesNotReceive() {
        int delayed = 0;
        for (long stamp = 2; stamp < 100; stamp++) {
            revoke(stamp);
            delayed += isWaiting() ? 1 : 0;
            if (revocations.mayGrant("far", 1)) {
                revocations.granted("far", 1, stamp);
            }
            pass(300);
        }
        assertThat(delayed).as("the revocations of the first 2.1 s").isEqualTo(7);
    }

    @Test
    void tellsALateNodeWhatItHasMissed() {
        revoke(2);
        pass(10_000);
        sent.clear();

        assertThat(revocations.mayGrant("far", 1)).isFalse();
        assertThat(sent).containsExactly(Revocation.everything(2));
        assertThat(revocations.mayGrant("far", 2)).isTrue();
    }

    @Test
    void letsANodeWaitForAsLongAsItMadeTheTokenWait() {
        revoke(2);
        pass(1_000);
        revocations.confirmed("far", 2, 0);

        pass(900);
        assertThat(revocations.mayGrant("far", 2)).isFalse();
        assertThat(revocations.mayGrant("near", 1)).isTrue();
        pass(100);
        assertThat(revocations.mayGrant("far", 2)).isTrue();
    }

    @Test
    void doesNotHoldPromptConfirmationsAgainstANodeThatWasLateOnce() {
        revoke(2);
        pass(600);
        revocations.confirmed("far", 2, 0);

        for (long stamp = 3; stamp <= 6; stamp++) {
            revoke(stamp);
            pass(150);
            revocations.confirmed("far", stamp, 0);
        }

        assertThat(revocations.mayGrant("far", 6)).isTrue();
    }

    @Test
    void givesANodeWhatItHasMissedOnlyWhileItKnowsAllOfThat() {
        revoke(2);
        revoke(3);
        revoke(4);
        assertThat(revocations.missedAt(2)).extracting(Revocation::toStamp).containsExactly(3L, 4L);
        assertThat(revocations.missedAt(4)).isEmpty();
        assertThat(revocations.missedAt(0)).isEmpty();

        revocations.announce(new Revocation(4, 5, List.of(), List.of(), List.of(), Collections.nCopies(8_188, 7L)));
        assertThat(revocations.missedAt(3)).extracting(Revocation::toStamp).containsExactly(4L, 5L);
        assertThat(revocations.missedAt(2)).isEmpty();
    }

    private void revoke(long stamp) {
        revocations.announce(new Revocation(stamp - 1, stamp, List.of(), List.of(), List.of(), List.of()));
    }

    private boolean isWaiting() {
        return revocations.defers(_ -> true, () -> () -> {});
    }

    private void pass(long millis) {
        for (long end = nowNanos + millis * MILLI; nowNanos < end; ) {
            nowNanos += 50 * MILLI;
            List<Runnable> due = List.copyOf(timers);
            timers.clear();
            due.forEach(Runnable::run);
        }
    }

    private final class Node implements Revocations.Holders, Timers {
        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            timers.add(task);
        }

        @Override
        public List<String> nodes() {
            return List.of("near", "far");
        }

        @Override
        public boolean isEligible(String node) {
            return true;
        }

        @Override
        public boolean coversEarlierHolders(Set<String> heard) {
            return false;
        }

        @Override
        public OptionalLong predecessorsStoppedNanos() {
            return OptionalLong.empty();
        }

        @Override
        public void revoke(String to, Revocation taken) {
            sent.add(taken);
        }

        @Override
        public void settled(String to, long stamp) {}
    }
}
