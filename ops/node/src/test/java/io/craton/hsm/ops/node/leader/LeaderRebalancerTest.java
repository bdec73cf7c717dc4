package io.craton.hsm.ops.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderRebalancerTest {
    private static final GroupId G1 = new GroupId(1);
    private static final GroupId G2 = new GroupId(2);
    private static final long STEADY = LeaderRebalancer.STEADY.toNanos();
    private static final long MIN_INTERVAL = LeaderRebalancer.MIN_INTERVAL.toNanos();

    /** A clock that is about to overflow. */
    private final long start = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(5);

    private final LeaderRebalancer rebalancer = new LeaderRebalancer();

    @Test
    void returnsLeadershipOnceThePreferredNodeStayedHealthy() {
        assertThat(next(Set.of(G1), start)).isEmpty();
        assertThat(next(Set.of(G1), start + STEADY - 1)).isEmpty();
        assertThat(next(Set.of(G1), start + STEADY)).contains(G1);
    }

    @Test
    void waitsWithATransferUntilThePreferredNodeAnswers() {
        next(Set.of(G1), start);

        assertThat(rebalancer.next(Set.of(G1), _ -> false, start + STEADY)).isEmpty();
        assertThat(next(Set.of(G1), start + STEADY + 1)).contains(G1);
    }

    @Test
    void countsAgainWhenThePreferredNodeWasNotFitOnce() {
        next(Set.of(G1), start);
        next(Set.of(), start + STEADY - 1);

        assertThat(next(Set.of(G1), start + STEADY)).isEmpty();
        assertThat(next(Set.of(G1), start + 2 * STEADY)).contains(G1);
    }

    @Test
    void returnsLeadershipOneGroupAtATime() {
        next(Set.of(G2, G1), start);

        assertThat(next(Set.of(G2, G1), start + STEADY)).contains(G1);
        assertThat(next(Set.of(G2, G1), start + STEADY)).isEmpty();
        rebalancer.ended(true, start + STEADY);
        assertThat(next(Set.of(G2), start + STEADY)).contains(G2);
    }

    @Test
    void movesAGroupAtMostOnceAMinuteHoweverOftenItComesBack() {
        long first = due(G1, start);
        rebalancer.ended(true, first);

        assertThat(nextWithin(first, first + MIN_INTERVAL - 1)).isEmpty();
        assertThat(next(Set.of(G1), first + MIN_INTERVAL)).contains(G1);
    }

    @Test
    void waitsTwiceAsLongAfterEachFailureUpToALimit() {
        long at = due(G1, start);
        for (long factor : List.of(2L, 4L, 8L, 16L, 16L)) {
            rebalancer.ended(false, at);
            assertThat(nextWithin(at, at + factor * MIN_INTERVAL - 1)).isEmpty();
            at = at + factor * MIN_INTERVAL;
            assertThat(next(Set.of(G1), at)).contains(G1);
        }
        rebalancer.ended(true, at);
        assertThat(nextWithin(at, at + MIN_INTERVAL - 1)).isEmpty();
        assertThat(next(Set.of(G1), at + MIN_INTERVAL)).contains(G1);
    }

    @Test
    void prefersEachNodeForItsShareOfTheGroups() {
        List<String> nodes = List.of("n3", "n1", "n2");

        assertThat(List.of(0, 1, 2, 3))
                .extracting(index -> PreferredLeaders.of(new GroupId(index), nodes))
                .containsExactly(Optional.of("n1"), Optional.of("n2"), Optional.of("n3"), Optional.of("n1"));
        assertThat(PreferredLeaders.of(G1, List.of())).isEmpty();
    }

    private long due(GroupId group, long from) {
        next(Set.of(group), from);
        assertThat(next(Set.of(group), from + STEADY)).contains(group);
        return from + STEADY;
    }

    /** The transfer requested just after {@code from}, or else at {@code to}. */
    private Optional<GroupId> nextWithin(long from, long to) {
        Optional<GroupId> early = next(Set.of(G1), from + 1);
        return early.isPresent() ? early : next(Set.of(G1), to);
    }

    private Optional<GroupId> next(Set<GroupId> wanted, long nowNanos) {
        return rebalancer.next(wanted, _ -> true, nowNanos);
    }
}
