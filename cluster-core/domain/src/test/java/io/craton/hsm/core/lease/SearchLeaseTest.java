package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What search leases cost, and their limits. {@code ClusterSimulationTest} shows that they are safe. */
class SearchLeaseTest {
    private static final long TERM = 3;
    private static final long GRANTED = LeaseDurations.SEARCH_GRANTED.toNanos();
    private static final long NOW = 10 * GRANTED;
    private static final String NODE = "n2";
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final List<ObjectHandle> FOUND = List.of(ObjectHandle.ofToken(1));
    private static final long TOPIC = 100;
    private static final long OTHER_TOPIC = 101;

    private final List<Invalidation> sent = new ArrayList<>();
    private final SearchLedger ledger = new SearchLedger(TERM, 0, false, (_, it) -> sent.add(it));
    private final SearchCache cache = new SearchCache(0, _ -> true);
    private int resumed;

    private static SearchCache.Search search(long topic) {
        return new SearchCache.Search(
                APPLICATION,
                Octets.wrap(ByteBuffer.allocate(Long.BYTES).putLong(topic).array()));
    }

    private void ask(long topic, long now) {
        assertThat(cache.answered(search(topic), FOUND, ledger.grant(NODE, true, List.of(topic), now), now))
                .isTrue();
    }

    private boolean isCached(long topic, long now) {
        return cache.result(search(topic), now).isPresent();
    }

    private boolean admits(long topic, long now) {
        boolean admitted = ledger.admits(() -> Set.of(topic), () -> resumed++, now);
        ledger.written();
        return admitted;
    }

    private void deliver(long now) {
        Invalidation it = sent.removeFirst();
        cache.invalidate(it, now);
        ledger.confirmed(NODE, it.term(), it.toVersion());
        ledger.release(now);
    }

    @Test
    void doesNotExamineAChangeWhileNoNodeCachesASearch() {
        ask(TOPIC, NOW);
        ledger.grant("n3", true, List.of(), NOW + GRANTED);

        boolean admitted = ledger.admits(
                () -> {
                    throw new AssertionError("the change was examined");
                },
                () -> resumed++,
                NOW + GRANTED);

        assertThat(admitted).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void holdsOnlyTheChangesThatAffectACachedSearch() {
        ask(TOPIC, NOW);
        ask(OTHER_TOPIC, NOW);

        assertThat(admits(TOPIC, NOW)).isFalse();
        assertThat(admits(TOPIC, NOW)).isFalse();
        assertThat(admits(OTHER_TOPIC + 1, NOW)).isTrue();
        assertThat(sent).hasSize(1);
        deliver(NOW);

        assertThat(resumed).isEqualTo(2);
        assertThat(admits(TOPIC, NOW)).isTrue();
        assertThat(isCached(TOPIC, NOW)).isFalse();
        assertThat(isCached(OTHER_TOPIC, NOW)).isTrue();
    }

    @Test
    void waitsOneLeaseForANodeThatRenewsWithoutConfirming() {
        ask(TOPIC, NOW);
        assertThat(admits(TOPIC, NOW)).isFalse();

        ask(TOPIC, NOW + GRANTED - 1);
        ledger.release(NOW + GRANTED - 1);
        assertThat(resumed).isZero();
        assertThat(isCached(TOPIC, NOW + GRANTED - 1)).isFalse();

        ledger.release(NOW + GRANTED);
        assertThat(resumed).isOne();
        assertThat(admits(TOPIC, NOW + GRANTED)).isTrue();
    }

    @Test
    void cachesAChangedTopicAgainAfterAPause() {
        ask(TOPIC, NOW);
        assertThat(admits(TOPIC, NOW)).isFalse();
        deliver(NOW);
        long end = NOW + SearchLedger.UNCACHED_NANOS;

        ask(TOPIC, end - 1);
        assertThat(isCached(TOPIC, end - 1)).isFalse();
        ask(TOPIC, end);
        assertThat(isCached(TOPIC, end)).isTrue();
    }

    @Test
    void keepsResultsAcrossAnExpiredLeaseUnlessSomethingWasWritten() {
        ask(TOPIC, NOW);
        assertThat(isCached(TOPIC, NOW + GRANTED)).isFalse();
        ask(OTHER_TOPIC, NOW + GRANTED);
        assertThat(isCached(TOPIC, NOW + GRANTED)).isTrue();

        assertThat(admits(TOPIC, NOW + 2 * GRANTED)).isTrue();
        ask(OTHER_TOPIC, NOW + 2 * GRANTED);
        assertThat(isCached(TOPIC, NOW + 2 * GRANTED)).isFalse();
    }

    @Test
    void holdsOnlyChangesWithTopicsAfterAnElection() {
        assertThat(ledger.admits(Set::of, () -> resumed++, 0)).isTrue();
        assertThat(admits(TOPIC, GRANTED - 1)).isFalse();
        assertThat(admits(TOPIC, GRANTED)).isTrue();
    }

    @Test
    void grantsNothingAfterARestartUntilAWriteHasSucceeded() {
        SearchLedger restarted = new SearchLedger(TERM, NOW, true, (_, it) -> sent.add(it));

        assertThat(restarted.mayGrant(List.of(TOPIC))).isFalse();
        restarted.written();
        assertThat(restarted.mayGrant(List.of(TOPIC))).isTrue();
    }

    @Test
    void grantsDuringAWriteOnlyForSearchesThatItCannotAffect() {
        assertThat(ledger.admits(() -> Set.of(TOPIC), () -> resumed++, NOW)).isTrue();

        assertThat(ledger.mayGrant(List.of(TOPIC))).isFalse();
        ask(OTHER_TOPIC, NOW);
        assertThat(isCached(OTHER_TOPIC, NOW)).isTrue();

        ledger.written();
        assertThat(ledger.mayGrant(List.of(TOPIC))).isTrue();
    }

    @Test
    void wantsToCacheOnlyRepeatedSearchesWithShortTemplates() {
        SearchCache.Search longest =
                new SearchCache.Search(APPLICATION, Octets.wrap(new byte[SearchCache.MAX_TEMPLATE_BYTES]));
        SearchCache.Search tooLong =
                new SearchCache.Search(APPLICATION, Octets.wrap(new byte[SearchCache.MAX_TEMPLATE_BYTES + 1]));

        assertThat(List.of(cache.missed(longest), cache.missed(longest))).containsExactly(false, true);
        assertThat(List.of(cache.missed(tooLong), cache.missed(tooLong))).containsExactly(false, false);
    }

    @Test
    void renewsOncePerInterval() {
        assertThat(cache.needsLease(NOW)).isTrue();
        ask(TOPIC, NOW);
        long due = NOW + LeaseDurations.SEARCH_RENEWAL.toNanos();

        assertThat(List.of(cache.needsLease(due - 1), cache.needsLease(due), cache.needsLease(due)))
                .containsExactly(false, true, false);
    }

    @Test
    void dropsTheSearchThatWasNotUsedForTheLongestTime() {
        LongStream.range(0, SearchCache.MAX_SEARCHES).forEach(i -> ask(TOPIC + i, NOW));
        assertThat(isCached(TOPIC, NOW)).isTrue();

        ask(TOPIC + SearchCache.MAX_SEARCHES, NOW);

        assertThat(isCached(TOPIC, NOW)).isTrue();
        assertThat(isCached(TOPIC + 1, NOW)).isFalse();
        assertThat(isCached(TOPIC + 2, NOW)).isTrue();
    }

    @Test
    void emptiesTheCacheOfANodeWithTooManyTopics() {
        ask(TOPIC, NOW);
        LongStream.range(1, SearchLedger.MAX_TOPICS).forEach(i -> ledger.grant(NODE, false, List.of(TOPIC + i), NOW));
        assertThat(sent).isEmpty();

        ledger.grant(NODE, false, List.of(TOPIC - 1), NOW);

        assertThat(admits(TOPIC, NOW)).isFalse();
        deliver(NOW);
        assertThat(isCached(TOPIC, NOW)).isFalse();
        assertThat(admits(TOPIC, NOW)).isTrue();
    }
}
