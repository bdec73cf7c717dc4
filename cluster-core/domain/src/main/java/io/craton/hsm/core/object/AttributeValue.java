package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import java.util.List;
import java.util.Set;

/** A public attribute value, of the kind that its {@link AttributeType} requires. */
public sealed interface AttributeValue {
    record Flag(boolean value) implements AttributeValue {
        private static final Flag TRUE = new Flag(true);
        private static final Flag FALSE = new Flag(false);
    }

    /** An unsigned number. */
    record Number(long value) implements AttributeValue {}

    record Bytes(Octets value) implements AttributeValue {}

    record ClassName(ObjectClass value) implements AttributeValue {}

    record KeyTypeName(KeyType value) implements AttributeValue {}

    /** The mechanism that generated a key. Keys that were not generated here have {@link #NO_MECHANISM}. */
    record MechanismName(Mechanism value) implements AttributeValue {}

    /** A value the standard calls unavailable, such as the generating mechanism of an imported key. */
    record Unavailable() implements AttributeValue {}

    /** A list of distinct mechanisms, in the caller's order. */
    record MechanismNames(List<Mechanism> value) implements AttributeValue {
        public MechanismNames {
            value = List.copyOf(value);
            if (Set.copyOf(value).size() != value.size()) {
                throw new IllegalArgumentException("a mechanism is named twice");
            }
        }
    }

    /** A template that other objects must match or will receive. It cannot contain another template. */
    record Nested(Attributes value) implements AttributeValue {
        public Nested {
            if (value.asMap().values().stream().anyMatch(Nested.class::isInstance)) {
                throw new IllegalArgumentException("a nested template contains another template");
            }
        }
    }

    AttributeValue NO_MECHANISM = new Unavailable();

    static AttributeValue of(boolean value) {
        return value ? Flag.TRUE : Flag.FALSE;
    }

    static AttributeValue of(long value) {
        return new Number(value);
    }

    static AttributeValue of(Octets value) {
        return new Bytes(value);
    }

    static AttributeValue of(ObjectClass value) {
        return new ClassName(value);
    }

    static AttributeValue of(KeyType value) {
        return new KeyTypeName(value);
    }

    static AttributeValue of(Mechanism value) {
        return new MechanismName(value);
    }

    static AttributeValue of(List<Mechanism> value) {
        return new MechanismNames(value);
    }

    static AttributeValue of(Attributes value) {
        return new Nested(value);
    }
}
