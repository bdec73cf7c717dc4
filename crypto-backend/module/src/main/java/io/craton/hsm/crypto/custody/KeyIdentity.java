package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.ALLOWED_MECHANISMS;
import static io.craton.hsm.core.object.AttributeType.CHECK_VALUE;
import static io.craton.hsm.core.object.AttributeType.EC_PARAMS;
import static io.craton.hsm.core.object.AttributeType.EC_POINT;
import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.KEY_TYPE;
import static io.craton.hsm.core.object.AttributeType.MODULUS;
import static io.craton.hsm.core.object.AttributeType.PUBLIC_EXPONENT;
import static io.craton.hsm.core.object.AttributeType.PUBLIC_KEY_INFO;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;
import static io.craton.hsm.core.object.AttributeType.TOKEN;
import static io.craton.hsm.core.object.AttributeType.UNIQUE_ID;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.crypto.custody.DeviceFaults.orFail;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.engine.ExternalKey;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.seal.KeyFingerprint;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises a key in a device by what it computes, because anyone with the device's PIN can give another key its label. A
 * private key is known by PUBLIC_KEY_INFO. A secret key is known by UNIQUE_ID, a hash of what the mechanism in
 * ALLOWED_MECHANISMS makes of a fixed block, or else by its CHECK_VALUE.
 */
record KeyIdentity(CryptoModule module, DeviceMechanisms mechanisms, DeviceClient client) {

    private static final Octets CHALLENGE = DeviceAttributes.text("Craton key check");

    /** The first two give the same result. */
    private static final List<Mechanism> PROOFS =
            List.of(Mechanism.AES_CBC, Mechanism.AES_ECB, Mechanism.AES_CMAC, Mechanism.SHA256_HMAC);

    private static final int CHECK_VALUE_BYTES = 3;

    /**
     * Uses a new key once, and returns the attributes by which it is recognised.
     *
     * @param claims may say what the public key is
     */
    Attributes learn(Attributes key, List<Attributes> claims) throws Pkcs11Exception {
        KeyType type = key.keyType().orElseThrow();
        DeviceKey name = DeviceAttributes.name(key);
        if (type.isSecret()) {
            return learnSecret(DeviceMechanisms.deviceType(type), name);
        }
        Attributes own =
                DeviceAttributes.read(client, name, PUBLIC_KEY_INFO, MODULUS, PUBLIC_EXPONENT, EC_PARAMS, EC_POINT);
        Optional<Attributes> proved =
                firstProved(key, Stream.concat(claims.stream(), Stream.of(own)).toList());
        if (proved.isEmpty() && type == KeyType.EC && key.flag(AttributeType.SIGN) && key.flag(AttributeType.DERIVE)) {
            // An unwrapped key has no public half. Agreement with the generator gives the x coordinate of it.
            EcCurve curve = curve(own);
            proved = firstProved(
                    key,
                    Stream.of(curve.pointsWithX(agree(client, name, Mechanism.ECDH1_DERIVE, curve.generator())))
                            .map(point -> DeviceAttributes.only(own, EC_PARAMS)
                                    .put(EC_POINT, EcCurve.ecPoint(point))
                                    .build())
                            .toList());
        }
        return proved.orElseThrow(() ->
                new Failure(Fault.TEMPLATE_INCOMPLETE, "the device has no public key that belongs to the private key"));
    }

    private Optional<Attributes> firstProved(Attributes key, List<Attributes> claims) throws Pkcs11Exception {
        KeyType type = key.keyType().orElseThrow();
        for (Attributes claim : claims) {
            Attributes publicKey = parse(claim).orElse(claim);
            if (publicKey.has(MODULUS) || publicKey.has(EC_POINT)) {
                Attributes known = DeviceAttributes.only(facts(module, type, publicKey), PUBLIC_KEY_INFO)
                        .build();
                if (matches(key.toBuilder().putAll(known).build())) {
                    return Optional.of(known);
                }
            }
        }
        return Optional.empty();
    }

    /** Validates a public key under the node's policy. */
    static Attributes facts(CryptoModule module, KeyType type, Attributes publicKey) {
        return DeviceAttributes.only(publicKey, EC_PARAMS)
                .putAll(orFail(module.importKey(ObjectClass.PUBLIC_KEY, type, publicKey, Map.of()))
                        .facts())
                .build();
    }

    private Attributes learnSecret(KeyType type, DeviceKey name) throws Pkcs11Exception {
        Attributes.Builder known = Attributes.builder();
        if (type == KeyType.AES) {
            checkValue(client, mechanisms, name).ifPresent(it -> known.put(CHECK_VALUE, it));
        }
        for (Mechanism proof : PROOFS) {
            Optional<Octets> answer = proof.accepts(type) ? answer(name, proof) : Optional.empty();
            if (answer.isPresent()) {
                return known.put(UNIQUE_ID, answer.get())
                        .put(ALLOWED_MECHANISMS, AttributeValue.of(List.of(proof)))
                        .build();
            }
        }
        return known.build();
    }

    /** Whether the device's key of this name is the one that {@link #learn} saw. */
    boolean matches(Attributes key) throws Pkcs11Exception {
        DeviceKey name = DeviceAttributes.name(key);
        KeyType type = key.keyType().orElseThrow();
        if (type.isSecret()) {
            return key.has(UNIQUE_ID)
                    ? answer(name, key.mechanisms(ALLOWED_MECHANISMS).getFirst())
                            .equals(key.bytes(UNIQUE_ID))
                    : checkValue(client, mechanisms, name).equals(key.bytes(CHECK_VALUE))
                            || type != KeyType.AES
                            || !key.has(CHECK_VALUE);
        }
        Attributes publicKey = parse(key).orElseThrow();
        if (type == KeyType.RSA && !KeyReference.isOwn(DeviceAttributes.label(key))) {
            // An adopted key may be restricted to any one use.
            BigInteger modulus = modulus(DeviceAttributes.read(client, name, MODULUS));
            if (modulus.signum() > 0) {
                return modulus.equals(modulus(publicKey));
            }
        }
        return type == KeyType.EC && !key.flag(AttributeType.SIGN)
                ? agreesFor(name, Mechanism.ECDH1_DERIVE, publicKey)
                : signsFor(name, type, publicKey);
    }

    boolean agreesFor(DeviceKey name, Mechanism mechanism, Attributes publicKey) throws Pkcs11Exception {
        EcCurve curve = curve(publicKey);
        return Octets.copyOf(publicKey.bytes(EC_POINT).flatMap(curve::point).orElseThrow(), 1, curve.bytes())
                .equals(Octets.wrap(agree(client, name, mechanism, curve.generator())));
    }

    private boolean signsFor(DeviceKey name, KeyType type, Attributes publicKey) throws Pkcs11Exception {
        Mechanism mechanism = type == KeyType.RSA
                ? Mechanism.SHA256_RSA_PKCS
                : type == KeyType.EC ? Mechanism.ECDSA_SHA256 : Mechanism.EDDSA;
        Mechanism primitive = mechanisms.primitive(mechanism, Operation.SIGN);
        // For a signature that is known in advance, a caller could construct a second public key.
        byte[] message = Secrets.concatenation(
                CHALLENGE.toByteArray(),
                KeyReference.random(Mechanism.AES_BLOCK_BYTES).toByteArray());
        byte[] signature = client.sign(
                DeviceMechanisms.encode(primitive),
                name,
                primitive == mechanism ? message : ExternalKey.signatureInput(mechanism, sha256(message)));
        try (UsableKey verifier = orFail(module.load(ObjectClass.PUBLIC_KEY, type, publicKey, Optional.empty()))) {
            return module.verify(
                            verifier, mechanism, MechanismParameters.None.NONE, message, 0, message.length, signature)
                    .isDone();
        }
    }

    private Optional<Octets> answer(DeviceKey name, Mechanism proof) throws Pkcs11Exception {
        return compute(client, mechanisms, name, proof, CHALLENGE.toByteArray())
                .map(it -> Octets.copyOf(sha256(it), 0, KeyFingerprint.BYTES));
    }

    private byte[] sha256(byte[] data) {
        return orFail(module.digest(Mechanism.SHA256, data, 0, data.length));
    }

    /** The check value of an AES key: computed if the key may encrypt, and otherwise as the device reports it. */
    static Optional<Octets> checkValue(DeviceClient client, DeviceMechanisms mechanisms, DeviceKey name)
            throws Pkcs11Exception {
        Attributes reported = DeviceAttributes.read(client, name, KEY_TYPE, AttributeType.ENCRYPT, CHECK_VALUE);
        Optional<byte[]> block =
                reported.flag(AttributeType.ENCRYPT) && reported.keyType().equals(Optional.of(KeyType.AES))
                        ? compute(client, mechanisms, name, Mechanism.AES_CBC, new byte[Mechanism.AES_BLOCK_BYTES])
                        : Optional.empty();
        Optional<Octets> computed = block.map(it -> Octets.copyOf(it, 0, CHECK_VALUE_BYTES));
        // The whole block is the authentication key of GCM.
        block.ifPresent(Secrets::wipe);
        return computed.or(() -> reported.bytes(CHECK_VALUE).filter(it -> it.length() == CHECK_VALUE_BYTES));
    }

    /** Empty if the device does not use this key with this mechanism. */
    private static Optional<byte[]> compute(
            DeviceClient client, DeviceMechanisms mechanisms, DeviceKey name, Mechanism mechanism, byte[] block)
            throws Pkcs11Exception {
        boolean signs = mechanism.does(Operation.SIGN);
        if (!mechanisms.has(mechanism, signs ? Operation.SIGN : Operation.ENCRYPT)) {
            return Optional.empty();
        }
        Pkcs11Mechanism encoded = DeviceMechanisms.encode(
                mechanism,
                mechanism == Mechanism.AES_CBC
                        ? new MechanismParameters.Iv(Octets.wrap(new byte[Mechanism.AES_BLOCK_BYTES]))
                        : MechanismParameters.None.NONE);
        try {
            return Optional.of(signs ? client.sign(encoded, name, block) : client.encrypt(encoded, name, block));
        } catch (Pkcs11Exception e) {
            return switch (DeviceFaults.of(e).fault()) {
                case KEY_FUNCTION_NOT_PERMITTED, KEY_SIZE_RANGE, KEY_TYPE_INCONSISTENT, MECHANISM_INVALID ->
                    Optional.empty();
                default -> throw e;
            };
        }
    }

    /** The shared secret of ECDH with an uncompressed point. */
    static byte[] agree(DeviceClient client, DeviceKey name, Mechanism mechanism, byte[] point) throws Pkcs11Exception {
        Attributes secret = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .put(VALUE_LEN, point.length / 2)
                .put(TOKEN, false)
                .put(SENSITIVE, false)
                .put(EXTRACTABLE, true)
                .build();
        return client.derive(
                        DeviceMechanisms.encode(
                                mechanism, new MechanismParameters.Ecdh(null, Octets.EMPTY, Octets.wrap(point))),
                        name,
                        DeviceAttributes.template(secret),
                        Cryptoki.CKA_VALUE)
                .attributes()
                .bytes(Cryptoki.CKA_VALUE)
                .orElseThrow(
                        () -> new Failure(Fault.TEMPLATE_INCONSISTENT, "the device does not reveal shared secrets"));
    }

    /** The public key in PUBLIC_KEY_INFO. */
    static Optional<Attributes> parse(Attributes key) {
        try {
            Octets info = key.bytes(PUBLIC_KEY_INFO).orElse(Octets.EMPTY);
            return info.isEmpty() ? Optional.empty() : Optional.of(KeyTemplates.publicKey(info.toByteArray()));
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    /** Zero if there is none. */
    static BigInteger modulus(Attributes key) {
        return new BigInteger(1, key.bytes(MODULUS).orElse(Octets.EMPTY).toByteArray());
    }

    static EcCurve curve(Attributes key) {
        return key.bytes(EC_PARAMS)
                .flatMap(EcCurve::ofParams)
                .orElseThrow(() -> new Failure(Fault.CURVE_NOT_SUPPORTED, "the curve is not supported"));
    }
}
