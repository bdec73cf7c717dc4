package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenRefusals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Creates, rotates and trims keys that applications manage by name, as in Vault, AWS and Azure. Previous versions stay
 * active until they fall below a minimum version of the {@link KeyConstraints}.
 *
 * <p>A method can make several changes. If its outcome is unknown, calling it again completes them. Methods block, and
 * throw a {@link Refusal}. Not thread-safe.
 */
public record NamedKeys(TokenKeyAccess keys, KeyRotation rotation) {
    private static final Attributes NO_UPSERT = Attributes.builder()
            .put(ObjectClass.DATA)
            .put(AttributeType.TOKEN, true)
            .put(AttributeType.PRIVATE, true)
            .put(AttributeType.LABEL, KeyWording.utf8(NameRules.NO_UPSERT))
            .build();

    /** The interval of the key's schedule; zero if it has none. */
    public static Duration periodOf(Key key) {
        return Duration.ofMillis(
                key.schedule().map(RotationSchedule::everyMillis).orElse(0L));
    }

    /** How long a replaced version stays active: as long as possible, unless an operator has scheduled less. */
    static Duration overlapOf(Key key) {
        return key.overlapOr(RotationSchedule.LONGEST_OVERLAP);
    }

    /** The whole key with this name. Secrets, certificates and the labels of single versions do not count. */
    public Optional<Key> lookUp(String name) {
        return keys.lookUpWhole(keys.token().named(NameKind.KEY, name))
                .filter(key -> key.main().isKey());
    }

    /**
     * Generates a key unless the caller has one with this name, which is then returned whatever its type.
     *
     * @param period of its schedule; zero for none
     */
    public Key generate(String name, KeySpec spec, KeyProperties properties, Duration period) {
        try {
            return new KeyCreator(keys).generate(name, spec, scheduled(properties, period));
        } catch (Refusal refusal) {
            Key key = (refusal.kind() == ProblemKind.NAME_TAKEN ? lookUp(name) : Optional.<Key>empty())
                    .orElseThrow(() -> refusal);
            if (key.deletion().isPresent()) {
                throw TokenAccess.refusal(KeyRefusal.DELETED);
            }
            return key;
        }
    }

    /**
     * A UUID for a new key, for protocols in which the server names keys. If the caller may create keys only under
     * prefixes of labels, it gets the first of these prefixes.
     */
    public String randomName() {
        ByteBuffer random = ByteBuffer.wrap(ObjectCreator.randomId().toByteArray());
        // The version and the variant of RFC 9562, section 5.4.
        UUID id = new UUID((random.getLong() & ~0xF000L) | 0x4000, (random.getLong() >>> 2) | Long.MIN_VALUE);
        List<String> prefixes = keys.token().policy().grants().stream()
                .filter(grant -> grant.covers(keys.token().scope().slot())
                        && grant.rights().contains(Right.CREATE))
                .flatMap(grant -> labelPrefix(grant).stream())
                .toList();
        return (prefixes.isEmpty() || prefixes.contains("") ? "" : prefixes.getFirst()) + id;
    }

    /** Empty if the grant is for a single label. */
    private static Optional<String> labelPrefix(Grant grant) {
        for (KeyCondition it : grant.keys()) {
            if (it.type() == AttributeType.LABEL && it.value() instanceof AttributeValue.Bytes(Octets label)) {
                return Optional.of(new String(label.toByteArray(), StandardCharsets.UTF_8))
                        .filter(_ -> it.isPrefix());
            }
        }
        return Optional.of("");
    }

    /** @param period zero for no schedule */
    static KeyProperties scheduled(KeyProperties properties, Duration period) {
        return period.isZero() ? properties : properties.with(List.of(new KeyEdit.RotationPeriod(period)));
    }

    /**
     * Whether a protocol may create a key that an operation names by mistake or for the first time. It may not if the
     * caller's grants hide the token's setting.
     */
    public boolean allowsUpsert() {
        return keys.token().policy().selects(keys.token().scope().slot(), NO_UPSERT)
                && keys.lookUp(KeySelector.secret(NameRules.NO_UPSERT)).isEmpty();
    }

    /** Applies to all applications of the token, and needs the rights to create and destroy {@link NameRules#NO_UPSERT}. */
    public void allowUpsert(boolean isAllowed) {
        if (!keys.token().permits(Right.CREATE, NO_UPSERT) || !keys.token().permits(Right.DESTROY, NO_UPSERT)) {
            throw TokenRefusals.notGranted(
                    Fault.ACTION_PROHIBITED, "change the object " + NameRules.NO_UPSERT, "create,destroy");
        }
        Optional<Key> marker = keys.lookUp(KeySelector.secret(NameRules.NO_UPSERT));
        if (isAllowed) {
            marker.ifPresent(it -> keys.destroy(it, true));
        } else if (marker.isEmpty()) {
            new ObjectCreator(keys.token()).createParts(NameRules.NO_UPSERT, List.of(Template.of(NO_UPSERT)));
        }
    }

    /** The token checks the right again. This check only keeps a key from being created in part. */
    public void require(Right right, String name, KeySpec spec, String purpose) {
        ObjectClass main = spec.type().isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY;
        Attributes key = spec.template(name, KeyProperties.DEFAULT, main).toBuilder()
                .put(main)
                .put(spec.type())
                .build();
        if (!keys.token().permits(right, key)) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, purpose, right.text());
        }
    }

    /**
     * Edits a key and its schedule in one change.
     *
     * @param period zero for no schedule
     */
    public Key change(Key key, List<KeyEdit> edits, Duration period) {
        Stream<KeyEdit> schedule =
                period.equals(periodOf(key)) ? Stream.empty() : Stream.of(new KeyEdit.RotationPeriod(period));
        return keys.edit(key, Stream.concat(edits.stream(), schedule).toList());
    }

    /** Gives a key without a schedule one whose first rotation is a whole period away, however old the key is. */
    public Key scheduleFromNow(Key key, Duration period) {
        return rotation.schedule(key.selecting(key.current()), period, period, overlapOf(key), false);
    }

    /** Generates the next version, and makes it current. */
    public Key rotate(Key key) {
        return rotate(key, List.of(), Attributes.NONE);
    }

    /** See {@link VersionOptions} for the edits and the size. */
    public Key rotate(Key key, List<KeyEdit> edits, Attributes size) {
        return rotation.rotate(KeyTarget.of(key), after(key).with(edits, size));
    }

    private static VersionOptions after(Key key) {
        return VersionOptions.NEXT.after(key.current().number());
    }

    /** As {@link #rotate}, but the new version waits for {@link #complete}, so that it can get its certificate first. */
    public Key stage(Key key, List<KeyEdit> edits, Attributes size) {
        return rotation.rotate(
                KeyTarget.of(key), after(key).staging(Staging.PENDING).with(edits, size));
    }

    /** Makes the staged version current, unless {@link #rotate} would refuse that version. */
    public Key complete(Key key) {
        return rotation.promote(KeyTarget.of(key));
    }

    /** As {@link #rotate}, with the staged version. */
    public Key rotateToStaged(Key key) {
        return complete(key);
    }

    /** As {@link #rotate}, with a value that the caller gives and closes. */
    public Key addVersion(Key key, SuppliedKey material, List<KeyEdit> edits) {
        return rotation.addVersion(
                KeyTarget.of(key).provided(KeyOrigin.IMPORTED), after(key).with(edits, Attributes.NONE), material);
    }

    public static void requireImported(Key key) {
        if (!isImported(key)) {
            throw TokenAccess.refusal(KeyRefusal.NOT_IMPORTED);
        }
    }

    public static boolean isImported(Key key) {
        return KeyOrigin.IMPORTED.includes(key);
    }

    /** Stores a key that has only this public key, so that it verifies and encrypts. It gets no further versions. */
    public Key importPublic(String name, KeySpec spec, KeyProperties properties, Octets info) {
        NameRules.check(name);
        ObjectCreator objects = new ObjectCreator(keys.token());
        Attributes value = ObjectCreator.publicKey(info);
        Template part = Template.of(properties.attributes(name, ObjectClass.PUBLIC_KEY, spec.type()).toBuilder()
                .putAll(value)
                .build());
        if (!value.keyType().equals(Optional.of(spec.type()))
                || !KeySpec.describe(objects.check(part)).equals(spec.toString())) {
            throw Refusal.malformed("The public key is not of the type " + spec + ".");
        }
        return objects.createKey(name, properties.creation(), List.of(part));
    }

    /** Destroys the versions before {@code oldest}, which must all be below both minimum versions. */
    public Key trim(Key key, int oldest) {
        if (key.constraints().minEncryptionVersion() == 0
                || oldest > key.constraints().minDecryptionVersion()) {
            throw Refusal.conflict("Set the minimum encryption and decryption versions to " + oldest
                    + " or more before you destroy the older versions.");
        }
        if (oldest < key.versions().getFirst().number()
                || oldest > key.current().number()) {
            throw Refusal.malformed("The oldest version to keep must be between "
                    + key.versions().getFirst().number() + " and "
                    + key.current().number() + ".");
        }
        key.versions().stream()
                .filter(version -> version.number() < oldest)
                .forEach(version -> keys.destroy(key.selecting(version), false));
        return keys.find(key.current().handle());
    }
}
