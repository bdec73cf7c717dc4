package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitEstablishment;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.material.VerbatimObject;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectCreation;
import io.craton.hsm.kmip.object.RecordedAttributes;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.EncodingOption;
import io.craton.hsm.kmip.ttlv.value.KeyCompressionType;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.KeyWrapType;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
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

    private final KmipCall call;
    private final Ttlv description;
    private final KmipObject key;
    private final ExplicitEstablishment establishment;
    private final CipherChoice cipher;

    /** Whether the whole Key Value is wrapped in its TTLV encoding, and not only the bytes of its Key Material. */
    private final boolean isEncoded;

    /**
     * @param description a Key Wrapping Specification, or Key Wrapping Data
     * @param isSymmetric whether the wrapped object is a symmetric key
     */
    private KeyWrapping(KmipCall call, Ttlv description, boolean isSymmetric) {
        if (!description.get(Tag.WRAPPING_METHOD).is(WrappingMethod.ENCRYPT)) {
            throw CryptoParameters.unsupported(description.get(Tag.WRAPPING_METHOD));
        }
        Ttlv information = description.get(Tag.ENCRYPTION_KEY_INFORMATION);
        this.call = call;
        this.description = description;
        this.key = KmipObject.lookUp(
                        call, information.get(Tag.UNIQUE_IDENTIFIER).text())
                .orElseThrow(() -> ResultReason.WRAPPING_OBJECT_NOT_FOUND.because(
                        "There is no such wrapping key, or the application has no grant for it."));
        key.requireOnline();
        this.establishment = new ExplicitEstablishment(call.keys(), key.stored());
        this.isEncoded = description.find(EncodingOption.class).orElse(EncodingOption.TTLV_ENCODING)
                == EncodingOption.TTLV_ENCODING;
        // The plain key wrap takes only multiples of eight bytes.
        this.cipher = CryptoParameters.of(information, key)
                .orWrappingWith(
                        isSymmetric || isEncoded ? BlockCipherMode.NIST_KEY_WRAP : BlockCipherMode.AES_KEY_WRAP_PADDING)
                .cipher(description, description.is(Tag.KEY_WRAPPING_SPECIFICATION));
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
        Optional<Ttlv> format = payload.find(Tag.KEY_FORMAT_TYPE);
        Optional<KeyCompressionType> compression = payload.find(KeyCompressionType.class);
        Optional<Ttlv> registered = object.registeredWrapping().filter(_ -> isAsRegistered(payload));
        if (!payload.has(Tag.KEY_WRAPPING_SPECIFICATION) && registered.isEmpty()) {
            Ttlv structure = plain(object, format, compression);
            if (payload.items().contains(KeyWrapType.NOT_WRAPPED.item())
                    && wrappingData(structure).isPresent()) {
                structure.wipe();
                throw ResultReason.KEY_WRAP_TYPE_NOT_SUPPORTED.because(
                        "The object was stored wrapped, as it was registered.");
            }
            return structure;
        }
        Ttlv specification = payload.find(Tag.KEY_WRAPPING_SPECIFICATION)
                .or(() -> registered)
                .orElseThrow();
        specification.allowOnly(
                Tag.WRAPPING_METHOD,
                Tag.ENCRYPTION_KEY_INFORMATION,
                Tag.ENCODING_OPTION,
                Tag.ATTRIBUTE_NAME,
                Tag.ATTRIBUTE_REFERENCE);
        return new KeyWrapping(call, specification, object.type() == ObjectType.SYMMETRIC_KEY)
                .wrap(
                        object,
                        format.or(() -> registered.flatMap(_ -> object.attribute(Tag.KEY_FORMAT_TYPE))),
                        compression);
    }

    private static Ttlv plain(KmipObject object, Optional<Ttlv> format, Optional<KeyCompressionType> compression) {
        try (ObjectValue material = object.material()) {
            return compression.map(it -> material.write(format, it)).orElseGet(() -> material.write(format));
        }
    }

    private Ttlv wrap(KmipObject object, Optional<Ttlv> chosen, Optional<KeyCompressionType> compression) {
        object.requireOnline();
        List<AttributeName> names = AttributeName.readAll(description);
        if (!names.isEmpty() && !isEncoded) {
            throw ResultReason.ENCODING_OPTION_ERROR.because("Attributes are wrapped only with TTLV Encoding.");
        }
        ObjectClass kind = object.stored().objectClass();
        Optional<Ttlv> format = chosen.or(() -> formatOfToken(kind));
        boolean fitsToken = format.isPresent() && format.equals(formatOfToken(kind));
        // The token wraps keys in fewer states than those in which a client may read them.
        if (fitsToken
                && object.stored().isExtractable()
                && (object.stored().isSensitive() || (isUnrestricted(object) && !object.lacksParity()))) {
            ObjectValue outline = ObjectValue.of(kind, object.spec().orElse(null), new byte[0], object.form());
            return wrapped(
                    outline.withKeyValue(format.orElseThrow(), Tag.KEY_VALUE.of()),
                    establishment.wrap(cipher, object.stored().handle()));
        }
        if (object.stored().isSensitive() && object.stored().isExtractable()) {
            throw ResultReason.ENCODING_OPTION_ERROR.because(
                    "Of sensitive objects, only keys are wrapped, with No Encoding and as Raw or PKCS#8.");
        }
        Ttlv plain = plain(object, format, compression);
        byte[] bytes = {};
        try {
            Ttlv value = plain.get(Tag.KEY_BLOCK).get(Tag.KEY_VALUE);
            if (!isEncoded && value.get(Tag.KEY_MATERIAL).type() == ItemType.STRUCTURE) {
                throw ResultReason.ENCODING_OPTION_ERROR.because("A transparent key needs TTLV Encoding.");
            }
            bytes = isEncoded
                    ? TtlvCodec.encode(withAttributes(value, object, names))
                    : value.get(Tag.KEY_MATERIAL).bytes();
            return wrapped(plain, establishment.wrapValue(cipher, bytes));
        } finally {
            Arrays.fill(bytes, (byte) 0);
            plain.wipe();
        }
    }

    private Ttlv withAttributes(Ttlv value, KmipObject object, List<AttributeName> names) {
        if (names.isEmpty()) {
            return value;
        }
        Set<AttributeName> wanted = Set.copyOf(names);
        KmipObject exact = wanted.contains(AttributeName.of(Tag.FRESH)) ? object.withExactFresh() : object;
        List<Ttlv> attributes = exact.attributes().stream()
                .filter(it -> wanted.contains(AttributeName.of(it)))
                .toList();
        return value.withItems(Stream.concat(
                        value.items().stream(),
                        KmipAttributes.write(call.version(), attributes, object::index).stream())
                .toList());
    }

    private static boolean isUnrestricted(KmipObject object) {
        return object.state() == State.ACTIVE && object.stored().constraints().equals(VersionConstraints.NONE);
    }

    private Ttlv wrapped(Ttlv structure, byte[] bytes) {
        List<Ttlv> data = new ArrayList<>(
                List.of(description.get(Tag.WRAPPING_METHOD), description.get(Tag.ENCRYPTION_KEY_INFORMATION)));
        if (!cipher.randomIv().isEmpty()) {
            data.add(Tag.IV_COUNTER_NONCE.of(cipher.randomIv().toByteArray()));
        }
        description.find(Tag.ENCODING_OPTION).ifPresent(data::add);
        boolean isStructure =
                !isEncoded && call.application().profile().has(ClientProfile.Quirk.READS_NO_WRAPPED_BYTES);
        Ttlv value = isStructure ? Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(bytes)) : Tag.KEY_VALUE.of(bytes);
        return replaced(structure, value, List.of(Tag.KEY_WRAPPING_DATA.of(data)));
    }

    /**
     * Stores the structure of an object, and returns its identifier. An object stays wrapped if the request says so, or if
     * the application has no such wrapping key here.
     *
     * @param payload of Register or Import
     */
    public static String store(KmipCall call, Ttlv payload, Ttlv structure, List<Ttlv> attributes) {
        Optional<Ttlv> data = wrappingData(structure);
        if (data.isEmpty()) {
            return storePlain(call, payload, structure, attributes);
        }
        Optional<KmipObject> key = data.get()
                .find(Tag.ENCRYPTION_KEY_INFORMATION)
                .flatMap(it ->
                        KmipObject.lookUp(call, it.get(Tag.UNIQUE_IDENTIFIER).text()));
        if (isAsRegistered(payload) || key.isEmpty() || key.get().isStoredOnly()) {
            ObjectCreation.checkStorage(call, payload, ObjectClass.DATA);
            try (ObjectValue material = VerbatimObject.of(structure)) {
                return new ObjectCreation(call).store(material, attributes);
            }
        }
        data.get()
                .allowOnly(
                        Tag.WRAPPING_METHOD, Tag.ENCRYPTION_KEY_INFORMATION, Tag.IV_COUNTER_NONCE, Tag.ENCODING_OPTION);
        return new KeyWrapping(call, data.get(), structure.is(Tag.SYMMETRIC_KEY))
                .unwrap(payload, structure, attributes);
    }

    private static Optional<Ttlv> wrappingData(Ttlv structure) {
        return structure.find(Tag.KEY_BLOCK).flatMap(it -> it.find(Tag.KEY_WRAPPING_DATA));
    }

    private static String storePlain(KmipCall call, Ttlv payload, Ttlv structure, List<Ttlv> attributes) {
        List<Ttlv> inside = structure.find(Tag.KEY_BLOCK).flatMap(it -> it.find(Tag.KEY_VALUE)).stream()
                .flatMap(it -> KmipAttributes.read(it).stream())
                .filter(it -> AttributeTable.isOfClients(it.tag()))
                .toList();
        try (ObjectValue material = ObjectValue.read(structure)) {
            ObjectCreation.checkStorage(call, payload, material.kind());
            return new ObjectCreation(call).store(material, AttributeTable.merged(attributes, inside));
        }
    }

    private String unwrap(Ttlv payload, Ttlv structure, List<Ttlv> given) {
        Ttlv block = structure.get(Tag.KEY_BLOCK);
        Ttlv value = block.get(Tag.KEY_VALUE);
        if (value.type() == ItemType.STRUCTURE) {
            value.allowOnly(Tag.KEY_MATERIAL);
        }
        byte[] wrapped = (value.type() == ItemType.STRUCTURE ? value.get(Tag.KEY_MATERIAL) : value).bytes();
        List<Ttlv> attributes = new ArrayList<>(given);
        attributes.add(KmipObject.linkTo(LinkType.WRAPPING_KEY_LINK, key.id()));
        attributes.add(RecordedAttributes.WRAPPING.of(description.items().stream()
                .filter(it -> !it.is(Tag.IV_COUNTER_NONCE))
                .toList()));
        if (establishment.isReadable()) {
            Ttlv plain = replaced(structure, keyValue(establishment.unwrapValue(cipher, wrapped)), List.of());
            try {
                return storePlain(call, payload, plain, attributes);
            } finally {
                plain.wipe();
            }
        }
        ObjectClass kind = ObjectValue.kindOf(structure);
        ObjectCreation.checkStorage(call, payload, kind);
        if (!formatOfToken(kind).equals(Optional.of(block.get(Tag.KEY_FORMAT_TYPE)))) {
            throw ResultReason.ENCODING_OPTION_ERROR.because(
                    "A key that you cannot read unwraps only keys, with No Encoding and as Raw or PKCS#8.");
        }
        KeySpec spec = kind == ObjectClass.SECRET_KEY
                ? KeyAlgorithms.secret(block)
                : KeyAlgorithms.spec(
                        block.get(Tag.CRYPTOGRAPHIC_ALGORITHM), block.find(Tag.CRYPTOGRAPHIC_LENGTH), Optional.empty());
        if (spec.type().isSecret() != (kind == ObjectClass.SECRET_KEY)) {
            throw ResultReason.INVALID_FIELD.because("The algorithm does not fit the type of the object.");
        }
        return new ObjectCreation(call)
                .create(
                        ObjectCreation.Part.ofForm(kind, spec, attributes, ObjectValue.formOf(structure)),
                        (label, properties, creation) ->
                                establishment.unwrap(cipher, wrapped, new NewKey(label, spec, properties), creation));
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
}
