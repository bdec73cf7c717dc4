package io.craton.hsm.core.mechanism;

import static io.craton.hsm.core.mechanism.Operation.SIGN;
import static io.craton.hsm.core.mechanism.Operation.VERIFY;

import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the properties of an {@link Algorithm}, or of a {@link Mechanism} that is a variant of one. It is modified
 * only while these two enums are initialised.
 */
final class Definition {
    /** Null while the algorithm itself is being defined. */
    @Nullable
    Algorithm algorithm;

    @Nullable
    Hash hash;

    Set<Operation> operations;

    @Nullable
    KeyType keyType;

    Set<KeyType> otherKeyTypes = Set.of();
    KeySizes keySizes = KeySizes.NONE;
    Kind parameters = Kind.NONE;
    Output output = Output.UNKNOWN;
    boolean multiPart;
    Set<Operation> slow = Set.of();
    List<String> backends = BackendOrder.JDK;
    Set<Operation> approved = Set.of();

    @Nullable
    ApprovedUse approvedUse;

    private Definition(Set<Operation> operations) {
        this.operations = operations;
    }

    static Definition of(Operation... operations) {
        return new Definition(setOf(operations));
    }

    /** A copy, to be adjusted for one mechanism of the algorithm. */
    Definition copyFor(Algorithm owner) {
        Definition copy = new Definition(operations);
        copy.algorithm = owner;
        copy.keyType = keyType;
        copy.otherKeyTypes = otherKeyTypes;
        copy.keySizes = keySizes;
        copy.parameters = parameters;
        copy.output = output;
        copy.multiPart = multiPart;
        copy.slow = slow;
        copy.backends = backends;
        copy.approved = approved;
        return copy;
    }

    /** Replaces the operations. Call {@link #approved} afterwards. */
    Definition operations(Operation... replacement) {
        operations = setOf(replacement);
        return this;
    }

    /** Sets the key type, with all sizes that keys of this type can have. */
    Definition keys(KeyType type) {
        keyType = type;
        return sizes(KeySizes.of(type));
    }

    Definition orKeys(KeyType other) {
        otherKeyTypes = Set.of(other);
        return this;
    }

    /** Accepts secret keys of every type, because the algorithm uses only their bytes. */
    Definition anySecretKey() {
        otherKeyTypes = Set.copyOf(
                Arrays.stream(KeyType.values()).filter(KeyType::isSecret).toList());
        return keys(KeyType.GENERIC_SECRET);
    }

    Definition sizes(KeySizes sizes) {
        keySizes = sizes;
        return this;
    }

    /** Sets the format of the parameters. The length of a MAC may be one of them. */
    Definition parameters(Kind kind) {
        parameters = kind;
        return kind == Kind.MAC_LENGTH ? output(Output.ASKED) : this;
    }

    Definition output(Output length) {
        output = length;
        return this;
    }

    Definition multiPart() {
        multiPart = true;
        return this;
    }

    /** Names the operations that take tens of milliseconds or more. */
    Definition slow(Operation... slowOperations) {
        slow = setOf(slowOperations);
        return this;
    }

    /** Sets the backends outside of approved mode. The default is the JDK only. */
    Definition on(List<String> order) {
        backends = order;
        return this;
    }

    /** FIPS 140-3 approves all operations (SP 800-140C, SP 800-140D and SP 800-131A). The default is none. */
    Definition approved() {
        approved = operations;
        return this;
    }

    Definition approvedOnlyTo(Operation... approvedOperations) {
        approved = setOf(approvedOperations);
        return this;
    }

    Definition notApproved() {
        return approvedOnlyTo();
    }

    /** Approved mode serves the algorithm. By default it does not, even if FIPS 140-3 approves it. */
    Definition inApprovedMode(ApprovedUse use) {
        approvedUse = use;
        return this;
    }

    /** The variant that applies a fixed hash function. */
    Definition hashing(Hash function) {
        hash = function;
        if (keyType != null && !keyType.isSecret()) {
            // The module hashes the message, so the signature is approved. SHA-1 may only verify (SP 800-131A).
            operations(SIGN, VERIFY).multiPart();
            return function == Hash.SHA_1 ? approvedOnlyTo(VERIFY) : approved();
        }
        return algorithm == Algorithm.HMAC
                ? orKeys(function.hmacKey()).on(function.standardHmacBackends())
                : on(function.standardBackends());
    }

    /** The variant of ML-DSA or SLH-DSA that signs a digest from the caller. The module cannot check how it was made. */
    Definition prehashed() {
        multiPart = false;
        return parameters(Kind.DIGEST_CONTEXT).notApproved();
    }

    private static Set<Operation> setOf(Operation... operations) {
        EnumSet<Operation> set = EnumSet.noneOf(Operation.class);
        Collections.addAll(set, operations);
        return Collections.unmodifiableSet(set);
    }
}
