package io.craton.hsm.core.mechanism;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which mechanisms a node serves. The policy of a token can refuse more.
 *
 * @param approvedOnly whether the node is in approved mode
 * @param postQuantum whether ML-KEM, ML-DSA, SLH-DSA, X-Wing, HSS and XMSS are served; never in approved mode
 * @param prehashed whether a hash from the caller may be signed and verified; always true in standard mode
 */
public record MechanismPolicy(boolean approvedOnly, boolean postQuantum, boolean prehashed) {
    /** The whole catalogue. */
    public static final MechanismPolicy STANDARD = new MechanismPolicy(false, true, true);

    /** What approved mode serves to a token with the default policy. */
    public static final MechanismPolicy APPROVED = new MechanismPolicy(true, false, false);

    /** A node in approved mode. */
    public static final MechanismPolicy APPROVED_WITH_PREHASHED = new MechanismPolicy(true, false, true);

    private static final Set<KeyType> POST_QUANTUM = EnumSet.of(
            KeyType.ML_KEM,
            KeyType.ML_DSA,
            KeyType.SLH_DSA,
            KeyType.CRATON_XWING,
            KeyType.HSS,
            KeyType.XMSS,
            KeyType.XMSSMT);

    public MechanismPolicy {
        postQuantum &= !approvedOnly;
        prehashed |= !approvedOnly;
    }

    /** Why approved mode refuses the operation by default, or empty if it serves it. */
    public static Optional<ModeRestriction> blockedInApprovedMode(Mechanism mechanism, Operation operation) {
        return Optional.ofNullable(ApprovedMode.blocks(mechanism, operation, false));
    }

    public boolean serves(Mechanism mechanism, Operation operation) {
        if (!mechanism.does(operation)) {
            return false;
        }
        if (approvedOnly) {
            return ApprovedMode.blocks(mechanism, operation, prehashed) == null;
        }
        return postQuantum || mechanism.keyType().filter(POST_QUANTUM::contains).isEmpty();
    }

    /** The sizes that C_GetMechanismInfo reports. */
    public KeySizes keySizes(Mechanism mechanism) {
        return approvedOnly ? ApprovedMode.keySizes(mechanism) : mechanism.keySizes();
    }

    /** Whether the operation is allowed with a key of this size, in the unit of {@link #keySizes}. */
    public boolean allows(Mechanism mechanism, Operation operation, int size) {
        return mechanism.allows(operation, size) && (!approvedOnly || ApprovedMode.allows(mechanism, size));
    }

    /** Whether the parameters are valid for the mechanism and allowed by this policy. */
    public boolean takes(Mechanism mechanism, MechanismParameters parameters) {
        return mechanism.takes(parameters) && (!approvedOnly || ApprovedMode.takes(mechanism, parameters));
    }

    /** Whether PBKDF2 may run with these parameters and lengths. */
    public boolean takes(MechanismParameters.Password parameters, int passwordBytes, int keyBytes) {
        return isStrongEnough(parameters, passwordBytes)
                && (!approvedOnly || ApprovedMode.isFastEnough(parameters, keyBytes));
    }

    /** Whether the inputs of PBKDF2 are allowed, for callers that limit the work themselves. */
    public boolean isStrongEnough(MechanismParameters.Password parameters, int passwordBytes) {
        return takes(Mechanism.PKCS5_PBKD2, parameters)
                && (!approvedOnly || passwordBytes >= ApprovedMode.MIN_SECRET_BYTES);
    }

    /** The mechanisms that this policy serves, in the order of the catalogue. */
    public List<ServedMechanism> served() {
        return Arrays.stream(Mechanism.values())
                .map(mechanism -> new ServedMechanism(mechanism, operations(mechanism), keySizes(mechanism)))
                .filter(served -> !served.operations().isEmpty())
                .toList();
    }

    private Set<Operation> operations(Mechanism mechanism) {
        EnumSet<Operation> operations = EnumSet.copyOf(mechanism.operations());
        operations.removeIf(operation -> !serves(mechanism, operation));
        return operations;
    }

    /**
     * Whether a use that succeeded under this policy was an approved service.
     *
     * @param today in UTC
     */
    public ServiceIndicator indicator(
            Mechanism mechanism, Operation operation, MechanismParameters parameters, LocalDate today) {
        if (!approvedOnly || !serves(mechanism, operation)) {
            return ServiceIndicator.NOT_IN_APPROVED_MODE;
        }
        if (Transition.of(mechanism)
                .filter(ended -> today.isAfter(ended.lastDay()))
                .isPresent()) {
            return ServiceIndicator.ENDED;
        }
        return ApprovedMode.indicator(mechanism, operation, parameters);
    }

    /** Whether keys on the curve may be created and used. */
    public boolean allows(NamedCurve curve) {
        return !approvedOnly || ApprovedMode.CURVES.contains(curve);
    }

    /** Whether an RSA key may be imported. */
    public boolean allowsRsa(BigInteger modulus, BigInteger exponent) {
        return allows(Mechanism.RSA_PKCS_KEY_PAIR_GEN, Operation.GENERATE_KEY_PAIR, modulus.bitLength())
                && allowsExponent(exponent);
    }

    /** Whether RSA keys with this public exponent may be imported and used. */
    public boolean allowsExponent(BigInteger exponent) {
        // FIPS 186-5, appendix A.1.1: odd, above 2^16 and below 2^256.
        return !approvedOnly || (exponent.testBit(0) && exponent.bitLength() > 16 && exponent.bitLength() <= 256);
    }
}
