package io.craton.hsm.ops.alerts;

import java.time.Instant;
import java.util.Comparator;

/**
 * An active alert.
 *
 * @param subject the name of the affected cluster, node, token, application or certificate
 * @param detail the facts, in whole sentences; may change while the alert is active
 * @param since when the condition was first seen
 */
public record Alert(AlertKind kind, String subject, String detail, Instant since) {
    /** The most severe first. */
    public static final Comparator<Alert> ORDER =
            Comparator.comparing(Alert::kind).thenComparing(Alert::subject);

    /** Identifies an alert. At most one alert is active for each key. */
    public record Key(AlertKind kind, String subject) {}

    public Key key() {
        return new Key(kind, subject);
    }

    /** Combines two reports of the same alert, for example of an application that two nodes reject. */
    public Alert and(Alert other) {
        return new Alert(
                kind,
                subject,
                detail.contains(other.detail) ? detail : detail + " " + other.detail,
                since.isAfter(other.since) ? other.since : since);
    }

    /** One line for logs and notifications. */
    public String describe() {
        return kind.title() + " (" + subject + "). " + detail;
    }
}
