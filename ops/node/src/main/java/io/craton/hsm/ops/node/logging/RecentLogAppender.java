package io.craton.hsm.ops.node.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.ops.admin.RecentLog;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * Copies log events to the {@link RecentLog}, from which they go into support bundles. Messages of exceptions and of most
 * libraries are left out, because they can quote requests.
 */
public final class RecentLogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Our own code logs no secrets. Ratis sees only encrypted entries, and Pekko's cluster logs only membership. */
    private static final List<String> SHOWN_LOGGERS = List.of(
            "io.craton.", "org.apache.ratis.", "org.apache.pekko.cluster.Cluster", "org.apache.pekko.cluster.sbr.");

    private static final int MAX_CAUSES = 4;
    private static final int MAX_FRAMES = 12;

    @Override
    protected void append(ILoggingEvent event) {
        RecentLog.PROCESS.add(format(event));
    }

    static String format(ILoggingEvent event) {
        String logger = event.getLoggerName();
        String message = SHOWN_LOGGERS.stream().anyMatch(logger::startsWith)
                ? PastedSecrets.masked(String.valueOf(event.getFormattedMessage()))
                        .replaceAll("\\p{Cntrl}+", " | ")
                : "(message omitted)";
        StringBuilder entry = new StringBuilder(Instant.ofEpochMilli(event.getTimeStamp()) + " " + event.getLevel()
                + " " + logger + " [" + event.getThreadName() + "] " + message);
        IThrowableProxy cause = event.getThrowableProxy();
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            entry.append(i == 0 ? "\n" : "\nCaused by: ").append(cause.getClassName());
            Arrays.stream(cause.getStackTraceElementProxyArray())
                    .limit(MAX_FRAMES)
                    .forEach(frame -> entry.append("\n\t").append(frame.getSTEAsString()));
            cause = cause.getCause();
        }
        return entry.toString();
    }
}
