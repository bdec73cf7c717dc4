package io.craton.hsm.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The leader on a node whose clock, journal and leadership the test controls. */
class TokenLeaderTest {
    private static final long MILLI = 1_000_000;
    private static final TokenState STATE = TokenState.blank(new SlotId(0));
    private static final Decision<TokenEvent> WRITES =
            Decision.accepted(new TokenEvent.Resealed(List.of(), Optional.empty(), Optional.empty()), Result.NOTHING);

    private final Deque<Runnable> mailbox = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final List<Integer> writes = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private final Node node = new Node();
    private final Revocations revocations = new Revocations(1, 0, node, node);
    private final TokenLeader leader = new TokenLeader(node, revocations, new RequestQueue.Limits(1_024, 1_000));
    private long nowNanos;
    private boolean leads = true;

    private boolean change(String sender, long bytes) {
        return leader.offer(
                new RequestQueue.Request(sender, bytes, false),
                _ -> leader.change(_ -> WRITES, (_, _) -> done.add(sender)));
    }

    private long changes(String sender, int count) {
        return IntStream.range(0, count).filter(_ -> change(sender, 0)).count();
    }

    private void read(String sender, long takesNanos) {
        assertThat(leader.offer(
                        new RequestQueue.Request(sender, 0, true),
                        _ -> leader.whileLeading(_ -> {
                            nowNanos += takesNanos;
                            done.add(sender);
                        })))
                .isTrue();
    }

    private void run() {
        while (!mailbox.isEmpty()) {
            mailbox.remove().run();
        }
    }

    private void commit() {
        leader.written(STATE);
        run();
    }

    @Test
    void givesEachSenderHalfOfWhatIsFree() {
        assertThat(changes("a", 20_000)).isEqualTo(512);
        assertThat(changes("b", 20_000)).isEqualTo(256);
        assertThat(changes("c", 1)).isOne();
    }

    @Test
    void boundsTheBytesOfASenderAndAdmitsOneRequestOfAnySize() {
        assertThat(change("a", 499)).isTrue();
        assertThat(change("a", 1)).isTrue();
        assertThat(change("a", 1)).isFalse();

        assertThat(change("b", 5_000)).isTrue();
        assertThat(change("c", 1)).isFalse();
    }

    @Test
    void countsAChangeUntilItIsCommittedAndWritesInBatches() {
        leader.recovered(STATE);
        assertThat(changes("a", 512)).isEqualTo(512);
        run();
        assertThat(change("a", 0)).isFalse();
        assertThat(done).isEmpty();

        commit();
        assertThat(changes("a", 512)).isEqualTo(TokenLeader.MAX_BATCH);
        commit();
        commit();

        assertThat(writes).containsExactly(TokenLeader.MAX_BATCH, TokenLeader.MAX_BATCH, TokenLeader.MAX_BATCH);
        assertThat(leader.isIdle()).isTrue();
    }

    @Test
    void describesWhatEachChangeOfAWriteLeavesAndAnswersAfterTheCommit() {
        List<ObjectHandle> changed = List.of(ObjectHandle.ofToken(1));
        leader.recovered(STATE);
        List.of(new TokenEvent.HoldChanged(changed, KeyHold.OPERATOR, false), new TokenEvent.PartsDestroyed(changed))
                .forEach(event -> leader.changeAndDescribe(
                        _ -> Decision.accepted(event, Result.NOTHING),
                        (left, _) -> () -> done.add("stamp +" + (left.stamp() - STATE.stamp()))));

        run();
        assertThat(writes).containsExactly(2);
        assertThat(done).isEmpty();

        commit();
        assertThat(done).containsExactly("stamp +1", "stamp +2");
    }

    @Test
    void keepsItsOwnStepsWhileTheQueueIsFullAndRunsNoneDuringAWrite() {
        leader.recovered(STATE);
        change("first", 0);
        run();
        assertThat(IntStream.range(0, 2_000)
                        .filter(i -> change("other " + i, 0))
                        .count())
                .isEqualTo(1_023);

        IntStream.range(0, 5_000).forEach(_ -> leader.execute(_ -> done.add("own")));
        run();
        assertThat(done).isEmpty();
        IntStream.range(0, 5).forEach(_ -> commit());

        assertThat(done).hasSize(1_024 + 5_000);
        assertThat(leader.isIdle()).isTrue();
    }

    @Test
    void letsTheReadsOfSendersTakeTurns() {
        leader.recovered(STATE);
        IntStream.range(0, 100).forEach(_ -> read("slow", 10 * MILLI));
        read("other", 0);

        run();

        assertThat(done.indexOf("other")).isLessThanOrEqualTo(1);
    }

    @Test
    void beginsAWriteBeforeWaitingReadsAndAnswersThemDuringIt() {
        leader.recovered(STATE);
        IntStream.range(0, 100).forEach(_ -> read("reader", MILLI));
        change("writer", 0);

        mailbox.remove().run();
        assertThat(writes).hasSize(1);
        run();
        assertThat(done).hasSize(100).containsOnly("reader");

        commit();
        assertThat(done).endsWith("writer");
    }

    @Test
    void letsOtherStepsDelayAWriteOnlyBriefly() {
        leader.recovered(STATE);
        leader.change(_ -> WRITES, (_, _) -> {});
        IntStream.range(0, 100)
                .forEach(_ -> leader.execute(_ -> {
                    nowNanos += MILLI;
                    done.add("own");
                }));

        run();

        assertThat(writes).hasSize(1);
        assertThat(done).hasSize((int) (TokenLeader.MAX_DELAY_NANOS / MILLI));
    }

    @Test
    void returnsToItsMailboxBetweenSlowSteps() {
        leader.recovered(STATE);
        IntStream.range(0, 100)
                .forEach(_ -> leader.execute(_ -> {
                    nowNanos += MILLI;
                    done.add("own");
                }));

        mailbox.remove().run();
        assertThat(done).hasSize(1);

        run();
        assertThat(done).hasSize(100);
    }

    @Test
    void dropsAReadButRepeatsTheCheckOfAChangeIfLeadershipIsNotConfirmed() {
        leader.recovered(STATE);
        leads = false;
        read("reader", 0);
        leader.change(_ -> Decision.unchanged(), (_, _) -> done.add("unchanged"));
        run();
        assertThat(done).isEmpty();

        leads = true;
        timers.remove().run();
        run();

        assertThat(done).containsExactly("unchanged");
        assertThat(leader.isIdle()).isTrue();
    }

    @Test
    void answersAReadThatWaitedForARevocationWithoutASecondCheck() {
        leader.recovered(STATE);
        revocations.granted("far", 1, 1);
        revocations.announce(Revocation.everything(2));
        leader.execute(_ -> leader.read(Revocation::isLoss, _ -> done.add("reader")));
        run();
        assertThat(done).isEmpty();

        leads = false;
        revocations.confirmed("far", 2, 0);
        run();

        assertThat(done).containsExactly("reader");
    }

    private final class Node implements TokenLeader.Host, Revocations.Holders {
        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            timers.add(task);
        }

        @Override
        public void wake() {
            mailbox.add(leader::work);
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> then) {
            mailbox.add(() -> then.accept(leads));
        }

        @Override
        public Decision<TokenEvent> complete(TokenState state, Decision<TokenEvent> decision) {
            return decision;
        }

        @Override
        public Optional<Decision<TokenEvent>> admit(
                Decision<TokenEvent> decision, List<AppliedEvent> applied, Consumer<Optional<Fault>> again) {
            return Optional.of(decision);
        }

        @Override
        public void write(List<AppliedEvent> events) {
            writes.add(events.size());
        }

        @Override
        public List<String> nodes() {
            return List.of();
        }

        @Override
        public OptionalLong predecessorsStoppedNanos() {
            return OptionalLong.empty();
        }

        @Override
        public boolean isEligible(String node) {
            return true;
        }

        @Override
        public boolean coversEarlierHolders(Set<String> heard) {
            return true;
        }

        @Override
        public void revoke(String to, Revocation taken) {}

        @Override
        public void settled(String to, long stamp) {}
    }
}
