package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.LauncherSessionListener;

class TestEnvironmentTest {
    @Test
    void keepsTheSettingsOfTheUsersClusterFromTests() {
        Stream<String> variables = Stream.of(
                "PATH", "CRATON_VECTORS", "CRATON_HOME", "CRATON_ADMIN_ENDPOINT", "CRATON_HSM_CONFIG", "CRATON_TOKEN");

        assertThat(variables.filter(TestEnvironment::isAllowed)).containsExactly("PATH", "CRATON_VECTORS");
    }

    @Test
    void isAppliedBeforeAnyTest() {
        assertThat(ServiceLoader.load(LauncherSessionListener.class)).hasAtLeastOneElementOfType(TestEnvironment.class);
    }
}
