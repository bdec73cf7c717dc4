package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.HeldLease.Entries;
import io.craton.hsm.core.lease.HeldLease.Revision;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaseTest {
    private static final long D = LeaseDurations.DURATION.toNanos();
    private static final long GRANTED = LeaseDurations.GRANTED.toNanos();
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final HeldLease HELD = new HeldLease(3, 7, 100 + D, 0);

    @Test
    void aNewHolderHasNoValidLease() {
        for (long now : new long[] {0, -5, Long.MAX_VALUE, Long.MIN_VALUE}) {
            assertThat(HeldLease.none(now).isValidAt(now)).isFalse();
        }
    }

    @Test
    void aLeaseLastsFromBeforeItWasAskedForToTheNanosecond() {
        HeldLease lease = HeldLease.none(50).granted(3, 7, 100).lease();
        assertThat(lease.isValidAt(100 + D - 1)).isTrue();
        assertThat(lease.isValidAt(100 + D)).isFalse();
    }

    @Test
    void aLeaseIsValidAcrossTheOverflowOfTheClock() {
        long asked = Long.MAX_VALUE - 10;
        HeldLease lease = HeldLease.none(asked).granted(3, 7, asked).lease();
        assertThat(lease.isValidAt(asked + D - 1)).isTrue();
        assertThat(lease.isValidAt(asked + D)).isFalse();
    }

    @Test
    void aRenewalExtendsTheLeaseAndKeepsTheEntries() {
        assertThat(HELD.granted(3, 7, 200)).isEqualTo(new Revision(new HeldLease(3, 7, 200 + D, 0), Entries.KEEP));
    }

    @Test
    void aLateRenewalDoesNotShortenTheLease() {
        assertThat(HELD.granted(3, 7, 50)).isEqualTo(new Revision(HELD, Entries.KEEP));
    }

    @Test
    void aGrantOfAnEarlierTermOrStampChangesNothing() {
        assertThat(HELD.granted(2, 9, 200)).isEqualTo(new Revision(HELD, Entries.KEEP));
        assertThat(HELD.granted(3, 6, 200)).isEqualTo(new Revision(HELD, Entries.KEEP));
        assertThat(HELD.granted(4, 6, 200)).isEqualTo(new Revision(HELD, Entries.KEEP));
    }

    @Test
    void aGrantForALaterStampMeansThatARevocationWasMissed() {
        assertThat(HELD.granted(3, 8, 200)).isEqualTo(new Revision(new HeldLease(3, 8, 200 + D, 0), Entries.DROP_ALL));
        assertThat(HELD.granted(4, 8, 200)).isEqualTo(new Revision(new HeldLease(4, 8, 200 + D, 0), Entries.DROP_ALL));
    }

    @Test
    void aNewLeaderWithTheSameStateRevokesNothing() {
        assertThat(HELD.granted(4, 7, 200)).isEqualTo(new Revision(new HeldLease(4, 7, 200 + D, 0), Entries.KEEP));
    }

    @Test
    void aRevocationInSequenceRevokesItsTargetAndDoesNotExtendTheLease() {
        assertThat(HELD.revoked(3, 7, 8))
                .isEqualTo(new Revision(new HeldLease(3, 8, HELD.validUntilNanos(), 0), Entries.DROP_NAMED));
        assertThat(HELD.revoked(5, 7, 8))
                .isEqualTo(new Revision(new HeldLease(5, 8, HELD.validUntilNanos(), 0), Entries.DROP_NAMED));
    }

    @Test
    void aRevocationAfterAGapRevokesEverything() {
        assertThat(HELD.revoked(3, 8, 9))
                .isEqualTo(new Revision(new HeldLease(3, 9, HELD.validUntilNanos(), 0), Entries.DROP_ALL));
    }

    @Test
    void aRepeatedOrOutdatedRevocationChangesNothing() {
        assertThat(HELD.revoked(3, 6, 7)).isEqualTo(new Revision(HELD, Entries.KEEP));
        assertThat(HELD.revoked(2, 7, 8)).isEqualTo(new Revision(HELD, Entries.KEEP));
    }

    @Test
    void onlyAnEntryOfTheSameTermAndStampIsCovered() {
        assertThat(HELD.covers(3, 7)).isTrue();
        assertThat(HELD.covers(3, 6)).isFalse();
        assertThat(HELD.covers(3, 8)).isFalse();
        assertThat(HELD.covers(2, 7)).isFalse();
        assertThat(HELD.covers(4, 7)).isFalse();
    }

    @Test
    void theGranterWaitsLongerThanAnyHolderCountsEvenWithClocksAtDifferentRates() {
        double slowestHolder = D / 0.98;
        double fastestGranter = GRANTED / 1.02;
        assertThat(fastestGranter).isGreaterThan(slowestHolder);
    }

    @Test
    void aNewLeaderSettlesNothingUntilEveryLeaseOfItsPredecessorHasRunOut() {
        LeaseLedger ledger = ledger(1_000, "a", "b");
        assertThat(ledger.isSettled(5, 1_000)).isFalse();
        assertThat(ledger.isSettled(5, 1_000 + GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(5, 1_000 + GRANTED)).isTrue();
    }

    @Test
    void aNewLeaderNeedNotWaitOnceEveryNodeHasReported() {
        LeaseLedger ledger = ledger(0, "a", "b");
        ledger.granted("a", 5, 5, 10);
        assertThat(ledger.isSettled(5, 20)).isFalse();
        ledger.granted("b", 4, 4, 10);
        assertThat(ledger.isSettled(4, 20)).isTrue();
        assertThat(ledger.isSettled(5, 20)).isFalse();
        ledger.confirmed("b", 5);
        assertThat(ledger.isSettled(5, 20)).isTrue();
    }

    @Test
    void aNodeThatAsksForLeasesButHearsNothingHoldsAChangeBackForOnlyOneLease() {
        LeaseLedger ledger = quiet("a");
        ledger.granted("a", 5, 5, 0);
        ledger.granted("a", 5, 6, 10);
        ledger.granted("a", 5, 6, GRANTED - 1);

        assertThat(ledger.isSettled(6, GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(6, GRANTED)).isTrue();
        assertThat(ledger.isSettled(7, 2 * GRANTED - 2)).isFalse();
    }

    @Test
    void aLaterGrantDoesNotShortenTheWaitForALeaseFromAPredecessor() {
        LeaseLedger ledger = ledger(0, "a");
        ledger.granted("a", 5, 6, 10);

        assertThat(ledger.isSettled(6, GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(6, GRANTED)).isTrue();
    }

    @Test
    void aChangeSettlesWhenEveryHolderConfirmedOrItsLeaseRanOut() {
        LeaseLedger ledger = quiet("a", "b", "c");
        ledger.granted("a", 5, 5, 0);
        ledger.granted("b", 5, 5, 100);
        assertThat(ledger.unconfirmed(6, NODES, 200)).containsExactlyInAnyOrder("a", "b");
        ledger.confirmed("a", 6);
        assertThat(ledger.unconfirmed(6, NODES, 200)).containsExactly("b");
        assertThat(ledger.isSettled(6, 100 + GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(6, 100 + GRANTED)).isTrue();
        assertThat(ledger.unconfirmed(6, NODES, 100 + GRANTED)).isEmpty();
    }

    @Test
    void onlyTheStampReportedByTheHolderConfirms() {
        LeaseLedger ledger = quiet("a");
        ledger.granted("a", 5, 5, 0);
        ledger.granted("a", 5, 5, 10);
        assertThat(ledger.isSettled(6, 20)).isFalse();
        ledger.granted("a", 6, 6, 30);
        assertThat(ledger.isSettled(6, 40)).isTrue();
    }

    @Test
    void aLateMessageDoesNotUndoAConfirmation() {
        LeaseLedger ledger = quiet("a");
        ledger.granted("a", 5, 5, 0);
        ledger.confirmed("a", 7);
        ledger.confirmed("a", 6);
        ledger.granted("a", 5, 5, 10);
        assertThat(ledger.isSettled(7, 20)).isTrue();
        assertThat(ledger.isSettled(8, 20)).isFalse();
    }

    @Test
    void aNodeWithoutALeaseHereMayHoldOneOfThePredecessorAndConfirmsLikeAnyOther() {
        LeaseLedger ledger = ledger(0, "a", "b");
        assertThat(ledger.unconfirmed(5, NODES, 10)).containsExactlyInAnyOrder("a", "b", "c");
        ledger.confirmed("a", 5);
        assertThat(ledger.unconfirmed(5, NODES, 10)).containsExactlyInAnyOrder("b", "c");
        assertThat(ledger.isSettled(5, 10)).isFalse();
        ledger.confirmed("b", 5);
        assertThat(ledger.isSettled(5, 10)).isTrue();
        assertThat(ledger.unconfirmed(5, NODES, 10)).isEmpty();
        assertThat(ledger.isSettled(6, 10)).isFalse();
        assertThat(ledger.isSettled(6, GRANTED)).isTrue();
    }

    @Test
    void aReleasedLeaseDelaysNothing() {
        LeaseLedger ledger = quiet("a");
        long grant = ledger.granted("a", 5, 5, 0);
        ledger.givenBack("a", grant, 10);
        assertThat(ledger.isSettled(6, 10)).isTrue();
    }

    @Test
    void aLeaseGrantedSinceIsNotGivenBackWithTheOneBefore() {
        LeaseLedger ledger = quiet("a");
        long earlier = ledger.granted("a", 5, 5, 0);
        ledger.granted("a", 5, 5, 1);
        ledger.givenBack("a", earlier, 10);
        assertThat(ledger.isSettled(6, 10)).isFalse();
    }

    @Test
    void aWordFromWhoGaveItsLeaseBackCountsForANewLeader() {
        LeaseLedger ledger = ledger(0, "a");
        ledger.givenBack("a", ledger.granted("a", 0, 0, 5), 10);
        assertThat(ledger.isSettled(6, 10)).isTrue();
    }

    @Test
    void settledChangesStaySettledForLaterLeaseHolders() {
        LeaseLedger ledger = ledger(0, "a", "b");
        ledger.settled(5);
        ledger.granted("b", 3, 3, 10);
        assertThat(ledger.isSettled(5, 10)).isTrue();
        assertThat(ledger.isSettled(6, 10)).isFalse();
    }

    @Test
    void noGrantOfAnActorHasTheNumberOfAnother() {
        long before = ledger(100, "a").granted("a", 5, 5, 100);
        assertThat(ledger(200, "a").granted("a", 5, 5, 200)).isGreaterThan(before);
    }

    @Test
    void aHolderIgnoresGrantsRequestedBeforeItReleasedItsLease() {
        HeldLease given = HELD.givenBack(150).lease();
        assertThat(given.isValidAt(150)).isFalse();
        assertThat(HELD.givenBack(150).entries()).isEqualTo(Entries.DROP_ALL);
        assertThat(given.granted(3, 7, 150)).isEqualTo(new Revision(given, Entries.KEEP));
        assertThat(given.granted(4, 8, 150)).isEqualTo(new Revision(given, Entries.KEEP));
        assertThat(given.granted(3, 7, 151).lease().isValidAt(150 + D)).isTrue();
    }

    @Test
    void aNodeThatCameLaterHoldsALeaseLikeAnyOther() {
        LeaseLedger ledger = quiet("a");
        ledger.granted("x", 5, 5, 0);
        assertThat(ledger.isSettled(6, 10)).isFalse();
        ledger.confirmed("x", 6);
        assertThat(ledger.isSettled(6, 20)).isTrue();
    }

    @Test
    void aNewLeaderWaitsTheWholeTimeIfItDoesNotKnowWhoMayHoldALease() {
        LeaseLedger ledger = new LeaseLedger(_ -> false, 0);
        ledger.granted("a", 5, 5, 10);
        assertThat(ledger.isSettled(5, GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(5, GRANTED)).isTrue();
    }

    @Test
    void waitsForThePredecessorsOnlyFromWhenTheyStopped() {
        LeaseLedger ledger = ledger(1_000, "a", "b");
        ledger.confirmed("a", 4);
        ledger.predecessorsStopped(400);
        ledger.predecessorsStopped(700);
        assertThat(ledger.isSettled(5, 400 + GRANTED - 1)).isFalse();
        assertThat(ledger.isSettled(5, 400 + GRANTED)).isTrue();
    }

    private static LeaseLedger ledger(long readyNanos, String... nodes) {
        return new LeaseLedger(heard -> heard.containsAll(Set.of(nodes)), readyNanos);
    }

    /** A ledger whose quiet period ends at 0. */
    private static LeaseLedger quiet(String... nodes) {
        return ledger(-GRANTED, nodes);
    }
}
