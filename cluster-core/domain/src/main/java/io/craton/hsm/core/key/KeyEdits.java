package io.craton.hsm.core.key;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.StableIdentity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** What {@link KeyEdit}s do, and which rights they need. Pure. */
public final class KeyEdits {
    private KeyEdits() {}

    /** The rights for editing an existing version. What leads to a deletion also needs the right to destroy. */
    public static Set<Right> rightsFor(List<KeyEdit> edits) {
        return edits.stream().flatMap(it -> rightsFor(it).stream()).collect(Collectors.toSet());
    }

    private static Set<Right> rightsFor(KeyEdit edit) {
        return switch (edit) {
            case KeyEdit.SetAzureNote _ -> Set.of(Right.LIFECYCLE);
            case KeyEdit.OfText _ -> Set.of(Right.CREATE, Right.DESTROY);
            case KeyEdit.KeptVersions _, KeyEdit.VaultCreation _, KeyEdit.SoftDeletionAt _ ->
                Set.of(Right.LIFECYCLE, Right.DESTROY);
            case KeyEdit.SoftDeletion it -> it.isDeleted() ? Set.of(Right.DESTROY) : Set.of(Right.LIFECYCLE);
            case KeyEdit.OfKey _, KeyEdit.OfVersion _, KeyEdit.RotationPeriod _ -> Set.of(Right.LIFECYCLE);
        };
    }

    private static <E extends KeyEdit> List<E> only(Class<E> kind, List<KeyEdit> edits) {
        return edits.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The interval of the rotation schedule that the edits set, if any; 0 removes the schedule. */
    public static Optional<Long> periodMillis(List<KeyEdit> edits) {
        return only(KeyEdit.RotationPeriod.class, edits).reversed().stream()
                .map(KeyEdit.RotationPeriod::millis)
                .findFirst();
    }

    /** The constraints of a key after those edits that concern them. */
    public static KeyConstraints applied(List<KeyEdit> edits, KeyConstraints before) {
        int decryption = before.minDecryptionVersion();
        int encryption = before.minEncryptionVersion();
        boolean isProtected = before.isDeletionProtected();
        boolean isImportOnly = before.isImportOnly();
        boolean allowsBackup = before.allowsPlaintextBackup();
        int kept = before.keptVersions();
        boolean needsCheck = before.needsCheckAndSet();
        long lifetime = before.versionLifetimeMillis();
        long created = before.vaultCreationMillis();
        boolean needsApproval = before.needsApproval();
        for (KeyEdit.OfKey edit : only(KeyEdit.OfKey.class, edits)) {
            switch (edit) {
                case KeyEdit.MinDecryptionVersion it -> decryption = it.version();
                case KeyEdit.MinEncryptionVersion it -> encryption = it.version();
                case KeyEdit.DeletionProtection it -> isProtected = it.isOn();
                case KeyEdit.ImportOnly it -> isImportOnly = it.isOn();
                case KeyEdit.PlaintextBackup it -> allowsBackup = it.isAllowed();
                case KeyEdit.KeptVersions it -> kept = it.count();
                case KeyEdit.CheckAndSet it -> needsCheck = it.isRequired();
                case KeyEdit.VersionLifetime it -> lifetime = it.millis();
                case KeyEdit.VaultCreation it -> created = it.millis();
                case KeyEdit.ApprovalRequired it -> needsApproval = it.isOn();
            }
        }
        return new KeyConstraints(
                decryption,
                encryption,
                isProtected,
                isImportOnly,
                allowsBackup,
                kept,
                needsCheck,
                lifetime,
                created,
                needsApproval);
    }

    /** The constraints of a version after those edits that concern them. */
    public static VersionConstraints applied(List<KeyEdit> edits, VersionConstraints before, long nowMillis) {
        long notBefore = before.notBeforeMillis();
        long expires = before.expiresMillis();
        long processStart = before.processStartMillis();
        long deletion = before.deletionMillis();
        boolean isDeleted = before.isDeleted();
        List<Operation> permitted = before.permitted();
        for (KeyEdit.OfVersion edit : only(KeyEdit.OfVersion.class, edits)) {
            switch (edit) {
                case KeyEdit.NotBefore it -> notBefore = it.millis();
                case KeyEdit.Expires it -> expires = it.millis();
                case KeyEdit.ProcessStart it -> processStart = it.millis();
                case KeyEdit.PermittedOperations it -> permitted = it.operations();
                case KeyEdit.SoftDeletionAt it -> deletion = Math.min(deletion, it.millis());
                case KeyEdit.SoftDeletion it -> {
                    isDeleted = it.isDeleted();
                    deletion = isDeleted ? Math.min(deletion, nowMillis) : VersionConstraints.NEVER;
                }
            }
        }
        return new VersionConstraints(
                notBefore,
                expires,
                processStart,
                deletion,
                isDeleted,
                permitted,
                before.minimum(),
                before.needsApproval());
    }

    /** The attributes of a main part after those edits that concern them. */
    public static Attributes applied(List<KeyEdit> edits, Attributes before) {
        List<KeyEdit.OfText> own = only(KeyEdit.OfText.class, edits);
        if (own.isEmpty()) {
            return before;
        }
        Attributes.Builder after = before.toBuilder().remove(AttributeType.VENDOR_TAGS);
        Map<String, String> tags = KeyTags.of(before);
        for (KeyEdit.OfText edit : own) {
            switch (edit) {
                case KeyEdit.SetTags it -> {
                    tags.keySet().removeIf(_ -> it.removesOthers());
                    it.tags().forEach(tag -> tags.put(tag.name(), tag.value()));
                }
                case KeyEdit.RemoveTags it -> it.names().forEach(tags::remove);
                case KeyEdit.Description it -> after.putText(AttributeType.VENDOR_DESCRIPTION, it.text());
                case KeyEdit.ContentType it -> after.putText(AttributeType.VENDOR_CONTENT_TYPE, it.text());
                case KeyEdit.SetAwsPolicy it -> putAwsPolicy(after, it::appliedTo);
                case KeyEdit.AddAwsGrant it -> {
                    String uid = new String(StableIdentity.uidOf(before).toByteArray(), StandardCharsets.US_ASCII);
                    putAwsPolicy(after, policy -> policy.withGrant(it.idFor(uid), it.text()));
                }
                case KeyEdit.RemoveAwsGrant it -> putAwsPolicy(after, policy -> policy.withGrant(it.id(), ""));
                case KeyEdit.SetAzureNote it -> it.note().put(after, it.text());
            }
        }
        return (tags.isEmpty() ? after : after.put(AttributeType.VENDOR_TAGS, KeyTags.encoded(tags))).build();
    }

    private static void putAwsPolicy(Attributes.Builder object, UnaryOperator<AwsPolicy> change) {
        AwsPolicy before = AwsPolicy.of(object.build()).orElse(AwsPolicy.DEFAULT);
        object.put(AttributeType.VENDOR_AWS_POLICY, change.apply(before).encoded());
    }

    /** The attributes with the tags, the description and the clouds' settings of another object, such as the previous version. */
    public static Attributes describedLike(Attributes other, Attributes object) {
        Attributes.Builder described = object.toBuilder();
        for (AttributeType type : List.of(
                AttributeType.VENDOR_TAGS,
                AttributeType.VENDOR_DESCRIPTION,
                AttributeType.VENDOR_AWS_POLICY,
                AttributeType.VENDOR_AZURE_NOTES)) {
            described.remove(type);
            other.get(type).ifPresent(value -> described.put(type, value));
        }
        return described.build();
    }

    /** Why no version can have these constraints, if so. */
    public static Optional<KeyRefusal> problem(Constraints constraints) {
        KeyConstraints key = constraints.ofKey();
        if (key.minDecryptionVersion() < 1
                || (key.minEncryptionVersion() != 0 && key.minEncryptionVersion() < key.minDecryptionVersion())) {
            return Optional.of(KeyRefusal.INVALID_MINIMUM);
        }
        VersionConstraints version = constraints.ofVersion();
        return version.expiresMillis() < version.notBeforeMillis()
                ? Optional.of(KeyRefusal.INVALID_PERIOD)
                : Optional.empty();
    }
}
