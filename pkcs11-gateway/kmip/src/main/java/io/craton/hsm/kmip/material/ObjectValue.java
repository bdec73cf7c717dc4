package io.craton.hsm.kmip.material;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.file.KeyEncodings;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.CertificateType;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyCompressionType;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of a managed object. Closing it wipes the value.
 *
 * @param spec null unless it is a key
 * @param value a private key as PKCS#8, a public key as a SubjectPublicKeyInfo, and everything else as it is
 * @param form the structure of the object without its value. It has what the token does not know, such as the type of
 *     secret data and the format in which a key was registered.
 */
@SuppressWarnings("ArrayRecordComponent") // The value must be wipeable.
public record ObjectValue(ObjectClass kind, @Nullable KeySpec spec, byte[] value, Ttlv form) implements AutoCloseable {
    private static final Map<Tag, ObjectClass> KINDS = Map.of(
            Tag.SYMMETRIC_KEY,
            ObjectClass.SECRET_KEY,
            Tag.PRIVATE_KEY,
            ObjectClass.PRIVATE_KEY,
            Tag.PUBLIC_KEY,
            ObjectClass.PUBLIC_KEY,
            Tag.CERTIFICATE,
            ObjectClass.CERTIFICATE,
            Tag.SECRET_DATA,
            ObjectClass.DATA,
            Tag.OPAQUE_OBJECT,
            ObjectClass.DATA);

    /**
     * Copies the value from the structure of a managed object, which must not be wrapped. What the token cannot hold in a class
     * of its own becomes a {@link VerbatimObject}. A damaged key of a supported kind is refused.
     */
    public static ObjectValue read(Ttlv object) {
        ObjectClass kind = KINDS.get(object.tag());
        if (kind == null
                || (kind == ObjectClass.CERTIFICATE
                        && !object.get(Tag.CERTIFICATE_TYPE).is(CertificateType.X_509))
                || (object.has(Tag.KEY_BLOCK) && !KeyFormat.isKnown(kind, object.get(Tag.KEY_BLOCK)))) {
            return VerbatimObject.of(object);
        }
        try {
            ObjectValue read = converted(kind, object);
            if (read.isHeld()) {
                return read;
            }
            read.close();
        } catch (KmipError | Refusal e) {
            if (!declaresOtherPair(kind, object)) {
                throw e;
            }
        }
        return VerbatimObject.of(object);
    }

    private boolean isHeld() {
        return spec == null
                || (kind == ObjectClass.SECRET_KEY
                        ? spec.type().hasSecretKeysOf(value.length)
                        : KeyAlgorithms.isHeld(kind, spec));
    }

    /** Whether it says that it is a private or public key of an algorithm or size that the token does not have. */
    private static boolean declaresOtherPair(ObjectClass kind, Ttlv object) {
        if (kind != ObjectClass.PRIVATE_KEY && kind != ObjectClass.PUBLIC_KEY) {
            return false;
        }
        Ttlv block = outline(object.get(Tag.KEY_BLOCK));
        try {
            return block.find(Tag.CRYPTOGRAPHIC_ALGORITHM)
                    .map(it -> KeyAlgorithms.spec(it, block.find(Tag.CRYPTOGRAPHIC_LENGTH), Optional.empty()))
                    .filter(it -> !KeyAlgorithms.isHeld(kind, it))
                    .isPresent();
        } catch (KmipError | Refusal _) {
            return true;
        }
    }

    private static ObjectValue converted(ObjectClass kind, Ttlv object) {
        Ttlv form = formOf(object);
        if (!form.has(Tag.KEY_BLOCK)) {
            return new ObjectValue(
                    kind, null, object.get(valueTag(form)).bytes().clone(), form);
        }
        Ttlv block = object.get(Tag.KEY_BLOCK);
        block.allowOnly(
                Tag.KEY_FORMAT_TYPE,
                Tag.KEY_COMPRESSION_TYPE,
                Tag.KEY_VALUE,
                Tag.CRYPTOGRAPHIC_ALGORITHM,
                Tag.CRYPTOGRAPHIC_LENGTH);
        block.get(Tag.KEY_VALUE).allowOnly(Tag.KEY_MATERIAL, Tag.ATTRIBUTE, Tag.ATTRIBUTES);
        byte[] value = {};
        try {
            value = KeyFormat.of(kind, block.get(Tag.KEY_FORMAT_TYPE))
                    .read(block.get(Tag.KEY_VALUE).get(Tag.KEY_MATERIAL));
            return new ObjectValue(kind, kind.isKey() ? spec(kind, block, value) : null, value.clone(), form);
        } catch (Der.MalformedException e) {
            throw malformed(e);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    public static ObjectClass kindOf(Ttlv object) {
        return Optional.ofNullable(KINDS.get(object.tag()))
                .orElseThrow(() -> ResultReason.INVALID_OBJECT_TYPE.because(object + " is not supported."));
    }

    /** Builds the {@link #form} anew, so that nothing else of a request is stored. */
    public static Ttlv formOf(Ttlv object) {
        if (object.is(Tag.OPAQUE_OBJECT)) {
            return Tag.OPAQUE_OBJECT.of(enumeration(object.get(Tag.OPAQUE_DATA_TYPE)));
        }
        if (object.is(VerbatimObject.FORM)) {
            return object.withItems(Stream.concat(
                            Stream.of(object.get(ObjectType.class).item()),
                            object.all(Tag.KEY_BLOCK).stream().map(ObjectValue::outline))
                    .toList());
        }
        if (object.is(Tag.CERTIFICATE)) {
            return Tag.CERTIFICATE.of(CertificateType.X_509.item());
        }
        Ttlv block = outline(object.get(Tag.KEY_BLOCK));
        return object.is(Tag.SECRET_DATA)
                ? object.tag().of(enumeration(object.get(Tag.SECRET_DATA_TYPE)), block)
                : object.tag().of(block);
    }

    /** A Key Block with only its format, algorithm and length. */
    static Ttlv outline(Ttlv block) {
        List<Ttlv> kept = new ArrayList<>(List.of(enumeration(block.get(Tag.KEY_FORMAT_TYPE))));
        block.find(Tag.CRYPTOGRAPHIC_ALGORITHM).ifPresent(it -> kept.add(enumeration(it)));
        block.find(Tag.CRYPTOGRAPHIC_LENGTH).ifPresent(it -> kept.add(it.tag().of(it.integer())));
        return Tag.KEY_BLOCK.of(kept);
    }

    private static Ttlv enumeration(Ttlv item) {
        item.checkType(ItemType.ENUMERATION);
        return item;
    }

    private static KeySpec spec(ObjectClass kind, Ttlv block, byte[] value) throws Der.MalformedException {
        KeySpec spec = kind == ObjectClass.SECRET_KEY
                ? KeyAlgorithms.secret(block.get(Tag.CRYPTOGRAPHIC_ALGORITHM), value.length)
                : KeyEncodings.spec(kind == ObjectClass.PRIVATE_KEY, value);
        if (KeyAlgorithms.isStoredOnly(spec)) {
            // Nothing depends on its length. That of 3DES leaves out the parity, and Rook calls 1,024 bits 256.
            return spec;
        }
        boolean hasLength = spec.family().option() != KeySpec.Option.BITS
                || KeyAlgorithms.attributes(spec).containsAll(block.all(Tag.CRYPTOGRAPHIC_LENGTH));
        if (!hasLength
                || spec.type().isSecret() != (kind == ObjectClass.SECRET_KEY)
                || !block.all(Tag.CRYPTOGRAPHIC_ALGORITHM).stream().allMatch(it -> KeyAlgorithms.fits(it, spec))) {
            throw ResultReason.INVALID_FIELD.because(
                    "The key does not have the algorithm and length of its Key Block.");
        }
        return spec;
    }

    /**
     * Takes ownership of a value from the token.
     *
     * @param form empty unless the object was registered
     */
    public static ObjectValue of(ObjectClass kind, @Nullable KeySpec spec, byte[] value, Optional<Ttlv> form) {
        return new ObjectValue(kind, spec, value, form.orElseGet(() -> usualForm(kind, spec)));
    }

    private static Ttlv usualForm(ObjectClass kind, @Nullable KeySpec spec) {
        Ttlv block = Tag.KEY_BLOCK.of(defaultFormat(kind, spec));
        return switch (kind) {
            case SECRET_KEY -> Tag.SYMMETRIC_KEY.of(block);
            case PRIVATE_KEY -> Tag.PRIVATE_KEY.of(block);
            case PUBLIC_KEY -> Tag.PUBLIC_KEY.of(block);
            case CERTIFICATE -> Tag.CERTIFICATE.of(CertificateType.X_509.item());
            default -> Tag.SECRET_DATA.of(SecretDataType.PASSWORD.item(), block);
        };
    }

    /** The KeyFormatType of an object that was not registered. */
    public static Ttlv defaultFormat(ObjectClass kind, @Nullable KeySpec spec) {
        return KeyFormat.usual(kind, spec).item();
    }

    /** The KeyFormatType of the form. */
    public Ttlv format() {
        return form.find(Tag.KEY_BLOCK).map(it -> it.get(Tag.KEY_FORMAT_TYPE)).orElseGet(KeyFormatType.RAW::item);
    }

    /** The structure of the managed object with a copy of the value, in the chosen KeyFormatType or else in its own. */
    public Ttlv write(Optional<Ttlv> chosen) {
        if (form.is(VerbatimObject.FORM)) {
            return VerbatimObject.structure(this, chosen);
        }
        Ttlv format = chosen.orElseGet(this::format);
        Ttlv material = encoded(format);
        if (!form.has(Tag.KEY_BLOCK)) {
            return form.tag().of(form.items().getFirst(), material.under(valueTag(form)));
        }
        return withKeyValue(format, Tag.KEY_VALUE.of(material));
    }

    /** The same with this form of the point, if it is an EC public key. */
    public Ttlv write(Optional<Ttlv> chosen, KeyCompressionType compression) {
        if (kind != ObjectClass.PUBLIC_KEY
                || spec == null
                || spec.type() != KeyType.EC
                || compression == KeyCompressionType.EC_PUBLIC_KEY_TYPE_UNCOMPRESSED) {
            return write(chosen);
        }
        if (compression == KeyCompressionType.EC_PUBLIC_KEY_TYPE_X9_62_COMPRESSED_CHAR2) {
            throw ResultReason.KEY_COMPRESSION_TYPE_NOT_SUPPORTED.because("The curve has a prime field.");
        }
        try {
            byte[] info =
                    KeyEncodings.compressed(value, compression == KeyCompressionType.EC_PUBLIC_KEY_TYPE_X9_62_HYBRID);
            Ttlv object = new ObjectValue(kind, spec, info, form).write(chosen);
            List<Ttlv> block = new ArrayList<>(object.get(Tag.KEY_BLOCK).items());
            block.add(1, compression.item());
            return withBlock(object, block);
        } catch (Der.MalformedException e) {
            throw malformed(e);
        }
    }

    /** The structure of the managed object around a Key Value. */
    public Ttlv withKeyValue(Ttlv format, Ttlv keyValue) {
        List<Ttlv> block = new ArrayList<>(List.of(format, keyValue));
        Ttlv registered = form.get(Tag.KEY_BLOCK);
        Ttlv actual = Tag.KEY_BLOCK.of(spec == null ? List.of() : KeyAlgorithms.attributes(spec));
        registered
                .find(Tag.CRYPTOGRAPHIC_ALGORITHM)
                .or(() -> actual.find(Tag.CRYPTOGRAPHIC_ALGORITHM))
                .ifPresent(block::add);
        (KeyAlgorithms.isStoredOnly(spec) ? Stream.of(registered, actual) : Stream.of(actual, registered))
                .flatMap(it -> it.find(Tag.CRYPTOGRAPHIC_LENGTH).stream())
                .findFirst()
                .ifPresent(block::add);
        return withBlock(form, block);
    }

    /** A structure or form whose Key Block has these items. */
    public static Ttlv withBlock(Ttlv object, List<Ttlv> block) {
        return object.withItems(object.items().stream()
                .map(it -> it.is(Tag.KEY_BLOCK) ? it.withItems(block) : it)
                .toList());
    }

    /** The attribute Digest: SHA-256 of the bytes, or of the encoding of a transparent key (KMIP 1.4, section 3.17). */
    public Ttlv digest(KeyOperations token) {
        Ttlv material = form.is(VerbatimObject.FORM) ? VerbatimObject.material(this) : encoded(format());
        byte[] bytes = material.type() == ItemType.STRUCTURE ? TtlvCodec.encode(material) : material.bytes();
        try {
            return Tag.DIGEST.of(
                    HashingAlgorithm.SHA_256.item(), Tag.DIGEST_VALUE.of(token.digest(Hash.SHA_256, bytes)), format());
        } finally {
            Arrays.fill(bytes, (byte) 0);
            material.wipe();
        }
    }

    private Ttlv encoded(Ttlv name) {
        KeyFormat format = KeyFormat.of(kind, name);
        if (!format.fits(spec)) {
            throw KeyFormat.unsupported(name);
        }
        try {
            return format.write(value);
        } catch (Der.MalformedException e) {
            throw malformed(e);
        }
    }

    private static Tag valueTag(Ttlv form) {
        return form.is(Tag.CERTIFICATE) ? Tag.CERTIFICATE_VALUE : Tag.OPAQUE_DATA_VALUE;
    }

    private static KmipError malformed(Der.MalformedException cause) {
        return ResultReason.INVALID_FIELD.because("The key is not valid in its format: " + cause.getMessage() + ".");
    }

    @Override
    public void close() {
        Arrays.fill(value, (byte) 0);
    }
}
