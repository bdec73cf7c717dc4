package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.CHECK_VALUE;
import static io.craton.hsm.core.object.AttributeType.CIPHERTEXT;
import static io.craton.hsm.core.object.AttributeType.CLASS;
import static io.craton.hsm.core.object.AttributeType.EC_PARAMS;
import static io.craton.hsm.core.object.AttributeType.EC_POINT;
import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.ID;
import static io.craton.hsm.core.object.AttributeType.KEY_TYPE;
import static io.craton.hsm.core.object.AttributeType.LABEL;
import static io.craton.hsm.core.object.AttributeType.MODULUS;
import static io.craton.hsm.core.object.AttributeType.MODULUS_BITS;
import static io.craton.hsm.core.object.AttributeType.PUBLIC_EXPONENT;
import static io.craton.hsm.core.object.AttributeType.PUBLIC_KEY_INFO;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;
import static io.craton.hsm.core.object.AttributeType.TOKEN;
import static io.craton.hsm.core.object.AttributeType.VALUE;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.crypto.key.KeyPairFactory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.DeviceObject;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates one key in a device. Every method returns after the key has been used once, or throws a {@link Failure}, after
 * which the device may have objects with the label.
 *
 * @param key the attributes of the private or secret key in its token
 */
record DeviceCreation(CryptoModule module, DeviceRouter router, String label, Attributes key) {

    private static final int ID_BYTES = 16;
    private static final int SEMIBLOCK_BYTES = 8;

    private interface Maker {
        /** Creates {@code object}, and returns what it knows about the public key, or the length and the check value. */
        Attributes make(DeviceAttempt visit, Attributes object) throws Pkcs11Exception;
    }

    CheckedKey generatePair(Mechanism mechanism, KeyPairAttributes.Wanted wanted) {
        requireAllowed(KeyPairFactory.refusal(module.policy(), mechanism, SoftwareCustodian.parameters(wanted)));
        Pkcs11Mechanism generator =
                DeviceMechanisms.encode(router.mechanisms().primitive(mechanism, Operation.GENERATE_KEY_PAIR));
        Attributes.Builder asked = Attributes.builder();
        switch (wanted) {
            case KeyPairAttributes.Wanted.Rsa(int bits, Octets exponent) ->
                asked.put(MODULUS_BITS, bits).put(PUBLIC_EXPONENT, exponent);
            case KeyPairAttributes.Wanted.Ec(Octets curve) -> asked.put(EC_PARAMS, curve);
            case KeyPairAttributes.Wanted.Octet(ParameterSet set) -> asked.put(EC_PARAMS, set.identifier());
            case KeyPairAttributes.Wanted.Stateful _ -> requireAllowed(Fault.MECHANISM_INVALID);
        }
        Attributes kind = key.toBuilder().put(ObjectClass.PUBLIC_KEY).build();
        CheckedKey made = create((visit, object) -> {
            Attributes publicKey = DeviceAttributes.only(object, ID)
                    .putAll(object.flag(TOKEN) ? visit.object(kind, label) : visit.temporary(kind))
                    .putAll(asked.build())
                    .build();
            DeviceObject half = visit.client.generatePair(
                    generator,
                    DeviceAttributes.template(publicKey),
                    DeviceAttributes.template(object),
                    DeviceAttributes.numbers(MODULUS, PUBLIC_EXPONENT, EC_POINT));
            return publicKey.toBuilder()
                    .putAll(DeviceAttributes.of(half.attributes()))
                    .build();
        });
        require(
                made.facts().matches(asked.build()),
                Fault.TEMPLATE_INCONSISTENT,
                "the device has generated another kind of key");
        return made;
    }

    CheckedKey generateSecret(KeyType type, int bytes) {
        requireAllowed(type, bytes);
        return create((visit, object) -> {
            visit.generate(object, bytes);
            return length(bytes).build();
        });
    }

    /** Moves a key that the node has validated into the device. Closes {@code valid}. */
    CheckedKey importKey(CheckedKey valid) {
        KeyType type = key.keyType().orElseThrow();
        try (valid) {
            Secret value = valid.material().orElseThrow().content();
            Attributes.Builder known = valid.facts().toBuilder();
            if (type.isSecret() && module.checkValue(type, value) instanceof Outcome.Done<Octets>(Octets check)) {
                known.put(CHECK_VALUE, check);
            }
            try (Template parts = value.withBytes(bytes -> parts(type, bytes))) {
                return new CheckedKey(
                        valid.facts(),
                        create((visit, object) -> {
                                    var _ = visit.create(object, parts.attributes(), parts.keyMaterial());
                                    return known.build();
                                })
                                .material());
            }
        }
    }

    private Template parts(KeyType type, byte[] value) {
        try {
            return type.isSecret()
                    ? KeyTemplates.withMaterial(Attributes.NONE, Map.of(VALUE, value.clone()), module.secrets())
                    : KeyTemplates.privateKey("PRIVATE KEY", value, module.secrets());
        } catch (Der.MalformedException e) {
            throw new IllegalStateException("a validated key is malformed", e);
        } catch (SecretMemoryException e) {
            throw new Failure(Fault.DEVICE_MEMORY, "the node has no secret memory left");
        }
    }

    CheckedKey follow(KeyRecipe recipe) {
        return switch (recipe) {
            case KeyRecipe.Unwrap it ->
                create((visit, object) -> {
                    visit.unwrap(it, object);
                    return DeviceAttributes.only(key, PUBLIC_KEY_INFO, VALUE_LEN)
                            .putAll(lengthIn(it))
                            .build();
                });
            case KeyRecipe.Derive it ->
                create((visit, object) -> {
                    requireAllowed(key.keyType().orElseThrow(), it.bytes());
                    var _ = visit.client.derive(
                            DeviceMechanisms.encode(it.mechanism(), it.parameters()),
                            visit.use(it.base()),
                            DeviceAttributes.template(
                                    length(it.bytes()).putAll(object).build()));
                    return length(it.bytes()).build();
                });
            case KeyRecipe.Adopt(Attributes original) -> finish(visit -> adopt(visit, original));
        };
    }

    /** Some devices do not report the length of an unwrapped key. AES key wrap reveals it, unless there is padding. */
    private Attributes lengthIn(KeyRecipe.Unwrap recipe) {
        int bytes = recipe.wrapped().length() - SEMIBLOCK_BYTES;
        boolean isAes = key.keyType().orElseThrow() == KeyType.AES;
        return switch (recipe.mechanism()) {
            case AES_KEY_WRAP -> length(bytes).build();
            case AES_KEY_WRAP_KWP -> isAes ? length(bytes).build() : Attributes.NONE;
            case RSA_AES_KEY_WRAP ->
                isAes
                        ? length(bytes - Math.ceilDiv(recipe.unwrappingKey().bits(), Byte.SIZE))
                                .build()
                        : Attributes.NONE;
            default -> Attributes.NONE;
        };
    }

    private KeyReference adopt(DeviceAttempt visit, Attributes original) throws Pkcs11Exception {
        Optional<String> obstacle = DeviceInventory.obstacle(
                router, visit.client, DeviceInventory.reserved(router, visit.client), original);
        require(obstacle.isEmpty(), Fault.ACTION_PROHIBITED, obstacle.orElse(""));
        List<Attributes> claims = new ArrayList<>(List.of(original));
        for (AttributeType link : List.of(ID, LABEL)) {
            if (original.has(link) && !original.keyType().orElseThrow().isSecret()) {
                Attributes publicKey = DeviceAttributes.only(original, link, KEY_TYPE)
                        .put(ObjectClass.PUBLIC_KEY)
                        .build();
                visit.client
                        .find(
                                DeviceAttributes.template(publicKey),
                                DeviceAttributes.numbers(MODULUS, PUBLIC_EXPONENT, EC_PARAMS, EC_POINT))
                        .forEach(it -> claims.add(DeviceAttributes.of(it.attributes())));
            }
        }
        return describe(visit, original, claims);
    }

    /**
     * An attempt that got no answer may still create its key. In a shared device, the ID tells that key from the one of a
     * later attempt. Replicated devices give the label only to copies of the key that was finally chosen; those need not
     * be extractable.
     */
    private CheckedKey create(Maker maker) {
        require(
                KeyDerivation.of(key) == KeyDerivation.NONE,
                Fault.MECHANISM_INVALID,
                "a device computes no keys for contexts");
        return finish(visit -> {
            Attributes object = router.setup.isReplicated()
                    ? visit.temporary(key.toBuilder()
                            .put(SENSITIVE, true)
                            .put(EXTRACTABLE, true)
                            .build())
                    : visit.object(key, label);
            Attributes known = maker.make(
                    visit,
                    object.toBuilder().put(ID, KeyReference.random(ID_BYTES)).build());
            Attributes reported = DeviceAttributes.read(
                    visit.client, DeviceAttributes.name(object), ID, VALUE_LEN, SENSITIVE, EXTRACTABLE);
            require(
                    !isLessProtected(reported, object),
                    Fault.TEMPLATE_INCONSISTENT,
                    "the device has ignored CKA_SENSITIVE or CKA_EXTRACTABLE");
            return describe(
                    visit,
                    DeviceAttributes.only(known, VALUE_LEN, CHECK_VALUE)
                            .putAll(object)
                            .putAll(DeviceAttributes.only(reported, ID, VALUE_LEN)
                                    .build())
                            .build(),
                    List.of(known));
        });
    }

    /** Some devices report neither attribute. */
    private static boolean isLessProtected(Attributes reported, Attributes wanted) {
        return (wanted.flag(SENSITIVE) && reported.has(SENSITIVE) && !reported.flag(SENSITIVE))
                || (reported.flag(EXTRACTABLE) && !wanted.flag(EXTRACTABLE));
    }

    private KeyReference describe(DeviceAttempt visit, Attributes object, List<Attributes> claims)
            throws Pkcs11Exception {
        KeyType type = key.keyType().orElseThrow();
        if (type.isSecret()) {
            long bytes = object.number(VALUE_LEN)
                    .orElseThrow(() ->
                            new Failure(Fault.TEMPLATE_INCOMPLETE, "the device does not report the length of the key"));
            requireAllowed(type, Math.clamp(bytes, 0, Integer.MAX_VALUE));
            require(
                    key.number(VALUE_LEN).orElse(bytes) == bytes,
                    Fault.TEMPLATE_INCONSISTENT,
                    "the key has another length");
        }
        Attributes learned = visit.identity().learn(object, claims);
        require(
                !learned.has(CHECK_VALUE)
                        || learned.matches(
                                DeviceAttributes.only(object, CHECK_VALUE).build()),
                Fault.DEVICE_ERROR,
                "the device has changed the imported key");
        Attributes.Builder reference = DeviceAttributes.only(
                        object, CLASS, LABEL, ID, VALUE_LEN, CHECK_VALUE, AttributeType.SIGN)
                .put(type)
                .putAll(learned)
                .put(
                        SENSITIVE,
                        key.flag(SENSITIVE)
                                || (!KeyReference.isOwn(DeviceAttributes.label(object)) && object.flag(SENSITIVE)))
                .put(EXTRACTABLE, key.flag(EXTRACTABLE) && object.flag(EXTRACTABLE));
        if (router.setup.isReplicated() && object.flag(EXTRACTABLE) && !isRestrictedOriginal(visit, object)) {
            byte[] copy =
                    visit.client.wrap(DeviceAttempt.KEY_WRAP, router.setup.sharedKey(), DeviceAttributes.name(object));
            reference
                    .put(CIPHERTEXT, Octets.wrap(copy))
                    .put(LABEL, DeviceAttributes.text(label))
                    .remove(ID);
        }
        return new KeyReference(label, reference.build());
    }

    /** Only the device enforces the mechanisms and templates of an adopted key, and a copy would not have them. */
    private static boolean isRestrictedOriginal(DeviceAttempt visit, Attributes object) throws Pkcs11Exception {
        if (KeyReference.isOwn(DeviceAttributes.label(object))) {
            return false;
        }
        DeviceKey name = DeviceAttributes.name(object);
        for (long type : DeviceAttributes.numbers(
                AttributeType.WRAP_TEMPLATE, AttributeType.UNWRAP_TEMPLATE, AttributeType.DERIVE_TEMPLATE)) {
            if (!visit.client.nestedTemplate(name, type).values().isEmpty()) {
                return true;
            }
        }
        long mechanisms = DeviceAttributes.number(AttributeType.ALLOWED_MECHANISMS);
        return visit.client
                .attributes(name, mechanisms)
                .bytes(mechanisms)
                .filter(it -> it.length > 0)
                .isPresent();
    }

    private CheckedKey finish(DeviceAttempt.Steps<KeyReference> steps) {
        KeyReference reference = router.call(router.onRightDevice(DeviceAttempt.of(module, router, steps)));
        require(
                reference.type() != KeyType.RSA || Mechanism.RSA_PKCS.allows(Operation.SIGN, reference.bits()),
                Fault.KEY_SIZE_RANGE,
                "the key is too short");
        if (router.setup.isReplicated()) {
            replicate(reference);
        }
        Attributes facts = reference.type().isSecret()
                ? DeviceAttributes.only(reference.key(), VALUE_LEN).build()
                : KeyIdentity.facts(module, reference.type(), reference.publicKey());
        return new CheckedKey(facts, Optional.of(reference.material()));
    }

    /** Most of the working devices must take the copy, and the others get it later. A key without one must be in all. */
    private void replicate(KeyReference reference) {
        DeviceRouter.Work<KeyReference> store = DeviceAttempt.of(module, router, visit -> visit.store(reference));
        if (!reference.key().has(CIPHERTEXT)) {
            require(
                    router.instances().stream()
                            .allMatch(it -> router.attempt(it, store).isPresent()),
                    Fault.KEY_UNEXTRACTABLE,
                    "the key cannot be copied, and not every device has it");
            return;
        }
        int stored = 0;
        int refused = 0;
        for (DeviceInstance instance : router.instances()) {
            if (!instance.isSuspect
                    && instance.seen.flatMap(DeviceInstance.Seen::identity).isPresent()) {
                boolean isStored = router.attempt(instance, store).isPresent();
                stored += isStored ? 1 : 0;
                refused += isStored || instance.isSuspect ? 0 : 1;
            }
        }
        if (stored == 0) {
            var _ = router.call(store);
            stored++;
        }
        require(stored > refused, Fault.DEVICE_ERROR, "the other devices cannot unwrap the key");
    }

    private static Attributes.Builder length(int bytes) {
        return Attributes.builder().put(VALUE_LEN, bytes);
    }

    private void requireAllowed(KeyType type, int bytes) {
        requireAllowed(
                type.hasSecretKeysOf(bytes)
                        ? KeyPairFactory.refusal(module.policy(), type, bytes)
                        : Fault.KEY_SIZE_RANGE);
    }

    private static void requireAllowed(@Nullable Fault refusal) {
        if (refusal != null) {
            throw new Failure(refusal, "the node does not allow such a key");
        }
    }
}
