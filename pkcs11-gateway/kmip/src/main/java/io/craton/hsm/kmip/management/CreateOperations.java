package io.craton.hsm.kmip.management;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.NameClaims;
import io.craton.hsm.kmip.object.ObjectCreation;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Create, CreateKeyPair, ReKey and ReKeyKeyPair. */
public final class CreateOperations {
    private static final List<Tag> DATES =
            List.of(Tag.ACTIVATION_DATE, Tag.PROCESS_START_DATE, Tag.PROTECT_STOP_DATE, Tag.DEACTIVATION_DATE);
    private static final int QUANTUM_SAFE_BITS = 256;

    private CreateOperations() {}

    public static List<Ttlv> create(KmipCall call, Ttlv payload) {
        ObjectType type = payload.get(ObjectType.class);
        ObjectCreation.checkStorage(
                call, payload, type == ObjectType.SYMMETRIC_KEY ? ObjectClass.SECRET_KEY : ObjectClass.DATA);
        List<Ttlv> attributes = KmipAttributes.read(payload);
        String id = switch (type) {
            case SYMMETRIC_KEY ->
                ManagedObject.uniqueId(generate(call, List.of(part(ObjectClass.SECRET_KEY, attributes))));
            case SECRET_DATA -> seed(call, attributes);
            default ->
                throw ResultReason.INVALID_OBJECT_TYPE.because(
                        "Create makes symmetric keys and secret data. Use CreateKeyPair or Register.");
        };
        return List.of(type.item(), Tag.UNIQUE_IDENTIFIER.of(id));
    }

    private static String seed(KmipCall call, List<Ttlv> attributes) {
        int bytes = Math.ceilDiv(
                Tag.ATTRIBUTES.of(attributes).get(Tag.CRYPTOGRAPHIC_LENGTH).integer(), Byte.SIZE);
        Ttlv seed = Tag.SECRET_DATA.of(
                SecretDataType.SEED.item(),
                Tag.KEY_BLOCK.of(
                        KeyFormatType.OPAQUE.item(),
                        Tag.KEY_VALUE.of(
                                Tag.KEY_MATERIAL.of(call.keys().operations().random(bytes)))));
        try (ObjectValue material = ObjectValue.read(seed)) {
            return new ObjectCreation(call).store(material, attributes);
        } finally {
            seed.wipe();
        }
    }

    public static List<Ttlv> createKeyPair(KmipCall call, Ttlv payload) {
        ObjectCreation.checkStorage(call, payload, ObjectClass.PRIVATE_KEY);
        return identifiers(generate(
                        call,
                        List.of(
                                part(ObjectClass.PRIVATE_KEY, ofHalf(payload, Tag.PRIVATE_KEY_ATTRIBUTES)),
                                part(ObjectClass.PUBLIC_KEY, ofHalf(payload, Tag.PUBLIC_KEY_ATTRIBUTES))))
                .selectedVersion());
    }

    private static List<Ttlv> identifiers(Key.Version pair) {
        return List.of(
                Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER.of(
                        ManagedObject.uniqueId(pair, ObjectClass.PRIVATE_KEY).orElseThrow()),
                Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER.of(
                        ManagedObject.uniqueId(pair, ObjectClass.PUBLIC_KEY).orElseThrow()));
    }

    /** The attributes of one half override the common ones. A common protection of the value is for the private key. */
    private static List<Ttlv> ofHalf(Ttlv payload, Tag half) {
        return AttributeTable.merged(
                KmipAttributes.read(payload, half),
                KmipAttributes.read(payload, Tag.COMMON_ATTRIBUTES).stream()
                        .filter(it ->
                                half == Tag.PRIVATE_KEY_ATTRIBUTES || !(it.is(Tag.SENSITIVE) || it.is(Tag.EXTRACTABLE)))
                        .toList());
    }

    private static Key generate(KmipCall call, List<ObjectCreation.Part> parts) {
        Ttlv main = Tag.ATTRIBUTES.of(parts.getFirst().attributes());
        KeySpec spec = Objects.requireNonNull(parts.getFirst().spec());
        if (spec.type().isSecret() != (parts.size() == 1)
                || !spec.equals(parts.getLast().spec())) {
            throw ResultReason.INVALID_FIELD.because(
                    "Create needs a symmetric algorithm, and CreateKeyPair the same asymmetric one for both keys.");
        }
        if (main.flag(Tag.QUANTUM_SAFE)
                && (!spec.type().isSecret() || Integer.parseInt(spec.size()) < QUANTUM_SAFE_BITS)) {
            throw ResultReason.GENERAL_FAILURE.because(spec + " is not quantum safe.");
        }
        return new ObjectCreation(call)
                .create(
                        parts,
                        (label, properties, creation) ->
                                new ManagedObjects(call.keys()).generate(label, spec, properties, creation));
    }

    private static ObjectCreation.Part part(ObjectClass kind, List<Ttlv> given) {
        Ttlv attributes = Tag.ATTRIBUTES.of(given);
        KeySpec spec = kind == ObjectClass.SECRET_KEY
                ? KeyAlgorithms.secret(attributes)
                : KeyAlgorithms.spec(
                        attributes.get(Tag.CRYPTOGRAPHIC_ALGORITHM),
                        attributes.find(Tag.CRYPTOGRAPHIC_LENGTH),
                        attributes.find(Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS));
        return new ObjectCreation.Part(kind, spec, given);
    }

    public static List<Ttlv> rekey(KmipCall call, Ttlv payload) {
        KmipObject old = KmipObject.of(call, payload);
        List<Ttlv> changes = changes(call, old, payload, KmipAttributes.read(payload));
        List<ObjectSettings> parts = changes.isEmpty() ? List.of() : List.of(old.successor(changes));
        String id = ManagedObject.uniqueId(
                        rotate(call, old, ObjectType.SYMMETRIC_KEY, parts, changes), ObjectClass.SECRET_KEY)
                .orElseThrow();
        return List.of(Tag.UNIQUE_IDENTIFIER.of(id));
    }

    public static List<Ttlv> rekeyPair(KmipCall call, Ttlv payload) {
        KmipObject old = KmipObject.withId(call, call.identifier(payload, Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER));
        Optional<KmipObject> oldPublic = ManagedObject.uniqueId(old.stored().version(), ObjectClass.PUBLIC_KEY)
                .map(it -> KmipObject.withId(call, it));
        List<Ttlv> ofPrivate = changes(call, old, payload, ofHalf(payload, Tag.PRIVATE_KEY_ATTRIBUTES));
        List<Ttlv> ofPublic = changes(call, oldPublic.orElse(old), payload, ofHalf(payload, Tag.PUBLIC_KEY_ATTRIBUTES));
        ObjectSettings half =
                oldPublic.map(it -> it.successor(ofPublic)).orElseGet(() -> KmipObject.firstPublicKey(ofPublic));
        List<ObjectSettings> parts =
                ofPrivate.isEmpty() && ofPublic.isEmpty() ? List.of() : List.of(old.successor(ofPrivate), half);
        List<Ttlv> changes =
                Stream.concat(ofPrivate.stream(), ofPublic.stream()).toList();
        return identifiers(rotate(call, old, ObjectType.PRIVATE_KEY, parts, changes));
    }

    private static Key.Version rotate(
            KmipCall call, KmipObject old, ObjectType expected, List<ObjectSettings> parts, List<Ttlv> changes) {
        old.requireOnline();
        if (old.type() != expected || !old.stored().object().isKey()) {
            throw ResultReason.ILLEGAL_OBJECT_TYPE.because(
                    "ReKey needs a symmetric key, and ReKeyKeyPair a private key.");
        }
        return new ManagedObjects(call.keys())
                .rotate(old.stored(), parts, new NameClaims(call, true).ofNames(changes, ""))
                .selectedVersion();
    }

    /** What the new key gets besides the attributes that it inherits. It is checked before the key is made. */
    private static List<Ttlv> changes(KmipCall call, KmipObject old, Ttlv payload, List<Ttlv> given) {
        ObjectCreation.checkStorage(call, payload, old.stored().objectClass());
        List<Ttlv> changes = new ArrayList<>(dates(call.keys().time().instant(), old, payload.find(Tag.OFFSET)));
        for (Ttlv attribute : given) {
            if (!old.attributes().contains(attribute)
                    || !AttributeTable.is(attribute.tag(), AttributeTable.Trait.INHERITED)) {
                AttributeOperations.require(AttributeName.of(attribute), AttributeTable.Trait.CHANGEABLE);
                AttributeTable.check(attribute);
                changes.add(attribute);
            }
        }
        if (!changes.isEmpty()) {
            new ManagedObjects(call.keys()).requireChangeable(old.stored());
        }
        return changes;
    }

    /** An offset moves all dates (KMIP 1.4, section 4.4). Without one, those that are still to come are copied. */
    private static List<Ttlv> dates(Instant now, KmipObject old, Optional<Ttlv> offset) {
        Stream<Ttlv> dates = DATES.stream().flatMap(it -> old.attribute(it).stream());
        if (offset.isEmpty()) {
            return dates.filter(it -> it.time().isAfter(now)).toList();
        }
        Instant start = now.plus(offset.get().interval());
        Duration shift = Duration.between(
                old.attribute(Tag.ACTIVATION_DATE).map(Ttlv::time).orElse(now), start);
        // The time of a revocation says nothing about the life of the next key.
        boolean isRevoked = old.stored().changedTo(KeyState.DEACTIVATED).isPresent();
        return Stream.concat(
                        dates.filter(it -> !isRevoked || !it.is(Tag.DEACTIVATION_DATE))
                                .map(it -> it.tag().of(it.time().plus(shift))),
                        Stream.of(Tag.ACTIVATION_DATE.of(start)))
                .toList();
    }
}
