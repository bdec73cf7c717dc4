package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.Printable;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;

/**
 * A condition that holds now. It becomes an alert if it lasts. Its texts are bounded and free of control characters,
 * because they contain names that others have chosen.
 *
 * @param isLocal whether only this node can detect it, so that it must tell the others
 */
record Finding(AlertKind kind, String subject, String detail, boolean isLocal) {
    static final int MAX_DETAIL_CHARS = 400;

    Finding {
        subject = Printable.shortened(Printable.of(subject));
        detail = Printable.of(detail);
        if (detail.length() > MAX_DETAIL_CHARS) {
            detail = detail.substring(0, MAX_DETAIL_CHARS - 1) + '\u2026';
        }
    }

    static Finding local(AlertKind kind, String subject, String detail) {
        return new Finding(kind, subject, detail, true);
    }

    /** A condition that every node detects. */
    static Finding shared(AlertKind kind, String subject, String detail) {
        return new Finding(kind, subject, detail, false);
    }

    Alert.Key key() {
        return new Alert.Key(kind, subject);
    }

    /** Combines two findings with the same key. */
    Finding and(Finding other) {
        return detail.contains(other.detail)
                ? this
                : new Finding(kind, subject, detail + " " + other.detail, isLocal || other.isLocal);
    }
}
