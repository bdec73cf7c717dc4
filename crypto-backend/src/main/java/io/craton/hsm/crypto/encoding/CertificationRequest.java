package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyType;
import io.craton.hsm.core.object.NamedCurve;
import io.craton.hsm.core.object.ParameterSet;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** A certificate signing request (PKCS#10, RFC 2986), for a key that signs it elsewhere. Immutable. */
public final class CertificationRequest {
    private static final Octets EXTENSION_REQUEST = Octets.ofHex("06092a864886f70d01090e");
    private static final Octets SUBJECT_ALT_NAME = Octets.ofHex("0603551d11");

    // The tags of a GeneralName (RFC 5280, section 4.2.1.6).
    private static final int EMAIL = 0x81;
    private static final int DNS = 0x82;
    private static final int URI_NAME = 0x86;
    private static final int ADDRESS = 0x87;

    private static final String LABEL = "[A-Za-z0-9_-]{1,63}";
    private static final String HOST = "(" + LABEL + "\\.){0,32}" + LABEL;

    /** A mechanism, and the content of its AlgorithmIdentifier. */
    private record Scheme(Mechanism mechanism, Octets algorithm) {}

    private final Scheme scheme;
    private final byte[] info;

    private CertificationRequest(Scheme scheme, byte[] info) {
        this.scheme = scheme;
        this.info = info;
    }

    /**
     * @param key the attributes of a private key
     * @param names subject alternative names: DNS names, IP addresses, email addresses and URIs
     * @throws IllegalArgumentException with a message for operators if a name is malformed or the key cannot sign
     */
    public static CertificationRequest of(Attributes key, X500Principal subject, List<String> names) {
        Scheme scheme = key.keyType()
                .flatMap(type -> scheme(type, key))
                .orElseThrow(
                        () -> new IllegalArgumentException("Keys of this type cannot sign a certificate request."));
        byte[] publicKey =
                key.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow().toByteArray();
        byte[] attributes = names.isEmpty() ? new byte[0] : extensionRequest(names);
        return new CertificationRequest(
                scheme,
                Der.element(
                        Der.SEQUENCE,
                        Der.unsigned(new byte[1]),
                        subject.getEncoded(),
                        publicKey,
                        Der.element(Der.CONTEXT_0, attributes)));
    }

    /** RFC 4055, section 5; RFC 5758, section 3.2. The other algorithms have the identifier of their keys. */
    private static Optional<Scheme> scheme(KeyType type, Attributes key) {
        if (type == KeyType.RSA) {
            return Optional.of(new Scheme(Mechanism.SHA256_RSA_PKCS, Octets.ofHex("06092a864886f70d01010b0500")));
        }
        if (type == KeyType.EC) {
            return key.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of).map(curve -> switch (curve.bits()) {
                case 256 -> new Scheme(Mechanism.ECDSA_SHA256, Octets.ofHex("06082a8648ce3d040302"));
                case 384 -> new Scheme(Mechanism.ECDSA_SHA384, Octets.ofHex("06082a8648ce3d040303"));
                default -> new Scheme(Mechanism.ECDSA_SHA512, Octets.ofHex("06082a8648ce3d040304"));
            });
        }
        if (type.isStateful()) {
            return Optional.of(new Scheme(Mechanism.valueOf(type.name()), StatefulPublicKey.identifier(type)));
        }
        Map<KeyType, Mechanism> pure = Map.of(
                KeyType.EC_EDWARDS,
                Mechanism.EDDSA,
                KeyType.ML_DSA,
                Mechanism.ML_DSA,
                KeyType.SLH_DSA,
                Mechanism.SLH_DSA);
        return Optional.ofNullable(pure.get(type))
                .flatMap(mechanism -> ParameterSet.of(type, key).map(set -> new Scheme(mechanism, set.identifier())));
    }

    private static byte[] extensionRequest(List<String> names) {
        byte[] generalNames = Der.element(
                Der.SEQUENCE, names.stream().map(CertificationRequest::name).toArray(byte[][]::new));
        byte[] extension =
                Der.element(Der.SEQUENCE, SUBJECT_ALT_NAME.toByteArray(), Der.element(Der.OCTET_STRING, generalNames));
        return Der.element(
                Der.SEQUENCE,
                EXTENSION_REQUEST.toByteArray(),
                Der.element(Der.SET, Der.element(Der.SEQUENCE, extension)));
    }

    private static byte[] name(String name) {
        byte[] text = name.getBytes(StandardCharsets.US_ASCII);
        if (name.matches("[a-z][a-z0-9+.-]*://[!-~]+")) {
            return Der.element(URI_NAME, text);
        }
        if (name.matches("[!-?A-~]{1,64}@" + HOST)) {
            return Der.element(EMAIL, text);
        }
        if (name.matches("(\\*\\.)?" + HOST) && !name.matches("[0-9.]+")) {
            return Der.element(DNS, text);
        }
        try {
            if (name.matches("\\d{1,3}(\\.\\d{1,3}){3}|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+")) {
                return Der.element(ADDRESS, InetAddress.ofLiteral(name).getAddress());
            }
        } catch (IllegalArgumentException e) {
            // Reported below, like any other malformed name.
        }
        throw new IllegalArgumentException("\"" + name + "\" is not a DNS name, IP address, email address or URI.");
    }

    public Mechanism mechanism() {
        return scheme.mechanism();
    }

    /** The input of the signature. */
    public byte[] toBeSigned() {
        return info.clone();
    }

    /** @param signature as {@link #mechanism} returns it */
    public String pem(byte[] signature) {
        byte[] value = scheme.mechanism().algorithm() == Algorithm.ECDSA ? EcdsaSignature.toDer(signature) : signature;
        return PemText.of(
                "CERTIFICATE REQUEST",
                Der.element(
                        Der.SEQUENCE,
                        info,
                        Der.element(Der.SEQUENCE, scheme.algorithm().toByteArray()),
                        Der.element(Der.BIT_STRING, new byte[1], value)));
    }
}
