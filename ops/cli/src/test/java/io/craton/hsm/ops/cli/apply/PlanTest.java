package io.craton.hsm.ops.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.junit.jupiter.api.Test;

class PlanTest {
    private final Plan plan = new Plan();
    private final Plan.Subject shop = plan.subject(Section.applications, "shop");

    @Test
    void aChangeWaitsForThePendingChangesOfASection() throws CliException {
        shop.add(Plan.Action.add, "grant", () -> {
            throw new CliException(ExitCode.APPROVAL_PENDING, "needs approval");
        });
        var earlier = plan.changes(Section.applications);
        plan.subject(Section.applications, "old")
                .add(Plan.Action.remove, "revoke", () -> "")
                .after(earlier);

        plan.execute(_ -> {});

        assertThat(plan.entries())
                .extracting(Plan.Entry::state)
                .containsExactly(Plan.State.pending, Plan.State.waiting);
    }

    @Test
    void namesTheFlagsOfANewKeyInWords() {
        assertThat(KeyPlanner.generation("aes", true, false)).isEqualTo("generate AES 256 (bound, not extractable)");
        assertThat(KeyPlanner.generation("aes", null, null)).isEqualTo("generate AES 256");
    }

    @Test
    void showsAWarningAboveTheChanges() {
        shop.add(Plan.Action.add, "grant", () -> "");
        shop.warn("a gap");

        assertThat(plan.lines()).containsExactly("shop", "  Warning: a gap", "  + grant");
    }
}
