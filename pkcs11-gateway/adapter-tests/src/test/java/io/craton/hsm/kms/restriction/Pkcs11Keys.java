package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The requests that the gateway sends to the token for the calls of the PKCS#11 library. */
record Pkcs11Keys(LoggedInSession session, OperatorKeys directory) implements KeyClient {
    private static final int IV_BYTES = MechanismParameters.GcmNewIv.IV_BYTES;
    private static final int TAG_BITS = 128;

    private ObjectHandle handle(String name, int version) {
        return directory.version(name, version).handle();
    }

    void set(String name, int version, Attributes.Builder changes) {
        ObjectHandle object = handle(name, version);
        session.ask(it -> new HsmRequest.SetAttributes(it, object, Template.of(changes.build())));
    }

    @Override
    public void create(String name) {
        generate(name, Attributes.builder());
    }

    /** Generates an AES key that allows every mechanism and can be read, unless the attributes say otherwise. */
    void generate(String name, Attributes.Builder attributes) {
        Attributes template = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, Octets.wrap(name.getBytes(StandardCharsets.UTF_8)))
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.WRAP, false)
                .put(AttributeType.UNWRAP, false)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .putAll(attributes.build())
                .build();
        session.ask(it -> new HsmRequest.GenerateKey(it, Mechanism.AES_KEY_GEN, Template.of(template)));
    }

    @Override
    public Output encrypt(String name) {
        return encrypt(name, CURRENT);
    }

    @Override
    public Output encrypt(String name, int version) {
        ObjectHandle key = handle(name, version);
        OperationSpec use =
                new OperationSpec(Mechanism.AES_GCM, new MechanismParameters.GcmNewIv(Octets.EMPTY, TAG_BITS), key);
        byte[] made = session.ask(it -> new HsmRequest.Encrypt(it, use, Slice.of(DATA)));
        OperationSpec back = new OperationSpec(
                Mechanism.AES_GCM,
                new MechanismParameters.Gcm(Octets.copyOf(made, 0, IV_BYTES), Octets.EMPTY, TAG_BITS),
                key);
        return _ -> {
            Slice ciphertext = Slice.of(Arrays.copyOfRange(made, IV_BYTES, made.length));
            byte[] plaintext = session.ask(it -> new HsmRequest.Decrypt(it, back, ciphertext));
            assertThat(plaintext).isEqualTo(DATA);
        };
    }

    @Override
    public void encryptWithCbc(String name) {
        OperationSpec use = new OperationSpec(
                Mechanism.AES_CBC, new MechanismParameters.Iv(Octets.wrap(new byte[16])), handle(name, CURRENT));
        session.ask(it -> new HsmRequest.Encrypt(it, use, Slice.of(DATA)));
    }

    @Override
    public Output sign(String name) {
        Key.Version pair = directory.version(name, CURRENT);
        ObjectHandle publicKey =
                pair.first(ObjectClass.PUBLIC_KEY).orElseThrow().handle();
        byte[] signature = session.ask(it -> new HsmRequest.Sign(it, ecdsa(pair.handle()), Slice.of(DATA)));
        return _ -> session.ask(it -> new HsmRequest.Verify(it, ecdsa(publicKey), Slice.of(DATA), signature));
    }

    private static OperationSpec ecdsa(ObjectHandle key) {
        return new OperationSpec(Mechanism.ECDSA, MechanismParameters.None.NONE, key);
    }

    @Override
    public void export(String name) {
        read(name);
    }

    @Override
    public void read(String name) {
        ObjectHandle object = handle(name, 1);
        List<AttributeAnswer> answers =
                session.ask(it -> new HsmRequest.GetAttributes(it, object, List.of(AttributeType.VALUE)));
        switch (answers.getFirst()) {
            case AttributeAnswer.Material(Secret value) -> value.close();
            case AttributeAnswer.Value _ -> {}
            case AttributeAnswer.Sensitive _ -> throw new Refused("CKR_ATTRIBUTE_SENSITIVE");
            case AttributeAnswer.Absent _ -> throw new AssertionError("the object has no value");
        }
    }

    /** Only for a key with one version. */
    @Override
    public void destroy(String name) {
        destroyOldest(name, CURRENT);
    }

    @Override
    public void destroyOldest(String name, int version) {
        ObjectHandle object = handle(name, version);
        session.ask(it -> new HsmRequest.DestroyObject(it, object));
    }
}
