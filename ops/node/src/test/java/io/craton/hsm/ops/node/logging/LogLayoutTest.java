package io.craton.hsm.ops.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.config.LogFormat;
import io.craton.hsm.ops.node.logging.LogLayout.Style;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.NotLeaderException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogLayoutTest {
    private static final String OWN = "io.craton.hsm.gateway.GatewayServer";
    private static final String LIBRARY = "org.apache.ratis.server.RaftServer";
    private static final Style TEXT = new Style(LogFormat.TEXT, "n1", false);

    private final LogLayout layout = new LogLayout();

    @Test
    void writesOneLineEvenIfTheMessageHasSeveral() {
        LoggingEvent event = event(OWN, Level.INFO, "a\r\nb\033", null);
        assertThat(layout.format(event, TEXT, false))
                .isEqualTo("1970-01-01T00:00:00.000Z INFO  i.c.h.g.GatewayServer [main] a | b | \n");
        assertThat(layout.format(event, new Style(LogFormat.TEXT, "n1", true), false))
                .startsWith("<6>i.c.h.g.GatewayServer [main] a");
    }

    @Test
    void masksSecretsInMessagesAndExceptions() {
        String token = "craton_api_0123456789abcdef_" + "5e".repeat(32);
        LoggingEvent event = event(OWN, Level.ERROR, "no key " + token, new IOException(token));

        assertThat(List.of(
                        layout.format(event, TEXT, false),
                        layout.format(event, new Style(LogFormat.JSON, "n1", false), true),
                        RecentLogAppender.format(event)))
                .allSatisfy(line -> assertThat(line).contains("abcdef_(secret)").doesNotContain("5e5e"));
    }

    @Test
    void writesOneJsonObjectPerLine() throws IOException {
        LoggingEvent event = event(OWN, Level.ERROR, "a \"b\"\nc", new IOException("disk"));
        String line = layout.format(event, new Style(LogFormat.JSON, "n1", true), false);
        assertThat(line).hasLineCount(1).endsWith("}\n");
        JsonNode json = new ObjectMapper().readTree(line);
        assertThat(json.path("node").asText()).isEqualTo("n1");
        assertThat(json.path("level").asText()).isEqualTo("ERROR");
        assertThat(json.path("message").asText()).isEqualTo("a \"b\"\nc: java.io.IOException: disk");
        assertThat(json.path("stack_trace").asText()).contains("writesOneJsonObjectPerLine");
    }

    @Test
    void printsStackTracesOfLibrariesOnlyWhileDebugging() {
        LoggingEvent event = event(LIBRARY, Level.ERROR, "failed", new IOException("a", new IOException("b")));
        assertThat(layout.format(event, TEXT, false))
                .hasLineCount(1)
                .endsWith("failed: java.io.IOException: a, caused by java.io.IOException: b\n");
        assertThat(layout.format(event, TEXT, true)).contains("\tat ");
    }

    @Test
    void printsNoStackTraceForACallThatAnElectionHasFailed() {
        Exception failure = new IllegalStateException(new NotLeaderException(GroupId.META, Optional.empty()));
        assertThat(layout.format(event(OWN, Level.ERROR, "failed", failure), TEXT, false))
                .hasLineCount(1);
    }

    @Test
    void omitsCallsToAReplicaThatIsStopping() {
        LoggingEvent event = event(LIBRARY, Level.ERROR, "failed", new ServerNotReadyException("closing"));
        assertThat(layout.format(event, TEXT, false)).isEmpty();
        assertThat(layout.format(event, TEXT, true)).isNotEmpty();
    }

    @Test
    void countsRepeatedWarningsInsteadOfPrintingThem() {
        LoggingEvent event = event(OWN, Level.WARN, "no answer", null);
        for (int i = 0; i < RepeatedWarnings.PER_WINDOW; i++) {
            assertThat(layout.format(event, TEXT, false)).endsWith("no answer\n");
        }
        assertThat(layout.format(event, TEXT, false)).isEmpty();
        assertThat(layout.format(event, TEXT, false)).isEmpty();
        assertThat(layout.format(event(OWN, Level.WARN, "other", null), TEXT, false))
                .isNotEmpty();
        event.setInstant(Instant.ofEpochMilli(RepeatedWarnings.WINDOW_MILLIS));
        assertThat(layout.format(event, TEXT, false)).endsWith("no answer (2 similar messages were omitted)\n");
    }

    @Test
    void remembersALimitedNumberOfWarnings() {
        RepeatedWarnings repeats = new RepeatedWarnings();
        for (int i = 0; i < RepeatedWarnings.PER_WINDOW; i++) {
            repeats.admit("first", 0);
        }
        for (int i = 1; i < RepeatedWarnings.MAX_WARNINGS; i++) {
            repeats.admit("warning " + i, 0);
        }
        assertThat(repeats.admit("first", 0)).isEmpty();
        repeats.admit("one more", 0);
        assertThat(repeats.admit("first", 0)).hasValue(0);
    }

    private static LoggingEvent event(String logger, Level level, String message, @Nullable Throwable failure) {
        LoggingEvent event = new LoggingEvent("", new LoggerContext().getLogger(logger), level, message, failure, null);
        event.setInstant(Instant.EPOCH);
        event.setThreadName("main");
        return event;
    }
}
