package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitEstablishment;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectCreation;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.EncodingOption;
import io.craton.hsm.kmip.ttlv.value.KeyCompressionType;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.KeyWrapType;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kmip.ttlv.value.WrappingMethod;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads managed objects from requests and writes them to responses, wrapped or plain (KMIP 1.4, sections 2.1.5 and
 * 2.1.6).
 */
public final class KeyWrapping {
    private static final Set<Algorithm> ALGORITHMS =
            Set.of(Algorithm.AES_KW, Algorithm.AES_KWP, Algorithm.AES_GCM, Algorithm.RSA_OAEP);

    private final Ttlv description;
    private final KmipObject key;
    private final ExplicitEstablishment establishment;
    private final CipherChoice cipher;

    /** Whether the whole Key Value is wrapped in its TTLV encoding, and not only the bytes of its Key Material. */
    private final boolean isEncoded;

    /** @param description a Key Wrapping Specification, or Key Wrapping Data */
    private KeyWrapping(KmipCall call, Ttlv description) {
        if (!description.get(Tag.WRAPPING_METHOD).is(WrappingMethod.ENCRYPT)) {
            throw CryptoParameters.unsupported(description.get(Tag.WRAPPING_METHOD));
        }
        Ttlv information = description.get(Tag.ENCRYPTION_KEY_INFORMATION);
        this.description = description;
        this.key = KmipObject.lookUp(
                        call, information.get(Tag.UNIQUE_IDENTIFIER).text())
                .orElseThrow(() -> ResultReason.WRAPPING_OBJECT_NOT_FOUND.because(
                        "There is no such wrapping key, or the application has no grant for it."));
        key.requireOnline();
        this.establishment = new ExplicitEstablishment(call.keys(), key.stored());
        this.cipher = CryptoParameters.of(information, key)
                .cipher(description, description.is(Tag.KEY_WRAPPING_SPECIFICATION));
        this.isEncoded = description.find(EncodingOption.class).orElse(EncodingOption.TTLV_ENCODING)
                == EncodingOption.TTLV_ENCODING;
        if (!ALGORITHMS.contains(cipher.algorithm())) {
            throw ResultReason.UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS.because(
                    "Wrapping needs NIST Key Wrap, AES Key Wrap Padding, GCM or OAEP.");
        }
    }

    /** The structure of an object as the payload of a Get or Export asks for it. */
    public static Ttlv read(KmipCall call, KmipObject object, Ttlv payload) {
        payload.allowOnly(
                Tag.UNIQUE_IDENTIFIER,
                Tag.KEY_FORMAT_TYPE,
                Tag.KEY_WRAP_TYPE,
                Tag.KEY_COMPRESSION_TYPE,
                Tag.KEY_WRAPPING_SPECIFICATION);
        if (!payload.all(Tag.KEY_COMPRESSION_TYPE).stream()
                .allMatch(it -> it.is(KeyCompressionType.EC_PUBLIC_KEY_TYPE_UNCOMPRESSED))) {
            throw ResultReason.KEY_COMPRESSION_TYPE_NOT_SUPPORTED.because("Public keys are returned uncompressed.");
        }
        if (isAsRegistered(payload)
                && object.attributes(Tag.LINK).stream()
                        .anyMatch(it -> it.get(Tag.LINK_TYPE).is(LinkType.WRAPPING_KEY_LINK))) {
            throw notAsRegistered();
        }
        Optional<Ttlv> format = payload.find(Tag.KEY_FORMAT_TYPE);
        if (!payload.has(Tag.KEY_WRAPPING_SPECIFICATION)) {
            return plain(object, format);
        }
        Ttlv specification = payload.get(Tag.KEY_WRAPPING_SPECIFICATION);
        specification.allowOnly(Tag.WRAPPING_METHOD, Tag.ENCRYPTION_KEY_INFORMATION, Tag.ENCODING_OPTION);
        return new KeyWrapping(call, specification).wrap(object, format);
    }

    private static Ttlv plain(KmipObject object, Optional<Ttlv> format) {
        try (ObjectValue material = object.material()) {
            return material.write(format);
        }
    }

    private Ttlv wrap(KmipObject object, Optional<Ttlv> chosen) {
        object.requireOnline();
        ObjectClass kind = object.stored().objectClass();
        Optional<Ttlv> format = chosen.or(() -> formatOfToken(kind));
        boolean fitsToken = format.isPresent() && format.equals(formatOfToken(kind));
        // The token wraps keys in fewer states than those in which a client may read them.
        if (fitsToken && object.stored().isExtractable() && (object.stored().isSensitive() || isUnrestricted(object))) {
            ObjectValue outline = ObjectValue.of(kind, object.spec().orElse(null), new byte[0], object.form());
            return wrapped(
                    outline.withKeyValue(format.orElseThrow(), Tag.KEY_VALUE.of()),
                    establishment.wrap(cipher, object.stored().handle()));
        }
        if (object.stored().isSensitive() && object.stored().isExtractable()) {
            throw ResultReason.ENCODING_OPTION_ERROR.because(
                    "Of sensitive objects, only keys are wrapped, with No Encoding and as Raw or PKCS#8.");
        }
        Ttlv plain = plain(object, format);
        byte[] bytes = {};
        try {
            Ttlv value = plain.get(Tag.KEY_BLOCK).get(Tag.KEY_VALUE);
            if (!isEncoded && value.get(Tag.KEY_MATERIAL).type() == ItemType.STRUCTURE) {
                throw ResultReason.ENCODING_OPTION_ERROR.because("A transparent key needs TTLV Encoding.");
            }
            bytes = isEncoded
                    ? TtlvCodec.encode(value)
                    : value.get(Tag.KEY_MATERIAL).bytes();
            return wrapped(plain, establishment.wrapValue(cipher, bytes));
        } finally {
            Arrays.fill(bytes, (byte) 0);
            plain.wipe();
        }
    }

    private static boolean isUnrestricted(KmipObject object) {
        return object.state() == State.ACTIVE && object.stored().constraints().equals(VersionConstraints.NONE);
    }

    /** Without an encoding, the result takes the place of the Key Material, which is the only place where PyKMIP reads it. */
    private Ttlv wrapped(Ttlv structure, byte[] bytes) {
        List<Ttlv> data = new ArrayList<>(
                List.of(description.get(Tag.WRAPPING_METHOD), description.get(Tag.ENCRYPTION_KEY_INFORMATION)));
        if (!cipher.randomIv().isEmpty()) {
            data.add(Tag.IV_COUNTER_NONCE.of(cipher.randomIv().toByteArray()));
        }
        description.find(Tag.ENCODING_OPTION).ifPresent(data::add);
        Ttlv value = isEncoded ? Tag.KEY_VALUE.of(bytes) : Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(bytes));
        return replaced(structure, value, List.of(Tag.KEY_WRAPPING_DATA.of(data)));
    }

    /**
     * Stores the structure of an object, and returns its identifier.
     *
     * @param payload of Register or Import
     */
    public static String store(KmipCall call, Ttlv payload, Ttlv structure, List<Ttlv> attributes) {
        Optional<Ttlv> data = structure.find(Tag.KEY_BLOCK).flatMap(it -> it.find(Tag.KEY_WRAPPING_DATA));
        if (data.isEmpty()) {
            return storePlain(call, structure, attributes);
        }
        if (isAsRegistered(payload)) {
            throw notAsRegistered();
        }
        data.get()
                .allowOnly(
                        Tag.WRAPPING_METHOD, Tag.ENCRYPTION_KEY_INFORMATION, Tag.IV_COUNTER_NONCE, Tag.ENCODING_OPTION);
        return new KeyWrapping(call, data.get()).unwrap(call, structure, attributes);
    }

    private static String storePlain(KmipCall call, Ttlv structure, List<Ttlv> attributes) {
        try (ObjectValue material = ObjectValue.read(structure)) {
            return ObjectCreation.store(call, material, attributes);
        }
    }

    private String unwrap(KmipCall call, Ttlv structure, List<Ttlv> given) {
        Ttlv block = structure.get(Tag.KEY_BLOCK);
        Ttlv value = block.get(Tag.KEY_VALUE);
        if (value.type() == ItemType.STRUCTURE) {
            value.allowOnly(Tag.KEY_MATERIAL);
        }
        byte[] wrapped = (value.type() == ItemType.STRUCTURE ? value.get(Tag.KEY_MATERIAL) : value).bytes();
        List<Ttlv> attributes = new ArrayList<>(given);
        attributes.add(KmipObject.linkTo(LinkType.WRAPPING_KEY_LINK, key.id()));
        if (establishment.isReadable()) {
            Ttlv plain = replaced(structure, keyValue(establishment.unwrapValue(cipher, wrapped)), List.of());
            try {
                return storePlain(call, plain, attributes);
            } finally {
                plain.wipe();
            }
        }
        ObjectClass kind = ObjectValue.kindOf(structure);
        if (!formatOfToken(kind).equals(Optional.of(block.get(Tag.KEY_FORMAT_TYPE)))) {
            throw ResultReason.ENCODING_OPTION_ERROR.because(
                    "A key that you cannot read unwraps only keys, with No Encoding and as Raw or PKCS#8.");
        }
        KeySpec spec = KeyAlgorithms.spec(
                block.get(Tag.CRYPTOGRAPHIC_ALGORITHM), block.find(Tag.CRYPTOGRAPHIC_LENGTH), Optional.empty());
        if (spec.type().isSecret() != (kind == ObjectClass.SECRET_KEY)) {
            throw ResultReason.INVALID_FIELD.because("The algorithm does not fit the type of the object.");
        }
        return ObjectCreation.create(
                call,
                kind,
                ObjectCreation.withForm(attributes, kind, ObjectValue.formOf(structure)),
                (label, properties) -> establishment.unwrap(cipher, wrapped, new NewKey(label, spec, properties)));
    }

    /** Wipes the array. */
    private Ttlv keyValue(byte[] unwrapped) {
        try {
            return isEncoded
                    ? TtlvCodec.decode(unwrapped).under(Tag.KEY_VALUE)
                    : Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(unwrapped.clone()));
        } catch (KmipError _) {
            // Its text could quote the key.
            throw ResultReason.ENCODING_OPTION_ERROR.because("The unwrapped value has no TTLV Encoding.");
        } finally {
            Arrays.fill(unwrapped, (byte) 0);
        }
    }

    /** The format in which the token itself wraps such objects, if it does so with this encoding. */
    private Optional<Ttlv> formatOfToken(ObjectClass kind) {
        return Optional.of((kind == ObjectClass.SECRET_KEY ? KeyFormatType.RAW : KeyFormatType.PKCS_8).item())
                .filter(_ -> !isEncoded && kind.holdsKeyMaterial());
    }

    private static Ttlv replaced(Ttlv structure, Ttlv keyValue, List<Ttlv> wrappingData) {
        Stream<Ttlv> rest = structure.get(Tag.KEY_BLOCK).items().stream()
                .filter(it -> !it.is(Tag.KEY_WRAPPING_DATA))
                .map(it -> it.is(Tag.KEY_VALUE) ? keyValue : it);
        return ObjectValue.withBlock(
                structure, Stream.concat(rest, wrappingData.stream()).toList());
    }

    private static boolean isAsRegistered(Ttlv payload) {
        return payload.find(KeyWrapType.class).orElse(KeyWrapType.NOT_WRAPPED) == KeyWrapType.AS_REGISTERED;
    }

    private static KmipError notAsRegistered() {
        return ResultReason.KEY_WRAP_TYPE_NOT_SUPPORTED.because(
                "Wrapped objects are unwrapped when they arrive, and not kept As Registered.");
    }
}
