package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.token.TokenObject;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes a public key as a line of {@code authorized_keys} (RFC 4253, section 6.6; RFC 5656, section 3.1; RFC 8709). */
public final class OpenSshKey {
    private static final Set<NamedCurve> CURVES = EnumSet.of(NamedCurve.P_256, NamedCurve.P_384, NamedCurve.P_521);

    private OpenSshKey() {}

    /** Empty if the object has no public key of a type that OpenSSH knows. */
    public static Optional<String> of(TokenObject object) {
        try {
            Attributes key = KeyTemplates.publicKey(object.publicKey().toByteArray());
            // Applications choose labels, and a line break would start another entry.
            String comment = object.label().replaceAll("[^ -~]", "?");
            return fields(key).map(fields -> (line(fields) + " " + comment).strip());
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    private static Optional<List<byte[]>> fields(Attributes key) throws Der.MalformedException {
        if (key.keyType().orElseThrow() == KeyType.RSA) {
            return Optional.of(List.of(
                    ascii("ssh-rsa"), number(key, AttributeType.PUBLIC_EXPONENT), number(key, AttributeType.MODULUS)));
        }
        Octets parameters = key.bytes(AttributeType.EC_PARAMS).orElse(Octets.EMPTY);
        if (parameters.isEmpty()) {
            return Optional.empty();
        }
        byte[] point = new Der.Reader(
                        key.bytes(AttributeType.EC_POINT).orElseThrow().toByteArray())
                .enter(Der.OCTET_STRING)
                .rest();
        return parameters.equals(ParameterSet.ED25519.identifier())
                ? Optional.of(List.of(ascii("ssh-ed25519"), point))
                : NamedCurve.of(parameters)
                        .filter(CURVES::contains)
                        .map(curve -> "nistp" + curve.bits())
                        .map(name -> List.of(ascii("ecdsa-sha2-" + name), ascii(name), point));
    }

    private static String line(List<byte[]> fields) {
        ByteBuffer blob = ByteBuffer.allocate(
                fields.stream().mapToInt(field -> Integer.BYTES + field.length).sum());
        fields.forEach(field -> blob.putInt(field.length).put(field));
        return new String(fields.getFirst(), StandardCharsets.US_ASCII) + " "
                + Base64.getEncoder().encodeToString(blob.array());
    }

    private static byte[] number(Attributes key, AttributeType type) {
        return new BigInteger(1, key.bytes(type).orElseThrow().toByteArray()).toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
