package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a key signs certificates and certificate requests.
 *
 * @param algorithm the AlgorithmIdentifier
 */
public record SignatureScheme(Mechanism mechanism, Octets algorithm) {
    public static final SignatureScheme ECDSA_SHA256 =
            new SignatureScheme(Mechanism.ECDSA_SHA256, CertificateWriter.ECDSA_WITH_SHA256);

    /** These algorithms have the identifier of their keys. */
    private static final Map<KeyType, Mechanism> PURE = Map.of(
            KeyType.EC_EDWARDS, Mechanism.EDDSA, KeyType.ML_DSA, Mechanism.ML_DSA, KeyType.SLH_DSA, Mechanism.SLH_DSA);

    /** In order of preference. */
    private static final List<SignatureScheme> RSA = List.of(
            of(Mechanism.SHA256_RSA_PKCS, Octets.ofHex("06092a864886f70d01010b0500")),
            pss(Mechanism.SHA256_RSA_PKCS_PSS, "2.16.840.1.101.3.4.2.1"),
            pss(Mechanism.SHA384_RSA_PKCS_PSS, "2.16.840.1.101.3.4.2.2"),
            pss(Mechanism.SHA512_RSA_PKCS_PSS, "2.16.840.1.101.3.4.2.3"));

    /** RFC 4055, section 5; RFC 5758, section 3.2. Empty if keys of this type cannot sign certificates. */
    public static Optional<SignatureScheme> of(Attributes key) {
        KeyType type = key.keyType().orElseThrow();
        if (type == KeyType.RSA) {
            List<Mechanism> allowed = key.mechanisms(AttributeType.ALLOWED_MECHANISMS);
            return Optional.of(RSA.stream()
                    .filter(scheme -> allowed.contains(scheme.mechanism))
                    .findFirst()
                    .orElse(RSA.getFirst()));
        }
        if (type.isStateful()) {
            return Optional.of(of(Mechanism.valueOf(type.name()), StatefulPublicKey.identifier(type)));
        }
        if (type == KeyType.EC) {
            return key.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of).map(curve -> switch (curve.bits()) {
                case 256 -> ECDSA_SHA256;
                case 384 -> of(Mechanism.ECDSA_SHA384, Octets.ofHex("06082a8648ce3d040303"));
                default -> of(Mechanism.ECDSA_SHA512, Octets.ofHex("06082a8648ce3d040304"));
            });
        }
        return Optional.ofNullable(PURE.get(type))
                .flatMap(mechanism -> key.parameterSet(type).map(set -> of(mechanism, set.identifier())));
    }

    private static SignatureScheme of(Mechanism mechanism, Octets content) {
        return new SignatureScheme(mechanism, Octets.wrap(Der.sequence(List.of(content))));
    }

    /** RFC 4055, section 3.1, with the values of {@link #parameters}. */
    private static SignatureScheme pss(Mechanism mechanism, String hashIdentifier) {
        byte[] hash = Der.element(Der.SEQUENCE, Der.identifier(hashIdentifier), Der.element(Der.NULL));
        byte[] saltBytes = {(byte) mechanism.hash().orElseThrow().bytes()};
        byte[] parameters = Der.element(
                Der.SEQUENCE,
                Der.element(Der.CONTEXT_0, hash),
                Der.element(Der.CONTEXT_1, Der.element(Der.SEQUENCE, Der.identifier("1.2.840.113549.1.1.8"), hash)),
                Der.element(Der.CONTEXT_2, Der.unsigned(saltBytes)));
        return new SignatureScheme(
                mechanism, Octets.wrap(Der.element(Der.SEQUENCE, Der.identifier("1.2.840.113549.1.1.10"), parameters)));
    }

    /** The parameters of the mechanism. */
    public MechanismParameters parameters() {
        return mechanism
                .hash()
                .filter(_ -> mechanism.algorithm() == Algorithm.RSA_PSS)
                .<MechanismParameters>map(hash -> new MechanismParameters.Pss(hash, hash, hash.bytes()))
                .orElse(MechanismParameters.None.NONE);
    }

    /**
     * The complete certificate or request.
     *
     * @param signature as the mechanism returns it
     */
    public byte[] signed(byte[] toBeSigned, byte[] signature) {
        return CertificateWriter.signed(
                toBeSigned,
                algorithm,
                mechanism.algorithm() == Algorithm.ECDSA ? EcdsaSignature.toDer(signature) : signature);
    }
}
