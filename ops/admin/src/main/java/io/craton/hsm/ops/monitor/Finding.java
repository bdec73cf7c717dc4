package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;
import java.util.function.Function;

/**
 * A condition that holds now. It becomes an alert if it lasts. Its texts are bounded and free of control characters,
 * because they contain names that others have chosen.
 *
 * @param isLocal whether only this node can detect it, so that it must tell the others
 * @param privateDetail see {@link Alert#privateDetail}
 */
record Finding(AlertKind kind, String subject, String detail, boolean isLocal, String privateDetail) {
    static final int MAX_DETAIL_CHARS = 400;

    Finding {
        subject = Printable.shortened(Printable.of(subject));
        detail = bounded(detail);
        privateDetail = bounded(privateDetail);
    }

    Finding(AlertKind kind, String subject, String detail, boolean isLocal) {
        this(kind, subject, detail, isLocal, detail);
    }

    private static String bounded(String text) {
        String printable = Printable.of(text);
        return printable.length() > MAX_DETAIL_CHARS
                ? printable.substring(0, MAX_DETAIL_CHARS - 1) + '\u2026'
                : printable;
    }

    /** A condition of keys that every node detects. Its detail is written with and without private labels. */
    static Finding ofKeys(AlertKind kind, String subject, Function<Function<KeyName, String>, String> detail) {
        return new Finding(kind, subject, detail.apply(KeyName::publicText), false, detail.apply(KeyName::text));
    }

    /** For example {@code token "payments"}. */
    static String token(String label, SlotId slot) {
        return Wording.token(label, slot.value());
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
                : new Finding(
                        kind,
                        subject,
                        detail + " " + other.detail,
                        isLocal || other.isLocal,
                        privateDetail + " " + other.privateDetail);
    }
}
