package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.object.AttributeType;
import java.util.Optional;

/** What the current version of a key must be like, so that the key takes a version whose value comes from outside. */
public enum KeyOrigin implements Precondition {
    /**
     * It was not generated, by a token or by the Vault from whose backup it comes. The users of a generated key rely on
     * nobody knowing its value, so only an operator may add a known one.
     */
    IMPORTED,
    /** Its value cannot be read. The next version inherits that, and a wrapped value must stay secret. */
    SENSITIVE;

    public boolean includes(Key key) {
        return switch (this) {
            case IMPORTED ->
                !key.main().isGenerated()
                        && (key.constraints().vaultCreationMillis() == 0
                                || key.current().isOfOperator());
            case SENSITIVE -> key.main().attributes().flag(AttributeType.SENSITIVE);
        };
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        if (includes(key)) {
            return Optional.empty();
        }
        return Optional.of(this == IMPORTED ? KeyRefusal.NOT_IMPORTED : KeyRefusal.WOULD_BE_READABLE);
    }
}
