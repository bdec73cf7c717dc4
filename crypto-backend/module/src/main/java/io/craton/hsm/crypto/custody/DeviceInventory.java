package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.ALWAYS_AUTHENTICATE;
import static io.craton.hsm.core.object.AttributeType.CIPHERTEXT;
import static io.craton.hsm.core.object.AttributeType.CLASS;
import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.ID;
import static io.craton.hsm.core.object.AttributeType.KEY_TYPE;
import static io.craton.hsm.core.object.AttributeType.LABEL;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;
import static io.craton.hsm.core.object.AttributeType.TOKEN;
import static io.craton.hsm.core.object.AttributeType.VALUE_LEN;
import static io.craton.hsm.core.object.AttributeType.WRAP_WITH_TRUSTED;
import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.DeviceObject;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists, refills and destroys the keys in all instances of a device. Thread-safe. */
record DeviceInventory(CryptoModule module, DeviceRouter router) {

    private static final int MAX_NAME_BYTES = 1024;

    private static final List<ObjectClass> CLASSES =
            List.of(ObjectClass.PRIVATE_KEY, ObjectClass.SECRET_KEY, ObjectClass.PUBLIC_KEY);

    /** One result for each separate store of keys, which is empty if it has failed. */
    private <T> List<Optional<T>> inEachStore(DeviceRouter.Work<T> work) {
        List<DeviceInstance> instances = router.instances();
        if (router.setup.isReplicated() && !instances.isEmpty()) {
            return instances.stream().map(it -> router.attempt(it, work)).toList();
        }
        return List.of(instances.stream()
                .flatMap(it -> router.attempt(it, router.onRightDevice(work)).stream())
                .findFirst());
    }

    boolean destroy(String label) {
        return inEachStore((_, client) -> destroy(client, label)).stream().allMatch(Optional::isPresent);
    }

    private static String destroy(DeviceClient client, String label) throws Pkcs11Exception {
        if (!KeyReference.isOwn(label)) {
            throw new IllegalArgumentException("the cluster has not created the key " + label);
        }
        for (ObjectClass objectClass : CLASSES) {
            client.destroy(DeviceKey.labelled(DeviceAttributes.number("CKO_", objectClass), label));
        }
        return label;
    }

    DeviceCustodian.Survey survey(Collection<DeviceEntry> live) {
        List<KeyReference> references = live.stream().map(KeyReference::of).toList();
        Set<String> others = new TreeSet<>();
        Set<String> missing = new TreeSet<>();
        Set<String> held = new HashSet<>();
        List<Optional<Integer>> refilled = inEachStore((instance, client) -> {
            Set<DeviceKey> present = new HashSet<>();
            for (ObjectClass objectClass : CLASSES) {
                for (Attributes object :
                        list(client, Attributes.builder().put(objectClass).build(), LABEL, ID)) {
                    String label = DeviceAttributes.label(object);
                    present.add(DeviceAttributes.name(object));
                    present.add(
                            DeviceAttributes.name(object.toBuilder().remove(ID).build()));
                    if (KeyReference.isPermanent(label)) {
                        others.add(label);
                    } else if (KeyReference.isExpired(label)) {
                        var _ = destroy(client, label);
                    }
                }
            }
            references.stream().filter(it -> present.contains(it.name())).forEach(it -> held.add(it.label()));
            return refill(
                    instance,
                    references.stream()
                            .filter(it -> !present.contains(it.name()))
                            .toList(),
                    missing,
                    held);
        });
        live.forEach(it -> others.remove(it.label()));
        return new DeviceCustodian.Survey(
                others,
                missing,
                missing.stream().filter(it -> !held.contains(it)).collect(Collectors.toSet()),
                refilled.stream().mapToInt(it -> it.orElse(0)).sum(),
                refilled.stream().allMatch(Optional::isPresent));
    }

    private int refill(DeviceInstance instance, List<KeyReference> absent, Set<String> missing, Set<String> held) {
        int refilled = 0;
        for (KeyReference reference : absent) {
            if (router.attempt(instance, DeviceAttempt.of(module, router, visit -> visit.store(reference)))
                    .isEmpty()) {
                require(
                        !instance.isSuspect && DeviceRouter.remainingNanos() > 0,
                        Fault.DEVICE_ERROR,
                        "the refill was interrupted");
                missing.add(reference.label());
                continue;
            }
            held.add(reference.label());
            if (reference.key().has(CIPHERTEXT)) {
                router.refills.increment();
                refilled++;
            }
        }
        return refilled;
    }

    /** The private and secret token keys with these attributes. */
    List<DeviceCustodian.FoundKey> keys(Attributes match) {
        List<Optional<List<DeviceCustodian.FoundKey>>> stores = inEachStore((_, client) -> {
            Set<Octets> reserved = reserved(router, client);
            List<Attributes> keys = new ArrayList<>();
            for (ObjectClass objectClass : List.of(ObjectClass.PRIVATE_KEY, ObjectClass.SECRET_KEY)) {
                keys.addAll(list(
                        client,
                        match.toBuilder().put(objectClass).build(),
                        KEY_TYPE,
                        TOKEN,
                        LABEL,
                        ID,
                        SENSITIVE,
                        EXTRACTABLE,
                        WRAP_WITH_TRUSTED,
                        ALWAYS_AUTHENTICATE,
                        VALUE_LEN,
                        AttributeType.SIGN,
                        AttributeType.DECRYPT,
                        AttributeType.UNWRAP,
                        AttributeType.DERIVE,
                        AttributeType.VERIFY,
                        AttributeType.ENCRYPT,
                        AttributeType.WRAP));
            }
            List<DeviceCustodian.FoundKey> found = new ArrayList<>();
            for (Attributes key : keys) {
                if (key.flag(TOKEN) || !key.has(TOKEN)) {
                    found.add(new DeviceCustodian.FoundKey(standard(key), obstacle(router, client, reserved, key)));
                }
            }
            return found;
        });
        require(stores.stream().anyMatch(Optional::isPresent), Fault.DEVICE_ERROR, "the device does not answer");
        return stores.stream()
                .flatMap(Optional::stream)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Drops what objects of the class do not have, and takes a key for protected unless the device says otherwise. */
    private static Attributes standard(Attributes key) {
        Attributes.Builder standard = key.toBuilder()
                .remove(TOKEN)
                .putIfAbsent(SENSITIVE, AttributeValue.of(true))
                .putIfAbsent(EXTRACTABLE, AttributeValue.of(false));
        return key.objectClass().orElseThrow() == ObjectClass.SECRET_KEY
                ? standard.remove(ALWAYS_AUTHENTICATE).build()
                : standard.remove(VALUE_LEN)
                        .remove(AttributeType.VERIFY)
                        .remove(AttributeType.ENCRYPT)
                        .remove(AttributeType.WRAP)
                        .build();
    }

    private static List<Attributes> list(DeviceClient client, Attributes match, AttributeType... read)
            throws Pkcs11Exception {
        return client.find(DeviceAttributes.template(match), DeviceAttributes.numbers(read)).stream()
                .map(it -> match.toBuilder()
                        .putAll(DeviceAttributes.of(it.attributes()))
                        .build())
                .toList();
    }

    private static List<String> reservedLabels(DeviceSetup setup) {
        return Stream.concat(setup.wrappingKey().stream(), setup.reservedLabels().stream())
                .toList();
    }

    /** The check values of the keys that protect other keys. They show a copy that has another label. */
    static Set<Octets> reserved(DeviceRouter router, DeviceClient client) throws Pkcs11Exception {
        Set<Octets> values = new HashSet<>();
        for (String label : reservedLabels(router.setup)) {
            for (DeviceObject key : client.find(new Pkcs11Template()
                    .number(Cryptoki.CKA_CLASS, Cryptoki.CKO_SECRET_KEY)
                    .text(Cryptoki.CKA_LABEL, label))) {
                KeyIdentity.checkValue(client, router.mechanisms(), key.key()).ifPresent(values::add);
            }
        }
        return values;
    }

    /** Why a key cannot be adopted. */
    static Optional<String> obstacle(DeviceRouter router, DeviceClient client, Set<Octets> reserved, Attributes key)
            throws Pkcs11Exception {
        DeviceKey name = DeviceAttributes.name(key);
        int nameBytes = name.label().length() + name.id().length();
        if (KeyReference.isOwn(DeviceAttributes.label(key))) {
            return Optional.of("a cluster has created it");
        }
        if (key.keyType()
                .filter(type -> router.mechanisms().uses(type).size() > 0)
                .isEmpty()) {
            return Optional.of("its type is not supported");
        }
        if (nameBytes == 0
                || nameBytes > MAX_NAME_BYTES
                || list(client, DeviceAttributes.only(key, CLASS, LABEL, ID).build())
                                .size()
                        > 1) {
            return Optional.of("its label and ID do not identify it");
        }
        if (reservedLabels(router.setup).contains(DeviceAttributes.label(key))
                || (!reserved.isEmpty()
                        && name.objectClass() == Cryptoki.CKO_SECRET_KEY
                        && KeyIdentity.checkValue(client, router.mechanisms(), name)
                                .filter(reserved::contains)
                                .isPresent())) {
            return Optional.of("it protects the cluster's keys");
        }
        return key.flag(ALWAYS_AUTHENTICATE)
                ? Optional.of("it needs the device's PIN for every use")
                : Optional.empty();
    }
}
