package io.craton.hsm.ops.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class RecentLogAppenderTest {
    private static String entry(String logger) {
        Exception failure = new IllegalStateException("SECRET", new NumberFormatException("SECRET"));
        return RecentLogAppender.format(new LoggingEvent(
                "", new LoggerContext().getLogger(logger), Level.WARN, "one\n{}", failure, new Object[] {"two"}));
    }

    @Test
    void keepsOurMessagesAndStackTracesButNoMessageOfAnException() {
        assertThat(entry("io.craton.hsm.Example"))
                .contains(" WARN io.craton.hsm.Example [", "] one | two\njava.lang.IllegalStateException\n\tat ")
                .contains("Caused by: java.lang.NumberFormatException")
                .doesNotContain("SECRET");
    }

    @Test
    void omitsTheMessagesOfOtherLibraries() {
        assertThat(entry("org.eclipse.jetty.http.HttpParser"))
                .contains("(message omitted)")
                .doesNotContain("| two");
    }
}
