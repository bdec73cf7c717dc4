package io.craton.hsm.core.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget.Charge;
import io.craton.hsm.core.memory.MemoryBudget.Share;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final SlotId FIRST = new SlotId(0);
    private static final SlotId SECOND = new SlotId(1);

    private final AtomicLong limit = new AtomicLong(16_000);
    private final MemoryBudget budget = new MemoryBudget(limit::get);

    @Test
    void givesAnApplicationThreeQuartersOfWhatTheOthersLeave() {
        assertThat(budget.open("a", FIRST).tryResize(12_000)).isTrue();
        assertThat(budget.open("a", SECOND).tryResize(1)).isFalse();

        assertThat(budget.open("b", SECOND).tryResize(3_001)).isFalse();
        assertThat(budget.open("b", SECOND).tryResize(3_000)).isTrue();
        assertThat(budget.use()).isEqualTo(new MemoryBudget.Use(15_000, 16_000, 2, Optional.of(FIRST)));
    }

    @Test
    void keepsRoomForOtherTokensAndForSmallApplicationsOnAFullToken() {
        assertThat(budget.open("a", FIRST).tryResize(12_000)).isTrue();
        assertThat(budget.open("b", FIRST).tryResize(2_001)).isFalse();
        assertThat(budget.open("b", FIRST).tryResize(2_000)).isTrue();

        assertThat(budget.open("c", FIRST).tryResize(200)).isTrue();
        assertThat(budget.open("d", SECOND).tryResize(1_000)).isTrue();
    }

    @Test
    void givesMoreToWhatAnApplicationBringsFromAnotherNode() {
        Charge charge = budget.open("a", FIRST);

        assertThat(charge.tryResize(15_001, Share.EXTENDED)).isFalse();
        assertThat(charge.tryResize(15_000, Share.EXTENDED)).isTrue();
        assertThat(budget.isOverdrawnBy("a")).isFalse();
        charge.resize(15_001);
        assertThat(budget.isOverdrawnBy("a")).isTrue();
    }

    @Test
    void letsAChargeShrinkAfterTheLimitWasLowered() {
        Charge charge = budget.open("a", FIRST);
        assertThat(charge.tryResize(8_000)).isTrue();
        limit.set(1_000);

        assertThat(charge.tryResize(7_000)).isTrue();
        assertThat(charge.tryResize(7_001)).isFalse();
        assertThat(budget.open("b", SECOND).tryResize(1)).isFalse();
    }

    @Test
    void takesNothingForAChargeThatIsUsedAfterItWasClosed() {
        Charge charge = budget.open("a", FIRST);
        charge.resize(100);
        charge.close();
        charge.resize(200);
        charge.close();

        assertThat(budget.use()).isEqualTo(new MemoryBudget.Use(0, 16_000, 0, Optional.empty()));
    }
}
