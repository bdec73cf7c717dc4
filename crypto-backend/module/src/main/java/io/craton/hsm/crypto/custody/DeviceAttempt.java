package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.CIPHERTEXT;
import static io.craton.hsm.core.object.AttributeType.CLASS;
import static io.craton.hsm.core.object.AttributeType.EC_PARAMS;
import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.LABEL;
import static io.craton.hsm.core.object.AttributeType.MODULUS;
import static io.craton.hsm.core.object.AttributeType.PRIVATE;
import static io.craton.hsm.core.object.AttributeType.PUBLIC_EXPONENT;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;
import static io.craton.hsm.core.object.AttributeType.TOKEN;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.crypto.custody.DeviceFaults.orFail;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of one attempt on one instance of a device. Closing it destroys the temporary keys that they needed. */
final class DeviceAttempt implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceAttempt.class);

    static final Pkcs11Mechanism KEY_WRAP = DeviceMechanisms.encode(Mechanism.AES_KEY_WRAP_KWP);

    private static final Attributes TRANSPORT_KEY = Attributes.builder()
            .put(ObjectClass.SECRET_KEY)
            .put(KeyType.AES)
            .put(SENSITIVE, true)
            .put(EXTRACTABLE, true)
            .build();

    private static final Map<AttributeType, AttributeType> PUBLIC_USES = Map.of(
            AttributeType.VERIFY,
            AttributeType.SIGN,
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.WRAP,
            AttributeType.UNWRAP);

    interface Steps<T> {
        T in(DeviceAttempt visit) throws Pkcs11Exception;
    }

    final DeviceClient client;
    private final CryptoModule module;
    private final DeviceRouter router;
    private final DeviceInstance instance;
    private final List<String> used = new ArrayList<>();
    private final List<DeviceKey> temporaries = new ArrayList<>();

    private DeviceAttempt(CryptoModule module, DeviceRouter router, DeviceInstance instance, DeviceClient client) {
        this.module = module;
        this.router = router;
        this.instance = instance;
        this.client = client;
    }

    /** If a key disappears after it was verified, the steps run again, which restores it if there is a copy. */
    static <T> DeviceRouter.Work<T> of(CryptoModule module, DeviceRouter router, Steps<T> steps) {
        return (instance, client) -> {
            try (DeviceAttempt visit = new DeviceAttempt(module, router, instance, client)) {
                try {
                    return steps.in(visit);
                } catch (Pkcs11Exception e) {
                    if (!e.isMissingKey() || visit.used.isEmpty()) {
                        throw e;
                    }
                    visit.used.forEach(instance.verified()::remove);
                    return steps.in(visit);
                }
            }
        };
    }

    KeyIdentity identity() {
        return new KeyIdentity(module, router.mechanisms(), client);
    }

    /** The name of a key, after making sure that this instance has the right key under it. */
    DeviceKey use(KeyReference reference) throws Pkcs11Exception {
        Set<String> verified = instance.verified();
        if (!verified.contains(reference.label())) {
            try {
                verify(reference);
            } catch (Pkcs11Exception e) {
                if (e.isUnavailable()) {
                    throw e;
                }
                throw new Failure(Fault.DEVICE_ERROR, "key " + reference.label() + ": " + e.getMessage());
            }
            verified.add(reference.label());
        }
        used.add(reference.label());
        return reference.name();
    }

    private void verify(KeyReference reference) throws Pkcs11Exception {
        try {
            requireMatch(reference);
        } catch (Pkcs11Exception | Failure e) {
            if (!reference.key().has(CIPHERTEXT) || (e instanceof Pkcs11Exception it && it.isUnavailable())) {
                throw e;
            }
            if (!(e instanceof Pkcs11Exception it && it.isMissingKey())) {
                discardDamaged(reference);
            }
            var _ = store(reference);
            router.refills.increment();
        }
    }

    /** Destroys a replica only after the device has shown that it can make a working one. */
    private void discardDamaged(KeyReference reference) throws Pkcs11Exception {
        Attributes trial = temporary(reference.key());
        unwrapCopy(reference, trial);
        require(
                identity()
                        .matches(reference.key().toBuilder()
                                .putAll(DeviceAttributes.only(trial, LABEL).build())
                                .build()),
                Fault.DEVICE_ERROR,
                "the device cannot restore " + reference.label());
        LOG.warn("replacing the damaged key {} in {}", reference.label(), instance);
        client.destroy(reference.name());
    }

    private void requireMatch(KeyReference reference) throws Pkcs11Exception {
        if (!identity().matches(reference.key())) {
            router.wrongKeys.increment();
            throw new Failure(Fault.DEVICE_ERROR, "another key has taken the place of " + reference.label());
        }
    }

    /** Unwraps the copy in the reference, if it has one, and verifies the key. */
    KeyReference store(KeyReference reference) throws Pkcs11Exception {
        if (reference.key().has(CIPHERTEXT)) {
            unwrapCopy(reference, object(reference.key(), reference.label()));
        }
        requireMatch(reference);
        return reference;
    }

    private void unwrapCopy(KeyReference reference, Attributes object) throws Pkcs11Exception {
        byte[] copy = reference.key().bytes(CIPHERTEXT).orElseThrow().toByteArray();
        var _ = client.unwrap(KEY_WRAP, router.setup.sharedKey(), copy, DeviceAttributes.template(object));
    }

    /** The attributes of a key's object in the device. It gets every use, because those that the token allows can change. */
    Attributes object(Attributes key, String label) {
        KeyType type = key.keyType().orElseThrow();
        Attributes uses = router.mechanisms().uses(type);
        require(uses.size() > 0, Fault.MECHANISM_INVALID, "the device has no mechanism for this type of key");
        Attributes.Builder object = DeviceAttributes.only(key, CLASS)
                .put(DeviceMechanisms.deviceType(type))
                .put(TOKEN, true)
                .put(LABEL, DeviceAttributes.text(label));
        if (key.objectClass().orElseThrow() == ObjectClass.PUBLIC_KEY) {
            // A use that is set to false can contradict the device's defaults for the private key.
            PUBLIC_USES.forEach((use, counterpart) -> uses.get(counterpart).ifPresent(it -> object.put(use, it)));
            return object.build();
        }
        return object.putAll(uses)
                .put(PRIVATE, true)
                .put(SENSITIVE, !DeviceAttributes.isReadable(key))
                .put(EXTRACTABLE, key.flag(EXTRACTABLE))
                .build();
    }

    /** As {@link #object}, for a session object that lasts as long as this visit. */
    Attributes temporary(Attributes key) {
        Attributes object = object(key, KeyReference.temporaryLabel()).toBuilder()
                .put(TOKEN, false)
                .build();
        temporaries.add(DeviceAttributes.name(object));
        return object;
    }

    /** Imports a key that the node has in plain form. */
    DeviceKey create(Attributes object, Attributes publicParts, Map<AttributeType, Secret> secretParts)
            throws Pkcs11Exception {
        Pkcs11Template template =
                DeviceAttributes.template(DeviceAttributes.only(publicParts, MODULUS, PUBLIC_EXPONENT, EC_PARAMS)
                        .putAll(object)
                        .build());
        try {
            secretParts.forEach(
                    (type, value) -> template.bytes(DeviceAttributes.number(type), value.withBytes(byte[]::clone)));
            var _ = client.create(template);
            return DeviceAttributes.name(object);
        } finally {
            template.wipe();
        }
    }

    void generate(Attributes object, int bytes) throws Pkcs11Exception {
        Mechanism generator = object.keyType().orElseThrow() == KeyType.AES
                ? Mechanism.AES_KEY_GEN
                : Mechanism.GENERIC_SECRET_KEY_GEN;
        var _ = client.generate(
                DeviceMechanisms.encode(router.mechanisms().primitive(generator, Operation.GENERATE)),
                DeviceAttributes.template(
                        object.toBuilder().put(VALUE_LEN, bytes).build()));
    }

    Secret read(DeviceKey name, AttributeType which) throws Pkcs11Exception {
        long type = DeviceAttributes.number(which);
        return orFail(SecretMemory.ofProcess()
                .hold(client.attributes(name, type)
                        .bytes(type)
                        .filter(it -> it.length > 0 && it.length <= SecretMemory.MAX_SECRET_BYTES)
                        .orElseThrow(() ->
                                new Failure(Fault.ATTRIBUTE_TYPE_INVALID, "the device does not reveal CKA_" + which))));
    }

    /** CKM_RSA_AES_KEY_WRAP is done in its two steps, which more devices have. */
    byte[] wrap(Mechanism mechanism, MechanismParameters parameters, DeviceKey wrappingKey, DeviceKey key)
            throws Pkcs11Exception {
        if (!(parameters instanceof MechanismParameters.RsaAes(int bits, MechanismParameters.Oaep oaep))) {
            return client.wrap(DeviceMechanisms.encode(mechanism, parameters), wrappingKey, key);
        }
        Attributes aes = temporary(TRANSPORT_KEY);
        generate(aes, bits / Byte.SIZE);
        return Secrets.concatenation(
                wrap(Mechanism.RSA_PKCS_OAEP, oaep, wrappingKey, DeviceAttributes.name(aes)),
                client.wrap(KEY_WRAP, DeviceAttributes.name(aes), key));
    }

    void unwrap(KeyRecipe.Unwrap recipe, Attributes object) throws Pkcs11Exception {
        DeviceKey key = use(recipe.unwrappingKey());
        byte[] wrapped = recipe.wrapped().toByteArray();
        try {
            if (recipe.parameters() instanceof MechanismParameters.RsaAes both) {
                int split = Math.ceilDiv(recipe.unwrappingKey().bits(), Byte.SIZE);
                Attributes aes = temporary(
                        TRANSPORT_KEY.toBuilder().put(EXTRACTABLE, false).build());
                var _ = client.unwrap(
                        DeviceMechanisms.encode(Mechanism.RSA_PKCS_OAEP, both.oaep()),
                        key,
                        Arrays.copyOf(wrapped, split),
                        DeviceAttributes.template(aes));
                var _ = client.unwrap(
                        KEY_WRAP,
                        DeviceAttributes.name(aes),
                        Arrays.copyOfRange(wrapped, split, wrapped.length),
                        DeviceAttributes.template(object));
            } else {
                var _ = client.unwrap(
                        DeviceMechanisms.encode(recipe.mechanism(), recipe.parameters()),
                        key,
                        wrapped,
                        DeviceAttributes.template(object));
            }
        } catch (Pkcs11Exception e) {
            throw DeviceFaults.ofCiphertext(e, Fault.WRAPPED_KEY_INVALID);
        }
    }

    @Override
    public void close() {
        try {
            for (DeviceKey key : temporaries) {
                client.destroy(key);
            }
        } catch (Pkcs11Exception e) {
            // They end with the helper's sessions, or in a later survey.
            LOG.debug("{} keeps temporary keys: {}", instance, e.getMessage());
        }
    }
}
