package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitEstablishment;
import io.craton.hsm.keys.explicit.ExplicitEstablishment.Kdf;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.PublicKeyVersion;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectCreation;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derive Key (KMIP 1.4, section 4.6). The first object is the secret, and a second one is the data or the public key of the peer. */
public final class DeriveKey {
    private DeriveKey() {}

    public static List<Ttlv> derive(KmipCall call, Ttlv payload) {
        payload.allowOnly(
                Tag.OBJECT_TYPE,
                Tag.UNIQUE_IDENTIFIER,
                Tag.DERIVATION_METHOD,
                Tag.DERIVATION_PARAMETERS,
                Tag.TEMPLATE_ATTRIBUTE,
                Tag.ATTRIBUTES);
        List<Ttlv> ids = payload.all(Tag.UNIQUE_IDENTIFIER);
        if (ids.isEmpty() || ids.size() > 2) {
            throw ResultReason.INVALID_FIELD.because("A derivation takes one or two objects.");
        }
        List<KmipObject> sources =
                ids.stream().map(it -> KmipObject.withId(call, it.text())).toList();
        sources.forEach(KmipObject::requireOnline);
        sources.stream().skip(1).forEach(it -> new ManagedObjects(call.keys()).requireInput(it.stored()));
        Kdf how = kdf(payload.get(Tag.DERIVATION_METHOD), payload.get(Tag.DERIVATION_PARAMETERS), sources);
        List<Ttlv> attributes = new ArrayList<>(KmipAttributes.read(payload));
        sources.forEach(it -> attributes.add(KmipObject.linkTo(LinkType.DERIVATION_BASE_OBJECT_LINK, it.id())));
        return List.of(Tag.UNIQUE_IDENTIFIER.of(create(call, sources, how, payload.get(ObjectType.class), attributes)));
    }

    private static String create(
            KmipCall call, List<KmipObject> sources, Kdf how, ObjectType type, List<Ttlv> attributes) {
        KmipObject base = sources.getFirst();
        ObjectCreation creation = new ObjectCreation(call, sources);
        Ttlv wanted = Tag.ATTRIBUTES.of(attributes);
        Ttlv length = wanted.get(Tag.CRYPTOGRAPHIC_LENGTH);
        KeySpec spec = type == ObjectType.SYMMETRIC_KEY ? KeyAlgorithms.secret(wanted) : null;
        if (length.integer() % Byte.SIZE != 0 || (spec == null && type != ObjectType.SECRET_DATA)) {
            throw ResultReason.INVALID_FIELD.because(
                    "A derivation gives a symmetric key or secret data, with a multiple of 8 bits.");
        }
        int bytes = (spec == null ? length.integer() : Integer.parseInt(spec.size())) / Byte.SIZE;

        ExplicitEstablishment establishment = new ExplicitEstablishment(call.keys(), base.stored());
        if (spec != null && !establishment.isReadable()) {
            return creation.create(
                    new ObjectCreation.Part(ObjectClass.SECRET_KEY, spec, attributes),
                    (label, properties, whole) ->
                            establishment.deriveKey(how, new NewKey(label, spec, properties), whole));
        }
        ManagedObjects.requireNotWithheld(base.stored());
        Ttlv form = spec == null
                ? Tag.SECRET_DATA.of(SecretDataType.SEED.item(), Tag.KEY_BLOCK.of(KeyFormatType.OPAQUE.item()))
                : Tag.SYMMETRIC_KEY.of(
                        Tag.KEY_BLOCK.of(KeyFormatType.RAW.item(), wanted.get(Tag.CRYPTOGRAPHIC_ALGORITHM), length));
        try (ObjectValue material =
                new ObjectValue(ObjectValue.kindOf(form), spec, establishment.deriveValue(how, bytes), form)) {
            return creation.store(material, attributes);
        }
    }

    private static Kdf kdf(Ttlv name, Ttlv given, List<KmipObject> sources) {
        // KMIP 1.x has no name for HKDF. PyKMIP calls it HMAC, which otherwise takes no salt.
        DerivationMethod method = name.is(DerivationMethod.HMAC) && given.has(Tag.SALT)
                ? DerivationMethod.HKDF
                : name.as(DerivationMethod.class);
        Ttlv fields = sources.size() == 1 || method == DerivationMethod.ASYMMETRIC_KEY
                ? given
                : withData(given, sources.getLast());
        CryptoParameters parameters = CryptoParameters.of(fields, sources.getFirst());
        Octets data = CryptoParameters.octets(fields, Tag.DERIVATION_DATA);
        Octets salt = CryptoParameters.octets(fields, Tag.SALT);
        return switch (method) {
            case PBKDF2 ->
                kdf(
                        Algorithm.PBKDF2,
                        null,
                        new MechanismParameters.Password(
                                hash(parameters),
                                salt,
                                fields.get(Tag.ITERATION_COUNT).integer()),
                        fields,
                        Tag.SALT,
                        Tag.ITERATION_COUNT);
            case HASH -> kdf(Algorithm.HASHED_KEY, hash(parameters), MechanismParameters.None.NONE, fields);
            case HMAC ->
                kdf(Algorithm.HMAC, hash(parameters), new MechanismParameters.Data(data), fields, Tag.DERIVATION_DATA);
            case HKDF ->
                kdf(
                        Algorithm.HKDF,
                        null,
                        new MechanismParameters.Hkdf(true, true, hash(parameters), salt, null, data),
                        fields,
                        Tag.DERIVATION_DATA,
                        Tag.SALT);
            case NIST800_108_C -> {
                boolean isCmac = parameters.fields().items().contains(BlockCipherMode.CMAC.item());
                List<KdfField> input = List.of(new KdfField.Counter(false, Integer.SIZE), new KdfField.Bytes(data));
                yield kdf(
                        Algorithm.COUNTER_KDF,
                        null,
                        new MechanismParameters.CounterKdf(isCmac ? null : hash(parameters), input),
                        fields,
                        Tag.DERIVATION_DATA);
            }
            case ENCRYPT -> encryption(parameters, fields, data);
            case ASYMMETRIC_KEY -> {
                // The hash of the key's own parameters is that of its signatures.
                Hash hash = fields.has(Tag.CRYPTOGRAPHIC_PARAMETERS)
                        ? parameters.hash().orElse(null)
                        : null;
                yield kdf(
                        Algorithm.ECDH,
                        null,
                        new MechanismParameters.Ecdh(hash, data, point(sources)),
                        fields,
                        Tag.DERIVATION_DATA);
            }
            default -> throw CryptoParameters.unsupported(name);
        };
    }

    /** @param used the Derivation Parameters that the method has read */
    private static Kdf kdf(
            Algorithm algorithm, @Nullable Hash hash, MechanismParameters parameters, Ttlv fields, Tag... used) {
        fields.allowOnly(Stream.concat(Stream.of(Tag.CRYPTOGRAPHIC_PARAMETERS), Stream.of(used))
                .toArray(Tag[]::new));
        return new Kdf(new MechanismChoice(algorithm, hash), parameters);
    }

    private static Kdf encryption(CryptoParameters parameters, Ttlv fields, Octets data) {
        Octets iv = CryptoParameters.octets(fields, Tag.INITIALIZATION_VECTOR);
        CipherChoice cipher =
                parameters.cipher(fields.withItems(List.of(Tag.IV_COUNTER_NONCE.of(iv.toByteArray()))), false);
        Padding padding = cipher.algorithm() == Algorithm.AES_CBC_PAD ? Padding.PKCS7 : cipher.padding();
        Octets blocks = Octets.wrap(padding.added(data.toByteArray()));
        return switch (cipher.algorithm()) {
            case AES_ECB ->
                kdf(Algorithm.AES_ECB_DATA, null, new MechanismParameters.Data(blocks), fields, Tag.DERIVATION_DATA);
            case AES_CBC, AES_CBC_PAD ->
                kdf(
                        Algorithm.AES_CBC_DATA,
                        null,
                        new MechanismParameters.IvAndData(iv, blocks),
                        fields,
                        Tag.DERIVATION_DATA,
                        Tag.INITIALIZATION_VECTOR);
            default -> throw CryptoParameters.bad("A derivation by encryption needs ECB or CBC.");
        };
    }

    private static Ttlv withData(Ttlv fields, KmipObject data) {
        if (data.type() != ObjectType.SECRET_DATA || fields.has(Tag.DERIVATION_DATA)) {
            throw ResultReason.INVALID_FIELD.because(
                    "A second object must be secret data, in place of the Derivation Data.");
        }

        try (ObjectValue material = data.material()) {
            return fields.withItems(Stream.concat(
                            fields.items().stream(),
                            Stream.of(Tag.DERIVATION_DATA.of(material.value().clone())))
                    .toList());
        }
    }

    private static Octets point(List<KmipObject> sources) {
        KmipObject peer = sources.getLast();
        if (peer.type() != ObjectType.PUBLIC_KEY
                || !peer.spec().equals(sources.getFirst().spec())) {
            throw ResultReason.INVALID_FIELD.because(
                    "This method needs a private key, and then a public key on the same curve.");
        }

        try (ObjectValue material = peer.material()) {
            return PublicKeyVersion.valueOf(Octets.copyOf(material.value()));
        }
    }

    private static Hash hash(CryptoParameters parameters) {
        return parameters
                .hash()
                .orElseThrow(() -> ResultReason.MISSING_DATA.because("This method needs a Hashing Algorithm."));
    }
}
