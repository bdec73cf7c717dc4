package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import org.junit.jupiter.api.Test;

class FaultTextTest {
    @Test
    void everyFaultHasACauseAndANextStep() {
        assertThat(Fault.values())
                .allSatisfy(
                        fault -> assertThat(Refusals.problem(Refusal.of(fault)).detail())
                                .matches("[A-Z].+ \\(" + fault + "\\)\\. [A-Z].+\\."));
    }
}
