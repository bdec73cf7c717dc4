package io.craton.hsm.actors.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.crypto.PinScheduler.Pin;
import io.craton.hsm.actors.crypto.PinScheduler.Ticket;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses no threads or clocks: the test decides when work ends. */
class PinSchedulerTest {
    private static final OwnerId FLOOD = OwnerId.of(new byte[] {1});
    private static final OwnerId ANN = OwnerId.of(new byte[] {2});
    private static final OwnerId BOB = OwnerId.of(new byte[] {3});

    private final PinScheduler turns = new PinScheduler(2);
    private final List<Ticket> begun = new ArrayList<>();

    private static Pin pin(int slot) {
        return new Pin(new SlotId(slot), Role.USER);
    }

    private Ticket request(OwnerId owner, Pin pin) {
        Ticket turn = turns.request(owner, pin).orElseThrow();
        var _ = turn.begun().thenAccept(begun::add);
        return turn;
    }

    private List<Ticket> flood(int slots, int each) {
        List<Ticket> requests = new ArrayList<>();
        for (int slot = 0; slot < slots; slot++) {
            for (int i = 0; i < each; i++) {
                requests.add(request(FLOOD, pin(10 + slot)));
            }
        }
        return requests;
    }

    @Test
    void startsWorkImmediatelyWhilePermitsRemain() {
        Ticket first = request(ANN, pin(1));
        Ticket second = request(ANN, pin(2));
        Ticket third = request(ANN, pin(3));

        assertThat(begun).containsExactly(first, second);
        second.end();
        assertThat(begun).containsExactly(first, second, third);
    }

    @Test
    void delaysOthersByAtMostOneTaskUnderAFlood() {
        flood(8, 100);
        Ticket ann = request(ANN, pin(1));
        Ticket bob = request(BOB, pin(2));

        begun.getFirst().end();
        assertThat(begun).contains(ann);
        begun.get(1).end();
        assertThat(begun).contains(bob);
    }

    @Test
    void letsOwnersTakeTurnsAtOnePinSoThatAFloodAgainstItDelaysItsUserByOneAttempt() {
        flood(1, 100);
        Ticket ann = request(ANN, pin(10));
        assertThat(begun).hasSize(1);

        begun.getFirst().end();
        assertThat(begun).hasSize(2).contains(ann);
    }

    @Test
    void letsThePinsOfAnOwnerTakeTurns() {
        PinScheduler one = new PinScheduler(1);
        Ticket busy = one.request(ANN, pin(1)).orElseThrow();
        Ticket same = one.request(ANN, pin(1)).orElseThrow();
        Ticket sameAgain = one.request(ANN, pin(1)).orElseThrow();
        Ticket other = one.request(ANN, pin(2)).orElseThrow();

        busy.end();
        assertThat(other.begun().toCompletableFuture()).isDone();
        other.end();
        assertThat(same.begun().toCompletableFuture()).isDone();
        assertThat(sameAgain.begun().toCompletableFuture()).isNotDone();
    }

    @Test
    void serialisesWorkOnOnePin() {
        Ticket first = request(ANN, pin(1));
        Ticket second = request(BOB, pin(1));
        Ticket so = request(BOB, new Pin(new SlotId(1), Role.SECURITY_OFFICER));

        assertThat(begun).containsExactly(first, so);
        first.end();
        assertThat(begun).containsExactly(first, so, second);
    }

    @Test
    void refusesAnOwnerWithTooManyRequestsAndAcceptsThoseOfOthers() {
        flood(1, PinScheduler.MAX_WAITING + 1);

        assertThat(turns.request(FLOOD, pin(10))).isEmpty();
        assertThat(turns.request(FLOOD, pin(11))).isEmpty();
        assertThat(turns.request(ANN, pin(10))).isPresent();
    }

    @Test
    void passesOverRequestsThatWereTakenBack() {
        Ticket busy = request(ANN, pin(1));
        Ticket takenBack = request(ANN, pin(1));
        Ticket next = request(ANN, pin(1));
        takenBack.end();
        takenBack.end();
        busy.end();

        assertThat(begun).containsExactly(busy, next);
        next.end();
        assertThat(turns.waiting()).isZero();
    }
}
