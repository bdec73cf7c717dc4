package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.Step.Task;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeLatenciesTest {
    private static Step step(int node, Task task, long millis) {
        return new Step(
                node, Step.Client.VAULT, task, 0, Duration.ofMillis(millis).toNanos());
    }

    @Test
    void reachesTheTargetOnlyIfTheMedianOfEverySiteDoes() {
        List<Step> steps = List.of(
                step(1, Task.CREATE_KEY, 90),
                step(2, Task.CREATE_KEY, 900),
                step(2, Task.CREATE_KEY, 100),
                step(3, Task.CREATE_KEY, 300),
                step(1, Task.REVOKE_KEY, 170),
                step(3, Task.REVOKE_KEY, 301),
                step(1, Task.WRITE_SECRET, 170),
                step(3, Task.USE, 2));

        assertThat(ChangeLatencies.table(steps, node -> (node - 1) / 2, Duration.ofMillis(80)))
                .containsExactly(
                        "| median in ms | site 1 | site 2 | at most 300 ms |",
                        "|---|---|---|---|",
                        "| VAULT CREATE_KEY | 100 | 300 | yes |",
                        "| VAULT REVOKE_KEY | 170 | 301 | **no** |",
                        "| VAULT WRITE_SECRET | 170 | none | **no** |");
    }
}
