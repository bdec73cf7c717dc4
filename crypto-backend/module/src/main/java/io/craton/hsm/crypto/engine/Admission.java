package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeySizes;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.encoding.EcCurve;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.util.EnumSet;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the preconditions of an operation: the policy allows it, and the parameters and key suit the mechanism. */
record Admission(MechanismPolicy policy) {
    /** SHA-2 and SHA-3, with the bytes that precede a digest in a DigestInfo. */
    private static final Map<Hash, Octets> APPROVED_HASHES = EnumSet.range(Hash.SHA_224, Hash.SHA3_512).stream()
            .collect(Collectors.toUnmodifiableMap(hash -> hash, hash -> Octets.wrap(Hashed.prefix(hash))));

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
        boolean takesKey = mechanism.accepts(key.type()) || (mechanism.tolerates(key.type()) && !policy.approvedOnly());
        if (!takesKey || key.objectClass() != classFor(key, operation)) {
            return Fault.KEY_TYPE_INCONSISTENT;
        }
        if (policy.approvedOnly()
                && key.key() instanceof ECKey
                && !policy.allows(EcCurve.of(key.key()).name())) {
            return Fault.CURVE_NOT_SUPPORTED;
        }
        boolean inBits = mechanism.keySizes().unit() == KeySizes.Unit.BITS;
        if (!policy.allows(mechanism, operation, inBits ? key.bits() : key.bytes())
                || (policy.approvedOnly() && !allowsExponent(key))) {
            return Fault.KEY_SIZE_RANGE;
        }
        if (parameters instanceof MechanismParameters.GcmNewIv && operation != Operation.ENCRYPT) {
            return Fault.MECHANISM_PARAM_INVALID;
        }
        if (parameters instanceof MechanismParameters.Leaf) {
            return key.type().isStateful() && operation == Operation.SIGN ? null : Fault.MECHANISM_PARAM_INVALID;
        }
        return policy.takes(mechanism, parameters) && backendAccepts(parameters, key)
                ? null
                : Fault.MECHANISM_PARAM_INVALID;
    }

    private boolean allowsExponent(UsableKey key) {
        return switch (key.key()) {
            case RSAPublicKey rsa -> policy.allowsExponent(rsa.getPublicExponent());
            case RSAPrivateCrtKey rsa -> policy.allowsExponent(rsa.getPublicExponent());
            default -> true;
        };
    }

    /** Whether the input may be signed or verified. In approved mode, a supplied hash must look like an approved one. */
    boolean takesInput(Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return !policy.approvedOnly()
                || switch (mechanism) {
                    case ECDSA -> APPROVED_HASHES.keySet().stream().anyMatch(hash -> hash.bytes() == length);
                    case RSA_PKCS_PSS ->
                        ((MechanismParameters.Pss) parameters).hash().bytes() == length;
                    case RSA_PKCS ->
                        APPROVED_HASHES.entrySet().stream()
                                .anyMatch(it -> length
                                                == it.getValue().length()
                                                        + it.getKey().bytes()
                                        && it.getValue()
                                                .equals(Octets.copyOf(
                                                        data,
                                                        offset,
                                                        it.getValue().length())));
                    default -> true;
                };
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
                || key.isExternal()
                || key.backend().takesGcmIv(iv.length());
    }
}
