package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.memory.NodeMemory.Budget;
import io.craton.hsm.actors.memory.NodeMemory.Report;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.ops.alerts.AlertKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MemoryCheckTest {
    private static final long HUNDRED_MEGABYTES = 100L << 20;

    private static Optional<Finding> check(Budget budget, long usedMegabytes, long oldMegabytes) {
        MemoryBudget.Use use =
                new MemoryBudget.Use(usedMegabytes << 20, HUNDRED_MEGABYTES, 0, Optional.of(new SlotId(3)));
        return MemoryCheck.of(
                "n2",
                List.of(new Report(budget, OptionalInt.of(1), use)),
                oldMegabytes << 20,
                HUNDRED_MEGABYTES,
                slot -> Finding.token("payments", slot));
    }

    @Test
    void namesTheBudgetAndItsLargestTokenBeforeCallsAreRefused() {
        assertThat(check(Budget.TOKEN_OBJECTS, 60, 0)).isEmpty();
        assertThat(check(Budget.TOKEN_OBJECTS, 61, 0))
                .contains(Finding.local(
                        AlertKind.MEMORY_LOW,
                        "n2",
                        "The budget token-objects-g1 has 61 of 100 MiB in use, most in token \"payments\"."));
    }

    @Test
    void reportsAFullHeapButNotAFullCache() {
        assertThat(check(Budget.CACHES, 100, 90)).isEmpty();
        assertThat(check(Budget.CACHES, 100, 91).map(Finding::detail)).contains("The heap is over 90 % full.");
    }
}
