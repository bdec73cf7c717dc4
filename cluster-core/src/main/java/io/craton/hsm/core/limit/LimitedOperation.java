package io.craton.hsm.core.limit;

import io.craton.hsm.core.mechanism.Operation;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The types of operation that have limits of their own. */
public enum LimitedOperation {
    SIGN,
    VERIFY,
    ENCRYPT,
    DECRYPT,
    WRAP,
    UNWRAP,
    DERIVE,
    ENCAPSULATE,
    DECAPSULATE;

    /** The type that an operation counts as. Empty for operations that use no key. */
    public static Optional<LimitedOperation> of(Operation operation) {
        return Optional.ofNullable(
                switch (operation) {
                    case SIGN, SIGN_RECOVER -> SIGN;
                    case VERIFY, VERIFY_RECOVER -> VERIFY;
                    case ENCRYPT -> ENCRYPT;
                    case DECRYPT -> DECRYPT;
                    case WRAP -> WRAP;
                    case UNWRAP -> UNWRAP;
                    case DERIVE -> DERIVE;
                    case ENCAPSULATE -> ENCAPSULATE;
                    case DECAPSULATE -> DECAPSULATE;
                    case DIGEST, GENERATE, GENERATE_KEY_PAIR -> null;
                });
    }

    public static Optional<LimitedOperation> labelled(String label) {
        return Arrays.stream(values()).filter(it -> it.label().equals(label)).findFirst();
    }

    /** The name in attributes and in the API. It is persisted. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
