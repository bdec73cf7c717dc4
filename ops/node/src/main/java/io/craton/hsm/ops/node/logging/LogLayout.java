package io.craton.hsm.ops.node.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.ops.config.LogFormat;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.NotLeaderException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Formats the lines of the node's log. An exception becomes part of the message. Its stack trace is added only for
 * defects in our own code, or if the logger is at the debug level. Thread-safe.
 */
public final class LogLayout extends LayoutBase<ILoggingEvent> {
    private static final String OWN_CODE = "io.craton.";
    private static final int MAX_CAUSES = 4;

    /** The beginnings of the names of exceptions that report a missing leader or a failed disk, not a defect. */
    private static final List<String> OUTAGES = List.of(
            JournalException.class.getName(),
            NotLeaderException.class.getName(),
            "java.nio.file.FileSystemException",
            "java.util.concurrent.TimeoutException",
            "org.apache.pekko.pattern.CircuitBreakerOpenException",
            "org.rocksdb.");

    private static final int LOGGER_COLUMNS = 24;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    /** @param journal whether standard output is systemd's journal */
    record Style(LogFormat format, String node, boolean journal) {}

    /** Logback creates the layout before the configuration has been read. */
    private static volatile Style configured = new Style(LogFormat.TEXT, "", false);

    private final TargetLengthBasedClassNameAbbreviator shortNames =
            new TargetLengthBasedClassNameAbbreviator(LOGGER_COLUMNS);
    private final RepeatedWarnings repeats = new RepeatedWarnings();

    /** Sets the format for this process. */
    public static void configure(LogFormat format, String node, boolean journal) {
        configured = new Style(format, node, journal);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        return format(
                event,
                configured,
                LoggerFactory.getLogger(event.getLoggerName()).isDebugEnabled());
    }

    /** Returns an empty string if the event is left out. */
    String format(ILoggingEvent event, Style style, boolean debugging) {
        OptionalInt omitted = debugging ? OptionalInt.of(0) : omittedBefore(event);
        if (omitted.isEmpty()) {
            return "";
        }
        IThrowableProxy failure = event.getThrowableProxy();
        boolean isOwnError = event.getLevel().equals(Level.ERROR) && isOwn(event) && !isOutage(failure);
        String trace = failure != null && (debugging || isOwnError)
                ? PastedSecrets.masked(ThrowableProxyUtil.asString(failure))
                : "";
        String message = PastedSecrets.masked(event.getFormattedMessage() + causes(failure))
                + (omitted.getAsInt() == 0 ? "" : " (" + omitted.getAsInt() + " similar messages were omitted)");
        return switch (style.format()) {
            case JSON -> json(event, style.node(), message, trace);
            case TEXT ->
                prefix(event, style.journal()) + shortNames.abbreviate(event.getLoggerName()) + " ["
                        + event.getThreadName() + "] " + message.replaceAll("\\p{Cntrl}+", " | ") + "\n"
                        + trace.indent(2);
        };
    }

    private OptionalInt omittedBefore(ILoggingEvent event) {
        if (isRoutine(event)) {
            return OptionalInt.empty();
        }
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return OptionalInt.of(0);
        }
        // Our own warnings name their subject. Those of libraries differ in counters and times.
        String text = isOwn(event) ? event.getFormattedMessage() : event.getMessage();
        return repeats.admit(event.getLoggerName() + " " + text, event.getTimeStamp());
    }

    /** Ratis complains about each call from a former leader, and each call while a replica starts or stops. */
    private static boolean isRoutine(ILoggingEvent event) {
        IThrowableProxy failure = event.getThrowableProxy();
        return event.getLoggerName().startsWith("org.apache.ratis.")
                && (String.valueOf(event.getMessage()).contains("Failed to recognize")
                        || (failure != null && failure.getClassName().endsWith(".ServerNotReadyException")));
    }

    /** An election or a disk fault fails many calls at once. Their stack traces say nothing about the cause. */
    private static boolean isOutage(@Nullable IThrowableProxy failure) {
        IThrowableProxy cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (OUTAGES.stream().anyMatch(cause.getClassName()::startsWith)
                    || String.valueOf(cause.getMessage()).contains("No space left on device")) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean isOwn(ILoggingEvent event) {
        return event.getLoggerName().startsWith(OWN_CODE);
    }

    private static String causes(@Nullable IThrowableProxy failure) {
        StringBuilder text = new StringBuilder();
        IThrowableProxy cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            text.append(i == 0 ? ": " : ", caused by ").append(cause.getClassName());
            if (cause.getMessage() != null) {
                text.append(": ").append(cause.getMessage());
            }
            cause = cause.getCause();
        }
        return text.toString();
    }

    /** The journal records the time itself, and takes the priority from a prefix (sd-daemon(3)). */
    private static String prefix(ILoggingEvent event, boolean journal) {
        if (!journal) {
            return "%s %-5s ".formatted(TIME.format(event.getInstant()), event.getLevel());
        }
        return switch (event.getLevel().toInt()) {
            case Level.ERROR_INT -> "<3>";
            case Level.WARN_INT -> "<4>";
            case Level.INFO_INT -> "<6>";
            default -> "<7>";
        };
    }

    private static String json(ILoggingEvent event, String node, String message, String trace) {
        ObjectNode line = JsonNodeFactory.instance
                .objectNode()
                .put("time", TIME.format(event.getInstant()))
                .put("level", event.getLevel().toString())
                .put("node", node)
                .put("logger", event.getLoggerName())
                .put("thread", event.getThreadName())
                .put("message", message);
        return (trace.isEmpty() ? line : line.put("stack_trace", trace)) + "\n";
    }
}
