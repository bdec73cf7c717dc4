package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SettlementTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);
    private static final ObjectHandle OTHER = ObjectHandle.ofToken(2);
    private static final ApplicationId ANN = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final ApplicationId BOB = new ApplicationId(Octets.ofHex("000102030405060708090a0b0c0d0e0f"));

    private final LeaseLedger ledger = new LeaseLedger(_ -> true, 0);
    private final Settlement settlement = new Settlement(ledger);
    private final List<String> told = new ArrayList<>();

    @Test
    void withholdsWhatShowsTheLossUntilTheHolderHasConfirmed() {
        ledger.granted("n3", 4, 4, 0);
        settlement.add(new Revocation(4, 5, List.of(KEY), List.of(), List.of(), List.of()));
        assertThat(settlement.defers(taken -> taken.isShownTo(ANN, KEY), () -> told.add("gone")))
                .isTrue();
        assertThat(settlement.release(10)).isFalse();
        assertThat(told).isEmpty();
        ledger.confirmed("n3", 5);
        assertThat(settlement.release(10)).isTrue();
        assertThat(told).containsExactly("gone");
        assertThat(settlement.isIdle()).isTrue();
        assertThat(ledger.settledStamp()).isEqualTo(5);
    }

    @Test
    void answersUnaffectedRequestsImmediately() {
        ledger.granted("n3", 4, 4, 0);
        settlement.add(new Revocation(4, 5, List.of(KEY), List.of(BOB), List.of(BOB), List.of()));
        assertThat(settlement.defers(taken -> taken.isShownTo(ANN, OTHER), () -> told.add("never")))
                .isFalse();
        assertThat(settlement.defers(taken -> taken.isShownTo(BOB, OTHER), () -> told.add("logged out")))
                .isTrue();
        assertThat(settlement.defers(taken -> taken.concerns(KEY), () -> told.add("found")))
                .isTrue();
        assertThat(settlement.release(LeaseDurations.GRANTED.toNanos())).isTrue();
        assertThat(told).containsExactly("logged out", "found");
    }

    @Test
    void aLoginIsNoLoss() {
        ledger.granted("n3", 4, 4, 0);
        settlement.add(new Revocation(4, 5, List.of(), List.of(ANN), List.of(), List.of()));
        assertThat(settlement.defers(Revocation::isLoss, () -> told.add("never")))
                .isFalse();
        assertThat(settlement.defers(taken -> taken.isShownTo(ANN), () -> told.add("never")))
                .isFalse();
    }

    /** Only the stamp of a predecessor's revocations is known, so they may include anything. */
    @Test
    void keepsEverythingBackThatAPredecessorMayHaveTakenAway() {
        ledger.granted("n3", 4, 4, 0);
        settlement.add(Revocation.everything(5));
        assertThat(settlement.defers(taken -> taken.isShownTo(ANN, OTHER), () -> told.add("there")))
                .isTrue();
        ledger.settled(5);
        assertThat(settlement.release(10)).as("another node had been told").isTrue();
        assertThat(told).containsExactly("there");
    }
}
