package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.Failures;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Map;
import java.util.Optional;

/** Imports EC keys from a template. */
final class EcImport {
    /** The longest scalar of any curve, plus the sign byte that some clients send. */
    private static final int MAX_SCALAR_BYTES = 66 + 1;

    private final Backends backends;
    private final SecretMemory secrets;
    private final PairwiseCheck pairCheck;

    EcImport(Backends backends, SecretMemory secrets, PairwiseCheck pairCheck) {
        this.backends = backends;
        this.secrets = secrets;
        this.pairCheck = pairCheck;
    }

    private Outcome<EcCurve> curve(Attributes attributes) {
        Optional<Octets> params = attributes.bytes(AttributeType.EC_PARAMS);
        if (params.isEmpty()) {
            return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
        }
        return EcCurve.ofParams(params.get())
                .filter(curve -> backends.having(curve).isPresent())
                .map(Outcome::done)
                .orElseGet(() -> Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
    }

    Outcome<KeyImport> importPublic(Attributes attributes) {
        return curve(attributes).flatMap(curve -> {
            Optional<Octets> given = attributes.bytes(AttributeType.EC_POINT);
            if (given.isEmpty()) {
                return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
            }
            return curve.point(given.get())
                    .map(point -> Outcome.done(new KeyImport(publicFacts(curve, point), Optional.empty())))
                    .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
        });
    }

    private static Attributes publicFacts(EcCurve curve, byte[] point) {
        return KeyPairFactory.ecAttributes(curve, point).toBuilder()
                .put(AttributeType.EC_POINT, EcCurve.ecPoint(point))
                .build();
    }

    Outcome<KeyImport> importPrivate(Attributes attributes, Map<AttributeType, Secret> material) {
        if (!pairCheck.canTest(KeyType.EC)) {
            return Outcome.refused(Fault.CURVE_NOT_SUPPORTED);
        }
        return curve(attributes).flatMap(curve -> {
            Secret value = material.get(AttributeType.VALUE);
            if (value == null) {
                return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
            }
            if (value.length() > MAX_SCALAR_BYTES) {
                return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
            }
            return value.withBytes(bytes -> curve.scalarOf(bytes.clone()))
                    .map(scalar -> withPoint(curve, scalar, attributes.bytes(AttributeType.EC_POINT)))
                    .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
        });
    }

    private Outcome<KeyImport> withPoint(EcCurve curve, byte[] scalar, Optional<Octets> expectedPoint) {
        try {
            return publicPoint(curve, scalar).flatMap(point -> {
                Attributes facts = KeyPairFactory.ecAttributes(curve, point);
                if (expectedPoint.isPresent()
                        && !expectedPoint
                                .flatMap(curve::point)
                                .map(Octets::wrap)
                                .equals(Optional.of(Octets.wrap(point)))) {
                    return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
                }
                return secrets.hold(curve.pkcs8(scalar, point)).map(held -> new KeyImport(facts, Optional.of(held)));
            });
        } catch (GeneralSecurityException | AssertionError e) {
            return Failures.refusal(Mechanism.EC_KEY_PAIR_GEN, null, e);
        } finally {
            Secrets.wipe(scalar);
        }
    }

    /**
     * Computes the public point without multiplying by a secret in Java. Key agreement with the generator yields the x
     * coordinate, using the backend's constant-time code. The pairwise test then selects one of the two points with
     * that coordinate.
     */
    private Outcome<byte[]> publicPoint(EcCurve curve, byte[] scalar) throws GeneralSecurityException {
        Backend backend = backends.having(curve).orElseThrow();
        byte[] pkcs8 = curve.pkcs8WithoutPoint(scalar);
        byte[] x = agreeWithGenerator(backend, curve, pkcs8);
        return secrets.hold(pkcs8).flatMap(material -> {
            try (material) {
                for (byte[] point : curve.pointsWithX(x)) {
                    if (pairCheck.isPair(KeyType.EC, publicFacts(curve, point), material)) {
                        return Outcome.done(point);
                    }
                }
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
        });
    }

    private static byte[] agreeWithGenerator(Backend backend, EcCurve curve, byte[] pkcs8)
            throws GeneralSecurityException {
        PrivateKey own = backend.privateKey(Backend.Family.EC, pkcs8);
        try {
            return backend.agreeEc(own, backend.publicKey(Backend.Family.EC, curve.spki(curve.generator())));
        } finally {
            UsableKey.destroy(own);
        }
    }
}
