package io.craton.hsm.ops.alerts;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs one line when an alert starts, and one when it ends. */
public final class AlertLog {
    private static final Logger LOG = LoggerFactory.getLogger(AlertLog.class);

    private AlertLog() {}

    public static void write(AlertBoard.Changes changes) {
        for (Alert alert : changes.ended()) {
            LOG.info("alert {} ended: {}", alert.kind().id(), alert.subject());
        }
        for (Alert alert : changes.started()) {
            LOG.atLevel(level(alert.kind()))
                    .log(
                            "alert {} started: {} {}",
                            alert.kind().id(),
                            alert.describe(),
                            alert.kind().action());
        }
    }

    private static Level level(AlertKind kind) {
        return switch (kind.severity()) {
            case CRITICAL -> Level.ERROR;
            case WARNING -> Level.WARN;
        };
    }
}
