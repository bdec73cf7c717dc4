package io.craton.hsm.core.limit;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.id.ObjectHandle;

/**
 * A key as a warning names it. The handle stands in for a missing label.
 *
 * @param label empty if it has none, or the token cannot read it
 * @param isPrivate whether the label is that of a private object, which must not be logged or stored
 */
public record KeyName(ObjectHandle handle, String label, boolean isPrivate) {
    public KeyName {
        label = Printable.shortened(label);
    }

    /** For signed-in operators, for example {@code key "web"}. */
    public String text() {
        String number = "(handle " + Long.toUnsignedString(handle.value()) + ")";
        if (label.isEmpty()) {
            return (isPrivate ? "a private key " : "an unnamed key ") + number;
        }
        return "key " + Wording.quote(label);
    }

    /** For logs and replicated state: the same without a private label. */
    public String publicText() {
        return new KeyName(handle, isPrivate ? "" : label, isPrivate).text();
    }
}
