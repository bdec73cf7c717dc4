package io.craton.hsm.kmip.crypto;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Enumerated;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Registers known keys, and computes the expected results with the JDK. */
record CryptoClient(KmipClient kmip) {
    static final SecretKeySpec KEY = new SecretKeySpec(bytes(32), "AES");
    static final Ttlv DATA = Tag.DATA.of(bytes(48));
    static final Ttlv ACTIVE = Tag.ACTIVATION_DATE.of(Instant.parse("2020-01-01T00:00:00Z"));
    private static final Map<String, KeyPair> PAIRS = new ConcurrentHashMap<>();

    static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    static KeyPair pair(String algorithm) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(2048);
        }
        return PAIRS.computeIfAbsent(algorithm, _ -> generator.generateKeyPair());
    }

    /** Cryptographic Parameters from items and the values of enumerations. */
    static Ttlv with(Object... fields) {
        return Tag.CRYPTOGRAPHIC_PARAMETERS.of(Stream.of(fields)
                .map(it -> it instanceof Enumerated value ? value.item() : (Ttlv) it)
                .toList());
    }

    static Ttlv mask(String names) {
        return Tag.CRYPTOGRAPHIC_USAGE_MASK.of(Stream.of(names.split(" "))
                .mapToInt(it -> CryptographicUsageMask.valueOf(it).code())
                .sum());
    }

    static Ttlv block(KeyFormatType format, byte[] value, Ttlv... more) {
        return Tag.KEY_BLOCK.of(Stream.concat(
                        Stream.of(format.item(), Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(value))), Stream.of(more))
                .toList());
    }

    static Ttlv material(Ttlv structure) {
        return structure.get(Tag.KEY_BLOCK).get(Tag.KEY_VALUE).get(Tag.KEY_MATERIAL);
    }

    static byte[] wrappedBytes(Ttlv structure) {
        return structure.get(Tag.KEY_BLOCK).get(Tag.KEY_VALUE).bytes();
    }

    static byte[] jdk(String transformation, Key key, @Nullable AlgorithmParameterSpec parameters, byte[] plaintext)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(transformation);
        cipher.init(Cipher.ENCRYPT_MODE, key, parameters);
        return cipher.doFinal(plaintext);
    }

    static byte[] hmac(byte[] data) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(KEY);
        return mac.doFinal(data);
    }

    Ttlv register(Key key, Ttlv... attributes) {
        return register(
                switch (key) {
                    case PrivateKey _ -> Tag.PRIVATE_KEY.of(block(KeyFormatType.PKCS_8, key.getEncoded()));
                    case PublicKey _ -> Tag.PUBLIC_KEY.of(block(KeyFormatType.X_509, key.getEncoded()));
                    default ->
                        Tag.SYMMETRIC_KEY.of(block(
                                KeyFormatType.RAW,
                                key.getEncoded(),
                                CryptographicAlgorithm.valueOf(key.getAlgorithm())
                                        .item()));
                },
                attributes);
    }

    /** Registers an active object, and returns its identifier. */
    Ttlv register(Ttlv structure, Ttlv... attributes) {
        Ttlv[] all = Stream.concat(Stream.of(attributes), Stream.of(ACTIVE)).toArray(Ttlv[]::new);
        return kmip.call(
                        Operation.REGISTER,
                        ObjectType.valueOf(structure.tag().name()).item(),
                        kmip.attributes(all),
                        structure)
                .get(Tag.UNIQUE_IDENTIFIER);
    }

    /** Generates an active AES key that never leaves the token. */
    Ttlv confined(String usages) {
        return kmip.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        kmip.attributes(
                                CryptographicAlgorithm.AES.item(), mask(usages), ACTIVE, Tag.EXTRACTABLE.of(false)))
                .get(Tag.UNIQUE_IDENTIFIER);
    }

    /** The structure of an object. */
    Ttlv get(Ttlv... payload) {
        return kmip.call(Operation.GET, payload).items().getLast();
    }

    byte[] data(Operation operation, Ttlv... payload) {
        return kmip.call(operation, payload).get(Tag.DATA).bytes();
    }
}
