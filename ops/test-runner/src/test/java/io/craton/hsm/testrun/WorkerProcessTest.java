package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkerProcessTest {
    @Test
    void keepsTheSettingsOfTheUsersClusterFromTests() {
        Stream<String> variables = Stream.of(
                "PATH", "CRATON_VECTORS", "CRATON_HOME", "CRATON_ADMIN_ENDPOINT", "CRATON_HSM_CONFIG", "CRATON_TOKEN");

        assertThat(variables.filter(WorkerProcess::isInherited)).containsExactly("PATH", "CRATON_VECTORS");
    }
}
