package io.craton.hsm.core.limit;

import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a limit can count: the operations of one type, or all that protect data. */
public enum LimitedOperation {
    SIGN(ObjectClass.PRIVATE_KEY, AttributeType.SIGN, AttributeType.SIGN_RECOVER),
    VERIFY(ObjectClass.PUBLIC_KEY, AttributeType.VERIFY, AttributeType.VERIFY_RECOVER),
    ENCRYPT(ObjectClass.PUBLIC_KEY, AttributeType.ENCRYPT),
    DECRYPT(ObjectClass.PRIVATE_KEY, AttributeType.DECRYPT),
    WRAP(ObjectClass.PUBLIC_KEY, AttributeType.WRAP),
    UNWRAP(ObjectClass.PRIVATE_KEY, AttributeType.UNWRAP),
    DERIVE(ObjectClass.PRIVATE_KEY, AttributeType.DERIVE),
    ENCAPSULATE(ObjectClass.PUBLIC_KEY, AttributeType.ENCAPSULATE),
    DECAPSULATE(ObjectClass.PRIVATE_KEY, AttributeType.DECAPSULATE),
    /** All operations that protect data, together. With the next one, these are the Usage Limits of KMIP. */
    PROTECT(SIGN, ENCRYPT, WRAP, DERIVE, ENCAPSULATE),
    /** The bytes that those operations sign, encrypt, wrap or derive, and at least one for each operation. */
    PROTECT_BYTES(SIGN, ENCRYPT, WRAP, DERIVE, ENCAPSULATE);

    private final @Nullable ObjectClass halfOfPair;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<AttributeType> flags;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<LimitedOperation> members;

    LimitedOperation(ObjectClass halfOfPair, AttributeType... flags) {
        this.halfOfPair = halfOfPair;
        this.flags = List.of(flags);
        this.members = List.of();
    }

    LimitedOperation(LimitedOperation... members) {
        this.halfOfPair = null;
        this.flags = Arrays.stream(members).flatMap(it -> it.flags.stream()).toList();
        this.members = List.of(members);
    }

    /** The key of a pair that performs the operation. Not defined for a {@linkplain #isGroup group}. */
    public ObjectClass halfOfPair() {
        return Objects.requireNonNull(halfOfPair);
    }

    /** Whether it counts several types of operation together. */
    public boolean isGroup() {
        return !members.isEmpty();
    }

    /** Whether an operation of this type counts here. */
    public boolean counts(LimitedOperation type) {
        return this == type || members.contains(type);
    }

    /** How much an operation on this many bytes counts. */
    public long units(long bytes) {
        return this == PROTECT_BYTES ? Math.max(1, bytes) : 1;
    }

    /** The attributes that permit the operation. */
    public List<AttributeType> flags() {
        return flags;
    }

    public boolean isPermittedBy(Attributes key) {
        return flags.stream().anyMatch(key::flag);
    }

    /** Whether a change of a key sets an attribute that permits an operation. */
    public static boolean anyGained(Attributes before, Attributes after) {
        return Arrays.stream(values())
                .flatMap(operation -> operation.flags.stream())
                .anyMatch(use -> after.flag(use) && !before.flag(use));
    }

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
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
