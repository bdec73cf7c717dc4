package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Creates keys that applications manage by name, as in Vault, AWS and Azure. Methods block, and throw a {@link Refusal}.
 * Not thread-safe.
 */
public record NamedKeys(TokenKeyAccess keys, KeyRotation rotation) {

    /** The interval of the key's schedule; zero if it has none. */
    public static Duration periodOf(Key key) {
        return Duration.ofMillis(
                key.schedule().map(RotationSchedule::everyMillis).orElse(0L));
    }

    /** The whole key with this name. Secrets, certificates and the labels of single versions do not count. */
    public Optional<Key> lookUp(String name) {
        return keys.lookUpWhole(keys.token().named(NameKind.KEY, name))
                .filter(key -> key.main().isKey());
    }

    /** What a name means in a change, as in {@link #lookUp}. */
    public KeyTarget target(String name) {
        return KeyTarget.of(keys.token().named(NameKind.KEY, name), KindOfKey.KEY);
    }

    /**
     * Generates a key unless the caller has one with this name, which is then returned whatever its type.
     *
     * @param period of its schedule; zero for none
     * @param then see {@link KeyCreation}
     */
    public Key generate(String name, KeySpec spec, KeyProperties properties, Duration period, List<KeyChange> then) {
        KeyCreation creation = scheduled(properties, period).creation().followedBy(then);
        AtomicReference<Optional<Key>> holder = new AtomicReference<>(Optional.empty());
        try {
            return new KeyCreator(keys.token()).generate(name, spec, properties, creation, (refused, call) -> {
                holder.set(call.names().change().flatMap(KeyChangeResult::key).filter(KindOfKey.KEY::includes));
                return keys.token().explained(refused, call);
            });
        } catch (Refusal refusal) {
            Key key = holder.get().orElseThrow(() -> refusal);
            if (key.deletion().isPresent()) {
                throw TokenAccess.refusal(KeyRefusal.DELETED);
            }
            return key;
        }
    }

    /**
     * As {@link #generate}, for a key that an operation names by mistake or for the first time.
     *
     * @throws Refusal with {@link KeyRefusal#OTHER_EXISTS} unless the token {@link #allowsUpsert}
     */
    public Key upsert(String name, KeySpec spec, KeyProperties properties) {
        // The leader would refuse this caller too, but the audit log would show a creation that nobody has asked for.
        if (!keys.token().policy().selects(keys.token().scope().slot(), KeySettings.Name.UPSERT.attributes())) {
            throw TokenAccess.refusal(KeyRefusal.OTHER_EXISTS);
        }
        return generate(name, spec, properties, Duration.ZERO, List.of(new KeyChange.RequireUpsert()));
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
        return !keys.settings().forbidsUpsert();
    }

    /** Applies to all applications of the token. */
    public void allowUpsert(boolean isAllowed) {
        keys.configure(new KeySettings.OfUpsert(!isAllowed));
    }

    /** Gives a key another name, which ends with it. Refused as NAME_TAKEN if a key or an alias has that name. */
    public Key alias(String name, KeyTarget key) {
        return reserve(name, Attributes.NONE, new CreationBasis.AliasOf(key));
    }

    /**
     * Stores a key that waits for its value, and has this name for good.
     *
     * @param texts its tags, description and AWS policy
     */
    public Key announce(String name, KeySpec spec, KeyPurpose purpose, List<KeyEdit> texts) {
        return reserve(
                name,
                KeyEdits.applied(texts, StableIdentity.permanentlyNamed(name)),
                new CreationBasis.Announced(PendingImport.attributes(spec, Set.of(purpose))));
    }

    private Key reserve(String name, Attributes texts, CreationBasis basis) {
        NameRules.check(name);
        Attributes object = texts.toBuilder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .putText(AttributeType.LABEL, name)
                .build();
        return keys.token()
                .createKey(
                        name,
                        KeyCreation.DEFAULT.basedOn(basis),
                        new HsmRequest.CreateObject(keys.token().asUser(), Template.of(object)));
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
}
