package io.craton.hsm.ops.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.craton.hsm.ops.admin.LogLevels.Component;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogLevelsTest {
    private final LoggerContext loggers = new LoggerContext();
    private final LogLevels levels = new LogLevels(loggers);

    @BeforeEach
    void configureLikeANode() {
        loggers.getLogger("ROOT").setLevel(Level.WARN);
        loggers.getLogger("io.craton").setLevel(Level.INFO);
    }

    @Test
    void returnsToTheNormalLevelAfterSeveralChanges() {
        levels.set(Component.CRATON, Level.WARN, Duration.ofHours(1));
        assertThat(levels.level(Component.GATEWAY)).isEqualTo(Level.WARN);
        assertThat(levels.until(Component.CRATON)).isPresent();
        levels.set(Component.CRATON, Level.DEBUG, Duration.ofMillis(1));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> levels.until(Component.CRATON).isEmpty());
        assertThat(levels.level(Component.CRATON)).isEqualTo(Level.INFO);
    }

    @Test
    void neverDebugsTheLibrariesThatSeeSecrets() {
        for (Component component : Component.values()) {
            levels.set(component, Level.DEBUG, Duration.ofHours(1));
        }
        for (String library : new String[] {"org.eclipse.jetty", "io.javalin", "io.grpc", "org.apache.pekko"}) {
            assertThat(loggers.getLogger(library).isInfoEnabled()).isFalse();
        }
    }
}
