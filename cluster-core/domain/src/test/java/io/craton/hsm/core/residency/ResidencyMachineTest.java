package io.craton.hsm.core.residency;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Presence.Absent;
import io.craton.hsm.core.residency.Residency.Copy;
import io.craton.hsm.core.residency.Residency.Elsewhere;
import io.craton.hsm.core.residency.ResidencyMachine.Effect;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResidencyMachineTest {
    private static final SlotId FIRST = new SlotId(0);
    private static final SlotId SECOND = new SlotId(1);
    private static final SessionHandle SESSION = SessionHandle.of(FIRST, 1);
    private static final SessionHandle OTHER = SessionHandle.of(FIRST, 2);
    private static final RequestId REQUEST =
            new RequestId(new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES])), 1);

    private final ResidencyMachine machine = new ResidencyMachine(List.of(FIRST, SECOND));
    private Presence presence = Absent.ABSENT;

    private List<Effect> after(Event event) {
        ResidencyMachine.Transition next = machine.next(presence, event);
        presence = next.presence();
        return next.effects();
    }

    private Residency here() {
        return (Residency) presence;
    }

    private static Copy copy(long number, Optional<RequestId> openedBy, long moves) {
        return new Copy("here", number, openedBy, true, moves);
    }

    private static Event opened(long moves) {
        return new Event.Opened("here", SESSION, REQUEST, true, moves);
    }

    private static Event confirmed(long moves, SessionHandle... all) {
        return new Event.Confirmed("here", SESSION, true, moves, List.of(all));
    }

    /** The node asks for the session, and the token confirms it. */
    private List<Effect> afterConfirmed(long moves, SessionHandle... all) {
        after(new Event.Sought(SESSION));
        return after(confirmed(moves, all));
    }

    private void begin() {
        after(new Event.Began("here"));
        after(new Event.Asking("another", FIRST));
    }

    private void arrive() {
        after(new Event.Asking("here", FIRST));
    }

    @Test
    void startsASessionThatWasJustOpenedWithoutReadingTheJournal() {
        begin();
        assertThat(after(opened(0))).containsExactly(new Effect.Start(SESSION, copy(1, Optional.of(REQUEST), 0)));
        assertThat(here().knowsAll(FIRST, 0)).isTrue();
        assertThat(here().missing(FIRST, 0)).isEmpty();
    }

    @Test
    void keepsTheCopyOfASessionWhoseOpeningIsAnsweredAgain() {
        begin();
        after(opened(0));
        assertThat(after(opened(0))).isEmpty();
    }

    @Test
    void takesOverASessionKnownFromAnotherNodeEvenIfReportedAsNew() {
        arrive();
        after(new Event.Listed("here", FIRST, 1, List.of(SESSION)));
        assertThat(after(opened(1))).contains(new Effect.TakeOver(SESSION, copy(1, Optional.of(REQUEST), 1)));
    }

    @Test
    void takesASessionOverAndRemembersTheOthers() {
        arrive();
        assertThat(afterConfirmed(1, SESSION, OTHER))
                .containsExactly(
                        new Effect.TakeOver(SESSION, copy(1, Optional.empty(), 1)),
                        new Effect.Announce(SECOND, "here", 1));
        assertThat(here().missing(FIRST, 1)).containsExactly(OTHER);
        assertThat(here().knowsAll(FIRST, 1)).isTrue();
        assertThat(here().knowsAll(FIRST, 2)).isFalse();
        assertThat(here().knowsAll(SECOND, 1)).isFalse();
    }

    @Test
    void announcesAMoveToATokenThatThisNodeDidNotKnowYet() {
        SlotId created = new SlotId(200);
        arrive();
        afterConfirmed(1, SESSION);

        assertThat(after(new Event.TokenFound("here", FIRST, 1))).isEmpty();
        assertThat(after(new Event.TokenFound("earlier", created, 1))).isEmpty();
        assertThat(after(new Event.TokenFound("here", created, 1)))
                .containsExactly(new Effect.Announce(created, "here", 1));
        assertThat(after(new Event.Left(false))).contains(new Effect.AnnounceEnd(created, "here", false));
    }

    /** The application had no session on the token. A slow request from the previous node then opens one. */
    @Test
    void announcesAnApplicationToEachTokenOnceAfterEachMove() {
        arrive();
        afterConfirmed(1, SESSION);
        after(new Event.Unanswered("here", SECOND));
        assertThat(afterConfirmed(1, SESSION)).hasSize(1);
        assertThat(afterConfirmed(2, SESSION))
                .containsExactly(
                        new Effect.TakeOver(SESSION, copy(3, Optional.empty(), 2)),
                        new Effect.Announce(SECOND, "here", 2));
    }

    @Test
    void announcesAnApplicationThatComesBackWithoutAMoveToANodeThatWasStartedAgain() {
        arrive();
        assertThat(after(opened(0))).contains(new Effect.Announce(SECOND, "here", 0));
        assertThat(here().knowsAll(FIRST, 0)).isFalse();
    }

    @Test
    void countsACopyAsBehindOnceTheApplicationWasElsewhere() {
        begin();
        after(opened(0));
        assertThat(here().missing(FIRST, 1)).containsExactly(SESSION);
        afterConfirmed(1, SESSION);
        assertThat(here().missing(FIRST, 1)).isEmpty();
    }

    /** A call from before the move causes another takeover of the session. */
    @Test
    void neverKnowsLessWithANewerCopy() {
        arrive();
        afterConfirmed(3, SESSION);
        afterConfirmed(2, SESSION);
        assertThat(here().missing(FIRST, 3)).isEmpty();
    }

    @Test
    void looksForASessionElsewhereWhoseCopyHasStopped() {
        begin();
        after(opened(0));
        assertThat(after(new Event.Stopped(SESSION, copy(1, Optional.of(REQUEST), 0))))
                .isEmpty();
        assertThat(here().sessions()).containsEntry(SESSION, Elsewhere.ELSEWHERE);
    }

    @Test
    void ignoresTheEndOfACopyThatWasReplaced() {
        begin();
        after(opened(0));
        afterConfirmed(1, SESSION);
        after(new Event.Stopped(SESSION, copy(1, Optional.of(REQUEST), 0)));
        assertThat(here().missing(FIRST, 1)).isEmpty();
    }

    @Test
    void stopsAndForgetsASessionThatHasEnded() {
        begin();
        after(opened(0));
        assertThat(after(new Event.Ended(SESSION))).containsExactly(new Effect.Stop(SESSION));
        after(new Event.Stopped(SESSION, copy(1, Optional.of(REQUEST), 0)));
        assertThat(here().sessions()).isEmpty();
        assertThat(after(new Event.Ended(SESSION))).isEmpty();
    }

    /** One thread of the application uses it while another closes it. */
    @Test
    void doesNotBringBackASessionThatEndedWhileItWasSought() {
        arrive();
        after(new Event.Sought(SESSION));
        after(new Event.Ended(SESSION));
        assertThat(after(confirmed(1, SESSION))).isEmpty();
        assertThat(here().sessions()).isEmpty();
    }

    @Test
    void remembersNothingOfSessionsThatTheTokenDoesNotConfirm() {
        arrive();
        for (boolean hasEnded : new boolean[] {true, false}) {
            after(new Event.Sought(OTHER));
            assertThat(after(new Event.Unconfirmed("here", OTHER, hasEnded))).isEmpty();
            assertThat(here().sought()).isEmpty();
            assertThat(here().sessions()).isEmpty();
        }
    }

    @Test
    void keepsASessionThatATokenCannotBeAskedFor() {
        begin();
        after(opened(0));
        after(new Event.Sought(SESSION));
        after(new Event.Unconfirmed("here", SESSION, false));
        assertThat(here().sessions()).containsKey(SESSION);
        after(new Event.Sought(SESSION));
        assertThat(after(new Event.Unconfirmed("here", SESSION, true))).containsExactly(new Effect.Stop(SESSION));
    }

    @Test
    void detachesFromEveryTokenThatMayKnowIt() {
        arrive();
        afterConfirmed(1, SESSION, OTHER);
        assertThat(after(new Event.Left(false)))
                .containsExactlyInAnyOrder(
                        new Effect.Stop(SESSION),
                        new Effect.AnnounceEnd(FIRST, "here", false),
                        new Effect.AnnounceEnd(SECOND, "here", false));
        assertThat(presence).isEqualTo(Absent.ABSENT);
    }

    @Test
    void notifiesTokensWhenTheApplicationEnds() {
        begin();
        after(opened(0));
        assertThat(after(new Event.Left(true)))
                .containsExactlyInAnyOrder(new Effect.Stop(SESSION), new Effect.AnnounceEnd(FIRST, "here", true));
        assertThat(presence).isEqualTo(Absent.ABSENT);
    }

    /** The token may have opened the session, or learned that the application is here, after it received the end. */
    @Test
    void detachesAgainIfATokenAnswersLate() {
        arrive();
        after(new Event.Left(false));
        List<Event> late = List.of(
                opened(0),
                confirmed(1, SESSION),
                new Event.Listed("here", FIRST, 1, List.of(SESSION)),
                new Event.Unconfirmed("here", SESSION, false),
                new Event.Unanswered("here", FIRST));
        for (Event event : late) {
            assertThat(after(event)).containsExactly(new Effect.AnnounceEnd(FIRST, "here", false));
            assertThat(presence).isEqualTo(Absent.ABSENT);
        }
        after(new Event.Asking("next", FIRST));
        for (Event event : late) {
            assertThat(after(event)).containsExactly(new Effect.AnnounceEnd(FIRST, "here", false));
            assertThat(here().sessions()).isEmpty();
        }
    }

    @Test
    void doesNothingForAnApplicationThatIsNotHere() {
        for (Event event : List.of(
                new Event.Sought(SESSION),
                new Event.Ended(SESSION),
                new Event.Stopped(SESSION, copy(1, Optional.empty(), 0)),
                new Event.Left(false))) {
            assertThat(after(event)).isEmpty();
            assertThat(presence).isEqualTo(Absent.ABSENT);
        }
    }
}
