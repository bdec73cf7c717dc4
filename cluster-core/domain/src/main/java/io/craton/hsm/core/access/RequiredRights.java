package io.craton.hsm.core.access;

import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.separation.UseTable;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rights that a call needs on a token key. It needs the right for every operation that it amounts to in
 * the {@link UseTable}, so that no right is a way around another (docs/concepts/access.md).
 */
public final class RequiredRights {
    /** Most uses need one right, and must not allocate a set for it. */
    private static final List<Set<Right>> SINGLE =
            Stream.of(Right.values()).map(right -> Set.of(right)).toList();

    private RequiredRights() {}

    /**
     * For the key of an operation. With {@link Operation#DIGEST}, for a key whose value is digested.
     *
     * @param inputBytes 0 unless the operation has its whole input
     */
    public static Set<Right> toUse(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters, int inputBytes) {
        Set<Right> rights = only(Right.of(operation));
        Set<Operation> others = UseTable.effects(key, operation, mechanism, parameters, inputBytes)
                .needRights(key);
        if (!others.isEmpty()) {
            rights = EnumSet.copyOf(rights);
            others.stream().map(Right::of).forEach(rights::add);
        }
        if (operation == Operation.DIGEST || mechanism.algorithm() == Algorithm.HASHED_KEY) {
            return union(rights, toExpose(key));
        }
        return mechanism.algorithm().containsBaseKey() ? union(rights, toCopy(key)) : rights;
    }

    @SuppressWarnings("EnumOrdinal") // The list is in the order of the constants.
    private static Set<Right> only(Right right) {
        return SINGLE.get(right.ordinal());
    }

    /** Makes a new set only if {@code more} adds a right. */
    private static Set<Right> union(Set<Right> rights, Set<Right> more) {
        if (rights.containsAll(more)) {
            return rights;
        }
        Set<Right> all = EnumSet.copyOf(rights);
        all.addAll(more);
        return all;
    }

    /** For a key that the parameters of a derivation name as further input. */
    public static Set<Right> toDeriveWith(Attributes key, Mechanism mechanism, MechanismParameters parameters) {
        return union(toUse(key, Operation.DERIVE, mechanism, parameters, 0), toExpose(key));
    }

    /** The key rules keep digests and derivations from revealing a key only if its value cannot be read. */
    private static Set<Right> toExpose(Attributes key) {
        return key.flag(AttributeType.EXTRACTABLE) && !key.flag(AttributeType.SENSITIVE)
                ? Set.of(Right.EXPORT)
                : Set.of();
    }

    /** For a private or secret key. A copy in a session needs no grants, and its uses can be changed. */
    public static Set<Right> toCopy(Attributes key) {
        Set<Right> rights = EnumSet.copyOf(Right.USE);
        if (key.flag(AttributeType.EXTRACTABLE)) {
            rights.add(Right.EXPORT);
        }
        return rights;
    }

    /**
     * For the key that unwraps or decapsulates {@code received}, in addition to {@link #toUse}. If the new key can be
     * extracted, unwrapping is decryption.
     */
    public static Set<Right> toReceive(Attributes received, Mechanism mechanism) {
        return mechanism.does(Operation.UNWRAP) && received.flag(AttributeType.EXTRACTABLE)
                ? only(Right.DECRYPT)
                : Set.of();
    }

    /**
     * For a caller that changes a key and may also use it. Without a usage, the other uses of the key need fewer rights,
     * but can still do its work.
     */
    public static Set<Right> toTurnOff(Attributes before, Attributes after) {
        Set<Right> rights = EnumSet.noneOf(Right.class);
        if (before.objectClass().filter(ObjectClass::holdsKeyMaterial).isPresent()) {
            for (Operation operation : Operation.values()) {
                LimitedOperation.of(operation)
                        .filter(usage -> usage.isPermittedBy(before) && !usage.isPermittedBy(after))
                        .ifPresent(_ -> rights.add(Right.of(operation)));
            }
        }
        return rights;
    }
}
