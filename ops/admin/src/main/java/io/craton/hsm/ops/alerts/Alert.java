package io.craton.hsm.ops.alerts;

import java.time.Instant;
import java.util.Comparator;

/**
 * An active alert.
 *
 * @param subject the name of the affected cluster, node, token, application or certificate
 * @param detail the facts, in whole sentences; may change while the alert is active
 * @param since when the condition was first seen
 * @param privateDetail the detail with the labels of private objects; only for responses to operators, and never logged
 *     or stored
 */
public record Alert(AlertKind kind, String subject, String detail, Instant since, String privateDetail) {
    /** The most severe first. */
    public static final Comparator<Alert> ORDER =
            Comparator.comparing(Alert::kind).thenComparing(Alert::subject);

    /** Identifies an alert. At most one alert is active for each key. */
    public record Key(AlertKind kind, String subject) {}

    public Alert(AlertKind kind, String subject, String detail, Instant since) {
        this(kind, subject, detail, since, detail);
    }

    public Alert withoutPrivateDetail() {
        return new Alert(kind, subject, detail, since);
    }

    public Key key() {
        return new Key(kind, subject);
    }

    /** Combines two reports of the same alert, for example of an application that two nodes reject. */
    public Alert and(Alert other) {
        return new Alert(
                kind,
                subject,
                detail.contains(other.detail) ? detail : detail + " " + other.detail,
                since.isAfter(other.since) ? other.since : since,
                detail.contains(other.detail) ? privateDetail : privateDetail + " " + other.privateDetail);
    }

    @Override
    public String toString() {
        return describe();
    }

    /** One line for logs and notifications. */
    public String describe() {
        return kind.title() + " (" + subject + "). " + detail;
    }
}
