package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.file.Pkcs8;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.util.Set;
import java.util.function.Function;

/**
 * Operations with session keys, which exist only during one request and therefore need no grant. If the token does not
 * answer, they end with the session. Methods block, and throw a {@link Refusal}.
 */
public record SessionKeys(KeyService keys) {
    private static final KeySpec TEST_KEY = KeySpec.named("aes-256");

    /** Each test key encrypts once, so the IV can be fixed. */
    private static final MechanismParameters TEST_GCM =
            new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128);

    /**
     * @param privateKey in PKCS#8; the caller wipes it
     * @param publicKey a SubjectPublicKeyInfo
     */
    @SuppressWarnings("ArrayRecordComponent") // The private key must be wipeable.
    public record DataKeyPair(byte[] privateKey, Octets publicKey) {}

    /** Generates a key pair for the caller's own use. */
    public DataKeyPair dataKeyPair(KeySpec spec) {
        KeyProperties readable = KeyProperties.DEFAULT.withExposure(KeyProperties.Exposure.READABLE);
        var pair = keys.token()
                .inSession(session -> new HsmRequest.GenerateKeyPair(
                        session,
                        spec.mechanism(),
                        temporary(spec.template("", readable, ObjectClass.PUBLIC_KEY)),
                        temporary(spec.template("", readable, ObjectClass.PRIVATE_KEY))));
        return withKey(pair.privateKey(), handle -> {
            destroy(pair.publicKey());
            TokenObject key = keys.object(handle);
            try (Template value = ReadableKey.template(keys, key, ReadableKey.VALUE)) {
                return new DataKeyPair(Pkcs8.encode(value), key.publicKey());
            }
        });
    }

    /** The public attributes that a wrapped key would have in the token. */
    public Attributes inspect(KeyType type, OperationSpec use, Octets wrapped) {
        ObjectClass main = type.isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY;
        Attributes wanted = KeyProperties.DEFAULT.attributes("", main, type).toBuilder()
                .put(main)
                .put(type)
                .build();
        return withKey(
                keys.token()
                        .inSession(session ->
                                new HsmRequest.UnwrapKey(session, use, wrapped.toByteArray(), temporary(wanted))),
                key -> keys.object(key).attributes());
    }

    /** Encrypts and decrypts with a new AES key, for health checks that must not use the keys of applications. */
    public void testEncryption() {
        Attributes wanted = TEST_KEY.template(
                "health-check", KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.ENCRYPT)), ObjectClass.SECRET_KEY);
        TokenAccess token = keys.token();
        withKey(
                token.inSession(
                        session -> new HsmRequest.GenerateKey(session, TEST_KEY.mechanism(), temporary(wanted))),
                key -> {
                    OperationSpec use = new OperationSpec(Mechanism.AES_GCM, TEST_GCM, key);
                    byte[] encrypted =
                            token.inSession(session -> new HsmRequest.Encrypt(session, use, Slice.of(new byte[1])));
                    return token.inSession(session -> new HsmRequest.Decrypt(session, use, Slice.of(encrypted)));
                });
    }

    /** Destroys a session object after the work. */
    public <T> T withKey(ObjectHandle key, Function<ObjectHandle, T> work) {
        try {
            return work.apply(key);
        } finally {
            destroy(key);
        }
    }

    private void destroy(ObjectHandle key) {
        keys.token().inSession(session -> new HsmRequest.DestroyObject(session, key));
    }

    private static Template temporary(Attributes key) {
        return Template.of(key.toBuilder().put(AttributeType.TOKEN, false).build());
    }
}
