package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.seal.StoredAttributes;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * Converts the objects of one token between their stored form and their form in a backup, where attributes are plain
 * and the custodian seals key material under the file key. Key material is never outside secret memory in between.
 *
 * @param privateObjects seals with the data key of the token
 * @param blind hides the search terms of private objects, with the same key
 * @param publicObjects seals with the cluster key
 */
record BackedUpObjects(
        KeyCustodian custodian,
        SlotId slot,
        Sealer privateObjects,
        LongUnaryOperator blind,
        Sealer publicObjects,
        Sealer file) {
    /** A restored key was outside the cluster, and the file may be forged. It is marked like an unwrapped key. */
    private static final List<AttributeType> ORIGIN =
            List.of(AttributeType.LOCAL, AttributeType.ALWAYS_SENSITIVE, AttributeType.NEVER_EXTRACTABLE);

    /** These are added to attributes when they are read, and must not be stored. */
    private static final List<AttributeType> OVERLAID = List.of(
            AttributeType.VENDOR_KEY_STATE, AttributeType.VENDOR_DEACTIVATION_TIME, AttributeType.VENDOR_USAGE_LIMITS);

    /** A second copy of a stateful private key would reuse its one-time keys. */
    static boolean isStateful(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.PRIVATE_KEY))
                && object.keyType().filter(KeyType::isStateful).isPresent();
    }

    Attributes attributes(StoredObject stored) {
        return AttributesCodec.decode(
                stored.isPrivate()
                        ? privateObjects
                                .open(stored.attributes(), SealContext.of(slot, stored.uid(), false))
                                .orElseThrow(() -> new IllegalStateException("a stored object fails authentication"))
                        : stored.attributes().toByteArray());
    }

    StoredObject toBackup(StoredObject stored) {
        Attributes attributes = attributes(stored);
        return new StoredObject(
                stored.handle(),
                stored.uid(),
                stored.isPrivate(),
                Octets.wrap(AttributesCodec.encode(attributes)),
                stored.material().map(blob -> {
                    try (KeyMaterial material = KeyMaterial.unseal(
                                    blob, keeper(stored), SealContext.of(slot, stored.uid(), true))
                            .orElseThrow(() -> new IllegalStateException("a stored object fails authentication"))) {
                        return custodian.backUp(material, file, stored.uid().toByteArray());
                    }
                }));
    }

    /**
     * @param isApprovedMode whether this node may mark keys as approved, as it does when it imports them
     * @throws CorruptRecordException if no token could have stored the object
     */
    StoredObject fromBackup(StoredObject saved, UnaryOperator<ObjectHandle> number, boolean isApprovedMode) {
        Attributes attributes = KeyCopies.renumbered(checked(saved), number);
        Attributes.Builder restored = attributes.toBuilder();
        ORIGIN.stream().filter(attributes::has).forEach(type -> restored.put(type, false));
        OVERLAID.forEach(restored::remove);
        if (attributes.has(AttributeType.KEY_GEN_MECHANISM)) {
            restored.put(AttributeType.KEY_GEN_MECHANISM, AttributeValue.NO_MECHANISM);
        }
        if (!isApprovedMode) {
            restored.remove(AttributeType.VENDOR_FIPS_APPROVED);
        }
        Attributes stored = restored.build();

        return new StoredObject(
                        saved.handle(),
                        saved.uid(),
                        saved.isPrivate(),
                        StoredAttributes.of(slot, saved, stored, privateObjects),
                        saved.material().map(blob -> {
                            try (KeyMaterial material = opened(saved, blob)) {
                                return material.seal(keeper(saved), SealContext.of(slot, saved.uid(), true));
                            }
                        }),
                        SearchDigests.of(stored, saved.isPrivate() ? blind : LongUnaryOperator.identity()))
                .withOutline(stored, it -> StoredAttributes.of(slot, saved, it, privateObjects));
    }

    private KeyMaterial opened(StoredObject saved, SealedMaterial blob) {
        return custodian
                .restore(blob, file, saved.uid().toByteArray())
                .orElseThrow(() -> new CorruptRecordException("key material fails authentication"));
    }

    /**
     * Checks a private or public key as an import does, which is slow. Attestations and approvals name a key by its
     * CKA_PUBLIC_KEY_INFO, so a file must not be able to choose it.
     *
     * @throws CorruptRecordException if the key is invalid, or claims the public key of another one
     */
    void checkKey(StoredObject saved, boolean hasValue) {
        Attributes key = checked(saved);
        ObjectClass objectClass = key.objectClass().orElseThrow();
        Check.that(
                saved.material().isPresent() == (hasValue && objectClass.holdsKeyMaterial()), "an inconsistent object");
        if (!objectClass.isKey() || !hasValue) {
            return;
        }
        Outcome<Attributes> facts = objectClass == ObjectClass.SECRET_KEY
                ? Outcome.done(Attributes.NONE)
                : saved.material()
                        .map(blob -> {
                            try (KeyMaterial material = opened(saved, blob)) {
                                return custodian.accept(key, material);
                            }
                        })
                        .orElseGet(() -> custodian.importKey(key, Map.of()))
                        .map(imported -> {
                            imported.close();
                            return imported.facts();
                        });
        // Approved mode may lack the algorithm of a key that it would not use anyway.
        boolean isUnusable = custodian.isInApprovedMode() && !key.flag(AttributeType.VENDOR_FIPS_APPROVED);
        Check.that(
                facts.isDone()
                        ? facts.flatMap(it -> ObjectRules.withCheckedFacts(key, it))
                                .isDone()
                        : isUnusable,
                "a key does not match its attributes");
    }

    static Attributes checked(StoredObject saved) {
        Attributes attributes = AttributesCodec.decode(saved.attributes().toByteArray());
        ObjectClass objectClass =
                attributes.objectClass().orElseThrow(() -> new CorruptRecordException("an object without a class"));
        Octets uniqueId = Octets.wrap(saved.uid().toHex().getBytes(StandardCharsets.US_ASCII));
        Check.that(!isStateful(attributes), "a stateful private key");
        Check.that(
                attributes.flag(AttributeType.TOKEN)
                        && attributes.flag(AttributeType.PRIVATE) == saved.isPrivate()
                        && attributes
                                .bytes(AttributeType.UNIQUE_ID)
                                .orElse(uniqueId)
                                .equals(uniqueId)
                        && ObjectRules.isWellFormed(attributes)
                        && (saved.material().isEmpty() || objectClass.holdsKeyMaterial()),
                "an inconsistent object");
        return attributes;
    }

    private Sealer keeper(StoredObject object) {
        return object.isPrivate() ? privateObjects : publicObjects;
    }
}
