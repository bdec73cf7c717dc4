package io.craton.hsm.kmip.material;

import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.file.KeyEncodings;
import io.craton.hsm.keys.file.Pkcs8;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between a KeyMaterial and the value of an {@link ObjectValue}. Results are new arrays. */
enum KeyFormat {
    SYMMETRIC(ObjectClass.SECRET_KEY, null, KeyFormatType.RAW, KeyFormatType.OPAQUE),
    SYMMETRIC_FIELD(ObjectClass.SECRET_KEY, null, KeyFormatType.TRANSPARENT_SYMMETRIC_KEY),
    SECRET_DATA(ObjectClass.DATA, null, KeyFormatType.OPAQUE, KeyFormatType.RAW),
    CERTIFICATE(ObjectClass.CERTIFICATE, null, KeyFormatType.RAW, KeyFormatType.X_509),
    PRIVATE_PKCS1(ObjectClass.PRIVATE_KEY, KeyType.RSA, KeyFormatType.PKCS_1),
    PRIVATE_INFO(ObjectClass.PRIVATE_KEY, null, KeyFormatType.PKCS_8),
    PRIVATE_SEC1(ObjectClass.PRIVATE_KEY, KeyType.EC, KeyFormatType.EC_PRIVATE_KEY),
    PRIVATE_NUMBERS(ObjectClass.PRIVATE_KEY, KeyType.RSA, KeyFormatType.TRANSPARENT_RSA_PRIVATE_KEY),
    SCALAR(
            ObjectClass.PRIVATE_KEY,
            KeyType.EC,
            KeyFormatType.TRANSPARENT_EC_PRIVATE_KEY,
            KeyFormatType.TRANSPARENT_ECDSA_PRIVATE_KEY,
            KeyFormatType.TRANSPARENT_ECDH_PRIVATE_KEY),
    PUBLIC_PKCS1(ObjectClass.PUBLIC_KEY, KeyType.RSA, KeyFormatType.PKCS_1),
    PUBLIC_INFO(ObjectClass.PUBLIC_KEY, null, KeyFormatType.X_509),
    PUBLIC_NUMBERS(ObjectClass.PUBLIC_KEY, KeyType.RSA, KeyFormatType.TRANSPARENT_RSA_PUBLIC_KEY),
    POINT(
            ObjectClass.PUBLIC_KEY,
            KeyType.EC,
            KeyFormatType.TRANSPARENT_EC_PUBLIC_KEY,
            KeyFormatType.TRANSPARENT_ECDSA_PUBLIC_KEY,
            KeyFormatType.TRANSPARENT_ECDH_PUBLIC_KEY);

    /** In the order of PKCS#1. A public key has the first two. */
    private static final List<Tag> RSA_NUMBERS = List.of(
            Tag.MODULUS,
            Tag.PUBLIC_EXPONENT,
            Tag.PRIVATE_EXPONENT,
            Tag.P,
            Tag.Q,
            Tag.PRIME_EXPONENT_P,
            Tag.PRIME_EXPONENT_Q,
            Tag.CRT_COEFFICIENT);

    /** Far more than any key needs, and less than the DER encoder can take. */
    private static final int MAX_KEY_BYTES = 16 * 1024;

    private final ObjectClass kind;
    private final @Nullable KeyType onlyType;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<KeyFormatType> names;

    KeyFormat(ObjectClass kind, @Nullable KeyType onlyType, KeyFormatType... names) {
        this.kind = kind;
        this.onlyType = onlyType;
        this.names = List.of(names);
    }

    static KeyFormat of(ObjectClass kind, Ttlv name) {
        return find(kind, name).orElseThrow(() -> unsupported(name));
    }

    private static Optional<KeyFormat> find(ObjectClass kind, Ttlv name) {
        return Stream.of(values())
                .filter(it -> it.kind == kind && it.names.stream().anyMatch(name::is))
                .findFirst();
    }

    /** Whether a Key Block has a known format, with all the fields that the token needs. */
    static boolean isKnown(ObjectClass kind, Ttlv block) {
        return find(kind, block.get(Tag.KEY_FORMAT_TYPE))
                .filter(it -> it != PRIVATE_NUMBERS
                        || RSA_NUMBERS.stream()
                                .allMatch(block.get(Tag.KEY_VALUE).get(Tag.KEY_MATERIAL)::has))
                .isPresent();
    }

    /** The first name in the first row that fits. */
    static KeyFormatType usual(ObjectClass kind, @Nullable KeySpec spec) {
        return Stream.of(values())
                .filter(it -> it.kind == kind && it.fits(spec))
                .findFirst()
                .orElseThrow()
                .names
                .getFirst();
    }

    static KmipError unsupported(Ttlv name) {
        return ResultReason.KEY_FORMAT_TYPE_NOT_SUPPORTED.because(
                "The format " + name.valueName() + " is not supported for this object.");
    }

    boolean fits(@Nullable KeySpec spec) {
        return onlyType == null || (spec != null && spec.type() == onlyType);
    }

    byte[] read(Ttlv material) throws Der.MalformedException {
        if (kind.isKey() && TtlvCodec.size(material) > MAX_KEY_BYTES) {
            throw new Der.MalformedException("it is too large");
        }
        return switch (this) {
            case SYMMETRIC, SECRET_DATA, CERTIFICATE, PRIVATE_INFO, PUBLIC_INFO ->
                material.bytes().clone();
            case SYMMETRIC_FIELD -> material.get(Tag.KEY).bytes().clone();
            case PRIVATE_PKCS1, PUBLIC_PKCS1 -> KeyEncodings.ofPkcs1(this == PRIVATE_PKCS1, material.bytes());
            case PRIVATE_SEC1 -> KeyEncodings.ofSec1(material.bytes());
            case PRIVATE_NUMBERS -> KeyEncodings.ofRsa(numbers(material, RSA_NUMBERS));
            case PUBLIC_NUMBERS -> KeyEncodings.ofRsa(numbers(material, RSA_NUMBERS.subList(0, 2)));
            case SCALAR -> KeyEncodings.ofScalar(KeyAlgorithms.curve(material), number(material.get(Tag.D)));
            case POINT ->
                KeyEncodings.ofPoint(
                        KeyAlgorithms.curve(material),
                        material.get(Tag.Q_STRING).bytes());
        };
    }

    Ttlv write(byte[] value) throws Der.MalformedException {
        Tag material = Tag.KEY_MATERIAL;
        return switch (this) {
            case SYMMETRIC, SECRET_DATA, CERTIFICATE, PRIVATE_INFO, PUBLIC_INFO -> material.of(value.clone());
            case SYMMETRIC_FIELD -> material.of(Tag.KEY.of(value.clone()));
            case PRIVATE_PKCS1, PRIVATE_SEC1 -> material.of(Pkcs8.traditional(value));
            case PUBLIC_PKCS1 -> material.of(KeyEncodings.publicValue(value));
            case PRIVATE_NUMBERS, PUBLIC_NUMBERS ->
                material.of(items(KeyEncodings.rsaNumbers(this == PRIVATE_NUMBERS, value)));
            case SCALAR ->
                material.of(
                        KeyAlgorithms.curve(KeyEncodings.spec(true, value)), item(Tag.D, KeyEncodings.scalar(value)));
            case POINT ->
                material.of(
                        KeyAlgorithms.curve(KeyEncodings.spec(false, value)),
                        Tag.Q_STRING.of(KeyEncodings.publicValue(value)));
        };
    }

    private static List<BigInteger> numbers(Ttlv material, List<Tag> tags) {
        return tags.stream().map(material::get).map(KeyFormat::number).toList();
    }

    private static List<Ttlv> items(List<BigInteger> numbers) {
        List<Ttlv> items = new ArrayList<>();
        numbers.forEach(it -> items.add(item(RSA_NUMBERS.get(items.size()), it)));
        if (items.size() > 2) {
            // KMIP has the private exponent before the public one.
            Collections.swap(items, 1, 2);
        }
        return items;
    }

    private static BigInteger number(Ttlv item) {
        byte[] magnitude = item.magnitude();
        BigInteger number = new BigInteger(1, magnitude);
        Arrays.fill(magnitude, (byte) 0);
        return number;
    }

    private static Ttlv item(Tag tag, BigInteger number) {
        byte[] magnitude = number.toByteArray();
        Ttlv item = tag.bigInteger(magnitude);
        Arrays.fill(magnitude, (byte) 0);
        return item;
    }
}
