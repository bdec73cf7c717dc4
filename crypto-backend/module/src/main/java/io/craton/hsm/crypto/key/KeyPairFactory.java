package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.KeyGeneration;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.Failures;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.stateful.TreeCache;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Generates key pairs. Each must pass the pairwise consistency test before it is returned (FIPS 140-3, section 10.3.B).
 */
public final class KeyPairFactory {
    private final Backends backends;
    private final SecretMemory secrets;
    private final PairwiseCheck pairCheck;
    private final OctetKeyImport octetKeys;
    private final StatefulKeyFactory statefulKeys;

    public KeyPairFactory(
            Backends backends,
            SecretMemory secrets,
            PairwiseCheck pairCheck,
            OctetKeyImport octetKeys,
            TreeCache trees) {
        this.backends = backends;
        this.secrets = secrets;
        this.pairCheck = pairCheck;
        this.octetKeys = octetKeys;
        this.statefulKeys = new StatefulKeyFactory(secrets, pairCheck, trees);
    }

    public Outcome<GeneratedKeyPair> generate(Mechanism mechanism, KeyPairParameters parameters) {
        return switch (parameters) {
            case KeyPairParameters.Rsa rsa
            when mechanism == Mechanism.RSA_PKCS_KEY_PAIR_GEN && pairCheck.canTest(KeyType.RSA) -> generateRsa(rsa);
            case KeyPairParameters.Ec ec
            when mechanism == Mechanism.EC_KEY_PAIR_GEN && pairCheck.canTest(KeyType.EC) -> generateEc(ec);
            case KeyPairParameters.Octet(ParameterSet set)
            when mechanism.accepts(set.keyType())
                    && mechanism.algorithm() == Algorithm.OCTET_KEY_PAIR
                    && backends.have(mechanism) -> octetKeys.generate(set);
            case KeyPairParameters.Stateful(StatefulScheme scheme)
            when mechanism.accepts(scheme.keyType())
                    && mechanism.algorithm() == Algorithm.STATEFUL_KEY_PAIR
                    && backends.have(mechanism) -> statefulKeys.generate(scheme);
            case KeyPairParameters.Rsa _,
                    KeyPairParameters.Ec _,
                    KeyPairParameters.Octet _,
                    KeyPairParameters.Stateful _ -> Outcome.refused(Fault.MECHANISM_INVALID);
        };
    }

    private Outcome<GeneratedKeyPair> generateRsa(KeyPairParameters.Rsa wanted) {
        BigInteger exponent = new BigInteger(1, wanted.publicExponent().toByteArray());
        Throwable last = null;
        for (Backend backend : backends.forMechanism(Mechanism.RSA_PKCS_KEY_PAIR_GEN)) {
            KeyPair pair;
            try {
                pair = backend.generateRsa(wanted.modulusBits(), exponent, ModuleRandom.secure());
            } catch (GeneralSecurityException | RuntimeException | AssertionError e) {
                // Try the next backend: this one may not accept the exponent. ACCP reports that with its own exception
                // type.
                last = e;
                continue;
            }
            return rsa(pair);
        }
        return last instanceof InvalidAlgorithmParameterException
                ? Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID)
                : Failures.refusal(
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN, null, last == null ? new IllegalStateException() : last);
    }

    private Outcome<GeneratedKeyPair> rsa(KeyPair pair) {
        RSAPublicKey publicKey = (RSAPublicKey) pair.getPublic();
        Attributes facts = rsaAttributes(publicKey.getModulus(), publicKey.getPublicExponent()).toBuilder()
                .put(AttributeType.MODULUS_BITS, publicKey.getModulus().bitLength())
                .build();
        byte[] pkcs8 = pair.getPrivate().getEncoded();
        UsableKey.destroy(pair.getPrivate());
        UsableKey.destroy(publicKey);
        return checked(KeyType.RSA, facts, pkcs8);
    }

    /** The attributes that public and private RSA keys share. */
    public static Attributes rsaAttributes(BigInteger modulus, BigInteger publicExponent) {
        byte[] n = Der.minimal(modulus.toByteArray());
        byte[] e = Der.minimal(publicExponent.toByteArray());
        return Attributes.builder()
                .put(AttributeType.MODULUS, Octets.wrap(n))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.wrap(e))
                .put(AttributeType.PUBLIC_KEY_INFO, Octets.wrap(RsaEncoding.spki(n, e)))
                .build();
    }

    private Outcome<GeneratedKeyPair> generateEc(KeyPairParameters.Ec wanted) {
        Optional<EcCurve> curve = EcCurve.ofParams(wanted.ecParams());
        Optional<Backend> backend = curve.flatMap(backends::having);
        if (backend.isEmpty()) {
            return Outcome.refused(Fault.CURVE_NOT_SUPPORTED);
        }
        try {
            return ec(curve.get(), backend.get().generateEc(curve.get().name().jcaName(), ModuleRandom.secure()));
        } catch (GeneralSecurityException | Der.MalformedException | AssertionError e) {
            return Failures.refusal(Mechanism.EC_KEY_PAIR_GEN, null, e);
        }
    }

    private Outcome<GeneratedKeyPair> ec(EcCurve curve, KeyPair pair) throws Der.MalformedException {
        ECPublicKey publicKey = (ECPublicKey) pair.getPublic();
        byte[] point = curve.uncompressed(
                publicKey.getW().getAffineX(), publicKey.getW().getAffineY());
        byte[] encoded = pair.getPrivate().getEncoded();
        UsableKey.destroy(pair.getPrivate());
        UsableKey.destroy(publicKey);
        try {
            Attributes facts = ecAttributes(curve, point).toBuilder()
                    .put(AttributeType.EC_POINT, EcCurve.ecPoint(point))
                    .build();
            return checked(KeyType.EC, facts, curve.pkcs8(curve.scalar(encoded), point));
        } finally {
            Secrets.wipe(encoded);
        }
    }

    /** The attributes that public and private EC keys share. */
    static Attributes ecAttributes(EcCurve curve, byte[] point) {
        return Attributes.builder()
                .put(AttributeType.EC_PARAMS, curve.name().ecParams())
                .put(AttributeType.PUBLIC_KEY_INFO, Octets.wrap(curve.spki(point)))
                .build();
    }

    private Outcome<GeneratedKeyPair> checked(KeyType type, Attributes facts, byte[] pkcs8) {
        return secrets.hold(pkcs8).flatMap(material -> {
            if (pairCheck.checkGeneratedPair(type, facts, material)) {
                return Outcome.done(new GeneratedKeyPair(facts, material));
            }
            material.close();
            return Outcome.refused(Fault.DEVICE_ERROR);
        });
    }

    public Outcome<Secret> generateSecret(KeyType type, int bytes, RandomBytes random) {
        if (!type.isSecret()) {
            return Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
        }
        if (!type.hasSecretKeysOf(bytes)) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        byte[] value = new byte[bytes];
        random.fill(value);
        return secrets.hold(value);
    }

    /** Fills an array with random bytes. */
    public interface RandomBytes {
        void fill(byte[] target);
    }

    /** The fault if the policy does not allow generating this key pair, otherwise null. */
    public static @Nullable Fault refusal(MechanismPolicy policy, Mechanism mechanism, KeyPairParameters parameters) {
        if (!policy.serves(mechanism, Operation.GENERATE_KEY_PAIR)) {
            return Fault.MECHANISM_INVALID;
        }
        if (mechanism == Mechanism.RSA_PKCS_KEY_PAIR_GEN
                && parameters instanceof KeyPairParameters.Rsa(int bits, Octets exponent)) {
            if (!KeyGeneration.RSA_BITS.contains(bits)
                    || !policy.allows(mechanism, Operation.GENERATE_KEY_PAIR, bits)) {
                return Fault.KEY_SIZE_RANGE;
            }
            return MechanismPolicy.APPROVED.allowsExponent(new BigInteger(1, exponent.toByteArray()))
                    ? null
                    : Fault.ATTRIBUTE_VALUE_INVALID;
        }
        if (!policy.approvedOnly() || !(parameters instanceof KeyPairParameters.Ec(var ecParams))) {
            return null;
        }
        return NamedCurve.of(ecParams).filter(policy::allows).isPresent() ? null : Fault.CURVE_NOT_SUPPORTED;
    }

    /** The fault if the policy does not allow generating this secret key, otherwise null. */
    public static @Nullable Fault refusal(MechanismPolicy policy, KeyType type, int bytes) {
        for (Mechanism mechanism : Mechanism.values()) {
            if (mechanism.algorithm() == Algorithm.SECRET_KEY && mechanism.accepts(type)) {
                if (!policy.serves(mechanism, Operation.GENERATE)) {
                    return Fault.MECHANISM_INVALID;
                }
                return policy.allows(mechanism, Operation.GENERATE, bytes) ? null : Fault.KEY_SIZE_RANGE;
            }
        }
        return Fault.KEY_TYPE_INCONSISTENT;
    }
}
