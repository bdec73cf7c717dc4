package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.KeySizes;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.encoding.EcCurve;
import java.security.interfaces.ECKey;
import org.jspecify.annotations.Nullable;

/** Checks the preconditions of an operation: the policy allows it, and the parameters and key suit the mechanism. */
record Admission(MechanismPolicy policy) {
    /** Whether the policy allows the operation, regardless of the key. */
    boolean serves(Mechanism mechanism, Operation operation) {
        return policy.serves(mechanism, operation);
    }

    /** The reason to refuse the operation, or null if it is allowed. */
    @Nullable
    Fault refusal(UsableKey key, Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        if (!policy.serves(mechanism, operation)) {
            return Fault.MECHANISM_INVALID;
        }
        if (key.isClosed()) {
            return Fault.KEY_HANDLE_INVALID;
        }
        if (!mechanism.accepts(key.type()) || key.objectClass() != classFor(key, operation)) {
            return Fault.KEY_TYPE_INCONSISTENT;
        }
        if (policy.approvedOnly()
                && key.key() instanceof ECKey
                && !policy.allows(EcCurve.of(key.key()).name())) {
            return Fault.CURVE_NOT_SUPPORTED;
        }
        boolean inBits = mechanism.keySizes().unit() == KeySizes.Unit.BITS;
        if (!policy.allows(mechanism, operation, inBits ? key.bits() : key.bytes())) {
            return Fault.KEY_SIZE_RANGE;
        }
        if (parameters instanceof MechanismParameters.Leaf) {
            return key.type().isStateful() && operation == Operation.SIGN ? null : Fault.MECHANISM_PARAM_INVALID;
        }
        return policy.takes(mechanism, parameters) && backendAccepts(parameters, key)
                ? null
                : Fault.MECHANISM_PARAM_INVALID;
    }

    private static ObjectClass classFor(UsableKey key, Operation operation) {
        if (key.type().isSecret()) {
            return ObjectClass.SECRET_KEY;
        }
        return switch (operation) {
            case SIGN, SIGN_RECOVER, DECRYPT, UNWRAP, DERIVE, DECAPSULATE -> ObjectClass.PRIVATE_KEY;
            case VERIFY, VERIFY_RECOVER, ENCRYPT, WRAP, ENCAPSULATE, DIGEST, GENERATE, GENERATE_KEY_PAIR ->
                ObjectClass.PUBLIC_KEY;
        };
    }

    private static boolean backendAccepts(MechanismParameters parameters, UsableKey key) {
        return !(parameters instanceof MechanismParameters.Gcm(var iv, var _, int _))
                || key.backend().takesGcmIv(iv.length());
    }
}
