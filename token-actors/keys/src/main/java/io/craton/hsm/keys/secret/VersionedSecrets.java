package io.craton.hsm.keys.secret;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Secrets such as passwords, which applications store and read back. A secret is a {@link Key} whose versions are private
 * data objects, so it is found, listed and destroyed like any key, and PKCS#11 applications can read it. Reading needs
 * the right to export.
 */
public final class VersionedSecrets {
    /** In Base64, it fits into one request of every protocol. */
    public static final int MAX_BYTES = ObjectLimits.MAX_SECRET_BYTES;

    /** Each failed attempt means that another write has succeeded. */
    private static final int MAX_PATCH_ATTEMPTS = 32;

    /** Far more than a secret has, because clients name whole ranges. */
    private static final int MAX_NAMED_VERSIONS = 50_000;

    /** @param notTrimmed why versions beyond the limit were not destroyed; the next write tries again */
    public record Written(StoredSecret secret, SecretVersion version, Optional<Refusal> notTrimmed) {}

    private final TokenKeyAccess keys;
    private final TokenAccess token;
    private final UnaryOperator<String> spelling;

    /** What a secret gets when it is created, and never later. */
    private final List<KeyEdit> ofNewSecret;

    private final boolean isBrief;

    /** @param spelling gives a new secret its label */
    public VersionedSecrets(TokenKeyAccess keys, UnaryOperator<String> spelling) {
        this(keys, spelling, List.of(), false);
    }

    private VersionedSecrets(
            TokenKeyAccess keys, UnaryOperator<String> spelling, List<KeyEdit> ofNewSecret, boolean isBrief) {
        this.isBrief = isBrief;
        this.ofNewSecret = ofNewSecret;
        this.keys = keys;
        this.spelling = spelling;
        this.token = keys.token();
    }

    /** The same secrets. Those that it creates have the defaults of Vault's KV engine, in all interfaces. */
    public VersionedSecrets withVaultDefaults() {
        return new VersionedSecrets(
                keys, spelling, List.of(new KeyEdit.VaultCreation(keys.time().millis())), isBrief);
    }

    /** The same secrets. The result of a write has only the oldest and the new version, which is faster. */
    public VersionedSecrets briefly() {
        return new VersionedSecrets(keys, spelling, ofNewSecret, true);
    }

    /** Empty also for the label of a single version. */
    public Optional<StoredSecret> lookUp(String name) {
        KeySelector.Named selector = token.named(NameKind.SECRET, name);
        return keys.lookUpForUse(selector)
                .filter(selector::isNameOf)
                .filter(KindOfKey.SECRET::includes)
                .map(StoredSecret::new);
    }

    /** What a name means in a change, as in {@link #lookUp}. */
    public KeyTarget target(String name) {
        return KeyTarget.of(token.named(NameKind.SECRET, name), KindOfKey.SECRET);
    }

    /**
     * Passes on the secrets whose names begin with a prefix.
     *
     * @throws Refusal if the time for a scan ends first
     */
    public void list(String prefix, Consumer<StoredSecret> each) {
        keys.forEach(KeyGroup.secretsIn(prefix), key -> {
            String name = key.name();
            if (KindOfKey.SECRET.includes(key) && name.startsWith(prefix) && !name.equals(prefix)) {
                each.accept(new StoredSecret(key));
            }
        });
    }

    /**
     * Stores the first version.
     *
     * @throws Refusal NAME_TAKEN if another secret has the name
     */
    public Key create(String name, Octets value) {
        NameRules.check(name);
        checkSize(value.length());
        Template first = Template.of(object(name, value(value)));
        try {
            return token.createKey(name, KeyCreation.DEFAULT, new HsmRequest.CreateObject(token.asUser(), first));
        } catch (Refusal refusal) {
            throw explained(refusal, name);
        }
    }

    private Refusal explained(Refusal refusal, String name) {
        return refusal.is(KeyRefusal.NAME_TAKEN)
                ? new Refusal(
                                ProblemKind.NAME_TAKEN,
                                "Token " + token.name() + " already has a secret named " + Wording.quote(name) + ".")
                        .because(KeyRefusal.NAME_TAKEN)
                : refusal;
    }

    /**
     * Stores the next version, and selects it. It destroys no older version.
     *
     * @throws Refusal CONFLICT unless the selected version of {@code secret} is still current
     */
    public Key addVersion(Key secret, Octets value) {
        checkSize(value.length());
        Key.Version seen = requireSecret(secret.selectedVersion());
        Staging staging = SecretVersion.of(seen).isNotWritten() ? Staging.REPLACE : Staging.NEVER;
        List<Template> next = List.of(Template.of(object(secret.name(), value(value))));
        Key added = TokenKeyAccess.keyOf(keys.send(new KeyRequest.AddVersion(
                token.asUser(), KeyTarget.of(seen.handle()), new VersionOptions(seen.number(), 0, staging), next)));
        return added.selecting(added.current());
    }

    /**
     * Stores the first or the next version under the settings of the secret and the {@link #defaults}, and destroys the
     * versions that these do not keep.
     *
     * @param ifVersion the version that must be current, or 0 if the secret must have none; with it, this is safe to repeat
     * @throws Refusal with {@link KeyRefusal#VERSION_MISSING} or {@link KeyRefusal#VERSION_OUTDATED} as its reason
     */
    public Written put(String name, OptionalInt ifVersion, Octets value) {
        return write(name, target(name), ifVersion, value, List.of(), List.of());
    }

    /**
     * As {@link #put}, with a value that is made from the present one. Only the caller may read that, so this reads first.
     *
     * @param value is called again if another write came first
     */
    public Written patch(StoredSecret secret, OptionalInt ifVersion, Function<StoredSecret, Octets> value) {
        String name = secret.key().name();
        StoredSecret present = secret;
        for (int attempt = 0; attempt < MAX_PATCH_ATTEMPTS; attempt++) {
            ObjectHandle seen = present.key().current().handle();
            try {
                return write(name, KeyTarget.of(seen), ifVersion, value.apply(present), List.of(), List.of());
            } catch (Refusal refusal) {
                if (!refusal.is(KeyRefusal.NOT_CURRENT) && !refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                    throw refusal;
                }
                present = lookUp(name).orElseThrow(() -> Refusal.conflict("The secret has just been deleted."));
            }
        }
        throw new Refusal(ProblemKind.TOO_MANY_REQUESTS, "Other requests keep changing the secret. Try again.");
    }

    /** As {@link #put}, for a version with its own texts, constraints and further changes. Selects it. */
    public Key putDescribed(String name, Octets value, List<KeyEdit> edits, List<KeyChange> then) {
        return write(name, target(name), OptionalInt.empty(), value, edits, then)
                .secret()
                .key();
    }

    private Written write(
            String name,
            KeyTarget target,
            OptionalInt ifVersion,
            Octets value,
            List<KeyEdit> edits,
            List<KeyChange> then) {
        NameRules.check(name);
        checkSize(value.length());
        SecretChange write =
                new SecretChange.Write(ifVersion.stream().boxed().findAny(), edits, ofNewSecret, then, isBrief);
        KeyChangeResult result = send(name, target, write, KeyEdits.applied(edits, value(value)));
        Key written = TokenKeyAccess.keyOf(result);
        return new Written(
                new StoredSecret(written),
                SecretVersion.of(written.selectedVersion()),
                result.report().refused().map(VersionedSecrets::notTrimmed));
    }

    private static Refusal notTrimmed(KeyReport.Refused step) {
        return switch (step.reason().orElse(null)) {
            case KeyRefusal.NOT_GRANTED ->
                TokenRefusals.notGranted(step.fault(), "destroy versions", Right.DESTROY.text());
            case KeyRefusal reason -> TokenAccess.refusal(reason);
            case null, default -> Refusal.of(step.fault());
        };
    }

    private KeyChangeResult send(String name, KeyTarget target, SecretChange change, Attributes content) {
        try {
            return keys.send(new KeyRequest.ChangeSecret(token.asUser(), target, change, object(name, content)));
        } catch (Refusal refusal) {
            throw explained(refusal, name);
        }
    }

    /** @throws Refusal CONFLICT if the version has no value or is out of use; KEY_DISABLED or KEY_DELETED if it has a hold */
    public Octets read(Key.Version version) {
        AttributeAnswer answer = token.auditedValue(requireSecret(version).handle(), AttributeType.VALUE);
        if (!SecretVersion.of(version).isDestroyed()
                && answer instanceof AttributeAnswer.Value(AttributeValue.Bytes(Octets value))) {
            return value;
        }
        throw unreadable(version);
    }

    /** Why the token has not revealed the value of a version. */
    public Refusal unreadable(Key.Version version) {
        String subject = "Version " + version.number() + " of the secret";
        if (!SecretVersion.of(version).existsAt(keys.time().instant())) {
            return Refusal.conflict(
                    subject
                            + " has no value, or is deleted. An application can bring back a deleted version with \"vault kv undelete\".");
        }
        if (ObjectRules.isWithheldData(token.object(version.handle()).attributes())) {
            return Refusal.conflict(subject + " is sensitive or not extractable, so nobody can read it.");
        }
        return version.state() == KeyState.DISABLED
                ? TokenAccess.refusal(KeyRefusal.of(version.holds()))
                : TokenRefusals.notGranted(Fault.ATTRIBUTE_SENSITIVE, "read this secret", Right.EXPORT.text());
    }

    /**
     * Marks versions as deleted, so that nobody can read them. Unknown names and numbers are skipped.
     *
     * @param numbers may have {@link KeyChange.OfVersions#CURRENT}
     */
    public void delete(String name, List<Integer> numbers) {
        setDeleted(name, numbers, true);
    }

    /** Undoes {@link #delete}, and also a deletion that is still to come. */
    public void undelete(String name, List<Integer> numbers) {
        setDeleted(name, numbers, false);
    }

    private void setDeleted(String name, List<Integer> numbers, boolean isDeleted) {
        KeyChange edit = new KeyChange.Edit(List.of(new KeyEdit.SoftDeletion(isDeleted)), true);
        keys.sendIfPresent(
                new KeyRequest.Change(token.scope(), target(name), new KeyChange.OfVersions(bounded(numbers), edit)));
    }

    /** Destroys versions. The current one stays without its value, so that its number is not used again. */
    public void destroy(String name, List<Integer> numbers) {
        keys.sendIfPresent(destruction(name, target(name), numbers));
    }

    /** The same for one version of a secret that must exist. */
    public void destroy(String name, int number, Precondition... expected) {
        keys.send(destruction(name, target(name).provided(expected), List.of(number)));
    }

    private KeyRequest.Changing destruction(String name, KeyTarget target, List<Integer> numbers) {

        return new KeyRequest.ChangeSecret(
                token.asUser(), target, new SecretChange.Destroy(bounded(numbers)), object(name, Attributes.NONE));
    }

    private static List<Integer> bounded(List<Integer> numbers) {
        List<Integer> distinct = numbers.stream().distinct().toList();
        if (distinct.size() > MAX_NAMED_VERSIONS) {
            throw Refusal.malformed("A request can name at most " + MAX_NAMED_VERSIONS + " versions.");
        }
        return distinct;
    }

    /**
     * Changes the settings of a secret, and creates it without a value if it does not exist.
     *
     * @param resets further edits, which need no right unless they change something
     */
    public void configure(String name, List<KeyEdit> edits, List<KeyEdit> resets) {
        NameRules.check(name);
        send(
                name,
                target(name),
                new SecretChange.Configure(edits, resets, true, ofNewSecret),
                KeyEdits.applied(edits, Attributes.NONE));
    }

    /** As {@link #configure}, but creates nothing. Returns whether the secret exists. */
    public boolean configureIfPresent(String name, List<KeyEdit> edits, List<KeyEdit> resets) {
        SecretChange change = new SecretChange.Configure(edits, resets, false, List.of());
        return keys.sendIfPresent(new KeyRequest.ChangeSecret(
                        token.asUser(), target(name), change, object(name, Attributes.NONE)))
                .isPresent();
    }

    /** The settings of all secrets of the token, as they apply to the caller. */
    public KeyConstraints defaults() {
        return keys.settings().ofSecrets();
    }

    public void configureDefaults(List<KeyEdit> edits) {
        keys.configure(new KeySettings.OfSecrets(edits));
    }

    /** @throws Refusal unless a secret can have this many bytes */
    public static void checkSize(int bytes) {
        if (bytes > MAX_BYTES) {
            throw Refusal.malformed(
                    "A secret can have at most " + MAX_BYTES + " bytes (" + (MAX_BYTES >> 10) + " KiB).");
        }
    }

    /** @throws Refusal if this is the version of a key, a certificate or an alias */
    public static Key.Version requireSecret(Key.Version version) {
        if (version.main().kind() != NameKind.SECRET) {
            throw Refusal.conflict(KeyWording.capitalized(KeyWording.of(version)) + " is not a secret.");
        }
        return version;
    }

    private static Attributes value(Octets value) {
        return Attributes.builder().put(AttributeType.VALUE, value).build();
    }

    private Attributes object(String name, Attributes content) {
        return content.toBuilder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.LABEL, Octets.utf8(spelling.apply(name)))
                .build();
    }
}
