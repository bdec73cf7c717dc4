package io.craton.hsm.core.access;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rights that a call needs on a token key. A call that gives the result of another operation needs the right for
 * that operation too, so that no right is a way around another (docs/concepts/access.md).
 */
public final class RequiredRights {
    /** Most uses need one right, and must not allocate a set for it. */
    private static final List<Set<Right>> SINGLE =
            Stream.of(Right.values()).map(right -> Set.of(right)).toList();

    /** Without padding, all operations with the private key are the same function. */
    private static final Set<Right> RAW_RSA = Collections.unmodifiableSet(EnumSet.of(Right.DECRYPT, Right.SIGN));

    /** The length of the DigestInfo of SHA-512. */
    private static final int MAX_DIGEST_INFO_BYTES = 83;

    private RequiredRights() {}

    /** For the key of an operation. With {@link Operation#DIGEST}, for a key whose value is digested. */
    public static Set<Right> toUse(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        Set<Right> rights = only(Right.of(operation));
        Optional<Operation> other = mechanism.alsoDoes(operation, parameters);
        if (other.isPresent()) {
            rights = union(rights, only(Right.of(other.get())));
        }
        if (mechanism == Mechanism.RSA_X_509 && (rights.contains(Right.SIGN) || rights.contains(Right.UNWRAP))) {
            rights = union(RAW_RSA, rights);
        }
        if (operation == Operation.DIGEST) {
            return union(rights, toExpose(key));
        }
        return operation == Operation.DERIVE ? union(rights, toDeriveFrom(key, mechanism)) : rights;
    }

    /**
     * As above, for an operation on this much input. A fixed padding protects only short input: the signatures of two
     * long ones, chosen to fit, decrypt any ciphertext (Girault and Misarsky, Eurocrypt 1997).
     */
    public static Set<Right> toUse(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters, int inputBytes) {
        Set<Right> rights = toUse(key, operation, mechanism, parameters);
        return mechanism == Mechanism.RSA_PKCS && inputBytes > MAX_DIGEST_INFO_BYTES && rights.contains(Right.SIGN)
                ? union(RAW_RSA, rights)
                : rights;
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

    private static Set<Right> toDeriveFrom(Attributes key, Mechanism mechanism) {
        Algorithm algorithm = mechanism.algorithm();
        if (algorithm.containsBaseKey()) {
            return toCopy(key);
        }
        if (algorithm == Algorithm.AES_ECB_DATA || algorithm == Algorithm.AES_CBC_DATA) {
            return Set.of(Right.ENCRYPT);
        }
        return algorithm == Algorithm.HASHED_KEY ? toExpose(key) : Set.of();
    }

    /** For a key that the parameters of a derivation name as further input. */
    public static Set<Right> toDeriveWith(Attributes key, Mechanism mechanism) {
        return union(only(Right.DERIVE), mechanism.algorithm().containsBaseKey() ? toCopy(key) : toExpose(key));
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
     * extracted, or the refusals are a padding oracle, unwrapping is decryption.
     */
    public static Set<Right> toReceive(Attributes received, Mechanism mechanism) {
        return mechanism.does(Operation.UNWRAP)
                        && (received.flag(AttributeType.EXTRACTABLE)
                                || !mechanism.algorithm().unwrapsSafely())
                ? Set.of(Right.DECRYPT)
                : Set.of();
    }
}
