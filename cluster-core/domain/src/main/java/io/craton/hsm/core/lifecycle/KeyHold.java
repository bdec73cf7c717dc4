package io.craton.hsm.core.lifecycle;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A reason why a key or secret is {@linkplain KeyState#DISABLED disabled}. Each hold is placed and lifted by itself, and
 * leaves the state of SP 800-57 as it is. The ordinals are persisted, so new constants go last.
 */
public enum KeyHold {
    /** An operator has disabled the key. Applications cannot lift this. */
    OPERATOR,
    /** An application has disabled the key. */
    APPLICATION,
    /** The key waits for its scheduled deletion. Cancelling that lifts the hold. */
    DELETION,
    /** An application has disabled one version. */
    VERSION,

    /** An application has archived one object. The other parts of its version stay usable. */
    ARCHIVE;

    /** Whether it covers all versions. The key then gets no new one. */
    public boolean isOnWholeKey() {
        return this == OPERATOR || this == APPLICATION || this == DELETION;
    }

    /** Whether lifting this hold lifts the other one. Operators can also enable what an application has disabled. */
    public boolean lifts(KeyHold other) {
        return other == this || (this == OPERATOR && (other == APPLICATION || other == VERSION || other == ARCHIVE));
    }

    /** The name in the API and in logs, such as {@code operator}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<KeyHold> named(String word) {
        return Stream.of(values()).filter(hold -> hold.word().equals(word)).findFirst();
    }
}
