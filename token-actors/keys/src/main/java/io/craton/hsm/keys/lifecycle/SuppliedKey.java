package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.file.Pkcs8;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The value of a private or secret key that a caller imports. Closing it wipes the value. Not thread-safe. */
public final class SuppliedKey implements AutoCloseable {
    private final Template key;

    private final List<Template> certificates;

    /** Takes ownership of the template of a private or secret key. The certificates are those of its public key. */
    public SuppliedKey(Template key, List<Template> certificates) {
        this.key = key;
        this.certificates = List.copyOf(certificates);
    }

    /** Takes ownership of the value. */
    public static SuppliedKey ofSecretKey(KeyType type, Secret value) {
        Attributes kind =
                Attributes.builder().put(ObjectClass.SECRET_KEY).put(type).build();
        return new SuppliedKey(Template.of(kind, Map.of(AttributeType.VALUE, value)), List.of());
    }

    /**
     * Reads an unencrypted PKCS#8 key (RFC 5958), which the caller wipes.
     *
     * @throws Refusal if it is malformed or its algorithm is not supported
     */
    public static SuppliedKey ofPkcs8(byte[] encoded, SecretStore secrets) {
        try {
            return new SuppliedKey(KeyTemplates.privateKey("PRIVATE KEY", encoded, secrets), List.of());
        } catch (Der.MalformedException e) {
            throw Refusal.malformed("The key cannot be imported: " + e.getMessage() + ".");
        }
    }

    /**
     * Takes a secret key, the scalar of an EC key or the seed of an EdDSA key, and wipes the array.
     *
     * @throws Refusal if the value is far too long
     */
    public static SuppliedKey ofValue(KeySpec spec, byte[] value, SecretStore secrets) {
        Attributes kind = spec.type().isSecret()
                ? Attributes.builder().put(ObjectClass.SECRET_KEY).build()
                : spec.parameters().toBuilder().put(ObjectClass.PRIVATE_KEY).build();
        try {
            return new SuppliedKey(
                    KeyTemplates.withMaterial(
                            kind.toBuilder().put(spec.type()).build(), Map.of(AttributeType.VALUE, value), secrets),
                    List.of());
        } catch (Der.MalformedException e) {
            throw Refusal.malformed("The key cannot be imported: " + e.getMessage() + ".");
        }
    }

    /** @throws Refusal if the numbers are no RSA key */
    public static SuppliedKey ofRsa(BigInteger e, BigInteger d, BigInteger p, BigInteger q, SecretStore secrets) {
        if (Stream.of(e, d, p, q).anyMatch(it -> it.compareTo(BigInteger.TWO) < 0)
                || !p.gcd(q).equals(BigInteger.ONE)) {
            throw Refusal.malformed("The key cannot be imported: its numbers are not those of an RSA key.");
        }
        byte[] encoded = Pkcs8.ofRsa(e, d, p, q);
        try {
            return ofPkcs8(encoded, secrets);
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    /**
     * The same key with the key of 32 bytes for its HMACs, which otherwise follows from its value. The result takes
     * ownership of that, and replaces this object.
     */
    public SuppliedKey withHmacKey(Secret hmacKey) {
        Map<AttributeType, Secret> material = new EnumMap<>(key.keyMaterial());
        material.put(AttributeType.VENDOR_HMAC_KEY, hmacKey);
        return new SuppliedKey(Template.of(key.attributes(), material), certificates);
    }

    public KeyType type() {
        return key.attributes().keyType().orElseThrow();
    }

    /** The private or secret key alone. It shares the value with this object. */
    public Template template() {
        return key;
    }

    /** The private or secret key, and its certificates. They share the value with this object. */
    List<Template> templates() {
        return Stream.concat(Stream.of(key), certificates.stream()).toList();
    }

    /** The attributes that the private or secret key would have in the token. */
    Attributes check(TokenAccess token, Function<ObjectClass, Attributes> chosen) {
        return new ObjectCreator(token).check(Template.of(with(key.attributes(), chosen), key.keyMaterial()));
    }

    /** The templates of the key, its public key and its certificates. They share the value with this object. */
    List<Template> parts(TokenAccess token, Function<ObjectClass, Attributes> chosen) {
        Template main = Template.of(with(key.attributes(), chosen), key.keyMaterial());
        if (type().isSecret()) {
            return List.of(main);
        }
        Octets info = check(token, chosen).bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
        Template publicKey = Template.of(with(ObjectCreator.publicKey(info), chosen));
        return Stream.concat(Stream.of(main, publicKey), certificates.stream()).toList();
    }

    private static Attributes with(Attributes value, Function<ObjectClass, Attributes> chosen) {
        return Successor.withoutSize(chosen.apply(value.objectClass().orElseThrow())).toBuilder()
                .putAll(value)
                .build();
    }

    @Override
    public void close() {
        key.close();
    }
}
