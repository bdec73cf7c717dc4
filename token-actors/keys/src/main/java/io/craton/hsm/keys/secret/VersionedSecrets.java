package io.craton.hsm.keys.secret;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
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
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Secrets such as passwords, which applications store and read back. A secret is a {@link Key} whose versions are private
 * data objects, so it is found, listed and destroyed like any key, and PKCS#11 applications can read it. Reading needs
 * the right to export.
 */
public final class VersionedSecrets {
    /** In Base64, it fits into one request of every protocol. */
    public static final int MAX_BYTES = ObjectLimits.MAX_SECRET_BYTES;

    /** Why a write is refused that has to name the current version. */
    public enum VersionRefusal implements Reason {
        VERSION_MISSING,
        VERSION_OUTDATED
    }

    /** Each failed attempt means that another write has succeeded. */
    private static final int MAX_ATTEMPTS = 32;

    private static final Set<ProblemKind> LOST_RACE =
            Set.of(ProblemKind.CONFLICT, ProblemKind.NAME_TAKEN, ProblemKind.NOT_FOUND);

    /** @param notTrimmed why versions beyond the limit were not destroyed; the next write tries again */
    public record Written(StoredSecret secret, SecretVersion version, Optional<Refusal> notTrimmed) {}

    private final TokenKeyAccess keys;
    private final TokenAccess token;
    private final UnaryOperator<String> spelling;

    /** What a secret gets when it is created, and never later. */
    private final List<KeyEdit> ofNewSecret;

    /** @param spelling gives a new secret its label */
    public VersionedSecrets(TokenKeyAccess keys, UnaryOperator<String> spelling) {
        this(keys, spelling, List.of());
    }

    private VersionedSecrets(TokenKeyAccess keys, UnaryOperator<String> spelling, List<KeyEdit> ofNewSecret) {
        this.ofNewSecret = ofNewSecret;
        this.keys = keys;
        this.spelling = spelling;
        this.token = keys.token();
    }

    /** The same secrets. Those that it creates have the defaults of Vault's KV engine, in all interfaces. */
    public VersionedSecrets withVaultDefaults() {
        return new VersionedSecrets(
                keys, spelling, List.of(new KeyEdit.VaultCreation(keys.time().millis())));
    }

    /** Empty also for the name of a setting, and for the label of a single version. */
    public Optional<StoredSecret> lookUp(String name) {
        return stored(name).filter(it -> !NameRules.isSetting(it.key().name()));
    }

    private Optional<StoredSecret> stored(String name) {
        // Only the exact label of a setting needs the right to destroy.
        return keys.lookUpWhole(
                        NameRules.isSetting(name) ? KeySelector.secret(name) : token.named(NameKind.SECRET, name))
                .filter(VersionedSecrets::isSecret)
                .map(StoredSecret::new);
    }

    public static boolean isSecret(Key key) {
        return key.main().kind() == NameKind.SECRET && key.current().stage() == Key.Stage.CURRENT;
    }

    /**
     * Passes on the secrets whose names begin with a prefix.
     *
     * @throws Refusal if the token has more matching objects than {@link TokenKeyAccess#MAX_LISTED}
     */
    public void list(String prefix, Consumer<StoredSecret> each) {
        boolean isComplete = keys.list(prefix, key -> {
            String name = key.name();
            if (isSecret(key) && name.startsWith(prefix) && !name.equals(prefix) && !NameRules.isSetting(name)) {
                each.accept(new StoredSecret(key));
            }
        });
        if (!isComplete) {
            throw Refusal.conflict(
                    "The token has too many keys and secrets for one list. List a longer path, or use the native API, which has pages.");
        }
    }

    /**
     * Stores the first version.
     *
     * @throws Refusal NAME_TAKEN if another secret has the name
     */
    public Key create(String name, Octets value) {
        NameRules.check(name);
        checkSize(value.length());
        return create(name, value(value), List.of());
    }

    /**
     * Stores an object that stands for a key.
     *
     * @throws Refusal NAME_TAKEN if a key or such a placeholder has the name
     */
    public Key createPlaceholder(String name, Attributes placeholder, List<KeyEdit> edits) {
        NameRules.check(name);
        return create(name, placeholder, edits);
    }

    /**
     * Needs the rights to create and destroy the placeholder. A second change records the time, also if the subject
     * stays the same: SPIRE deletes the keys whose aliases nobody has updated for two weeks.
     */
    public void setSubject(Key placeholder, String subject) {
        Attributes change = Attributes.builder()
                .putText(AttributeType.VENDOR_SUBJECT, subject)
                .build();
        token.inSession(session -> new HsmRequest.SetAttributes(session, placeholder.selected(), Template.of(change)));
        // The token records the time of an edit only if that changes something.
        keys.edit(
                placeholder,
                List.of(new KeyEdit.Description("Updated at " + keys.time().instant())));
    }

    private Key create(String name, Attributes content, List<KeyEdit> edits) {
        Template first = template(spelling.apply(name), KeyEdits.applied(edits, content));
        try {
            return token.createKey(
                    name,
                    KeyCreation.DEFAULT.with(
                            Stream.concat(ofNewSecret.stream(), edits.stream()).toList()),
                    session -> new HsmRequest.CreateObject(session, first));
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NAME_TAKEN) && !Placeholder.standsForKey(content)
                    ? new Refusal(
                                    ProblemKind.NAME_TAKEN,
                                    "Token " + token.name() + " already has a secret named " + Wording.quote(name)
                                            + ".")
                            .because(KeyRefusal.NAME_TAKEN)
                    : refusal;
        }
    }

    /**
     * Stores the next version, and selects it. It destroys no older version.
     *
     * @throws Refusal CONFLICT unless the selected version of {@code secret} is still current
     */
    public Key addVersion(Key secret, Octets value) {
        checkSize(value.length());
        return add(secret, value(value), List.of());
    }

    private Key add(Key secret, Attributes content, List<KeyEdit> edits) {
        Key.Version seen = requireSecret(secret.selectedVersion());
        boolean replaces = SecretVersion.of(seen).isNotWritten() || Placeholder.DESTROYED_SECRET.marks(content);
        Template next = template(secret.name(), content);
        KeyChangeResult added = token.inSession(session -> new KeyRequest.AddVersion(
                session,
                seen.handle(),
                seen.number(),
                0,
                replaces ? Staging.REPLACE : Staging.NEVER,
                List.of(next),
                edits));
        ObjectHandle handle = added.objects().getFirst();
        return added.key()
                .flatMap(key -> key.versions().stream()
                        .filter(it -> it.handle().equals(handle))
                        .findFirst()
                        .map(key::selecting))
                .orElseGet(() -> keys.find(handle));
    }

    /**
     * Stores the first or the next version under the settings of the secret and the {@link #defaults}.
     *
     * @param ifVersion the version that must be current, or 0 if the secret must have none; with it, this is safe to repeat
     * @param value makes the value from the present secret; called again if another write came first
     */
    public Written put(String name, OptionalInt ifVersion, Function<Optional<StoredSecret>, Octets> value) {
        return put(name, ifVersion, value, List.of());
    }

    /**
     * As {@link #put}, for a version with its own texts and constraints. Selects it.
     *
     * @param isEnabled if false, a second change disables the version
     */
    public Key putDescribed(String name, Octets value, List<KeyEdit> edits, boolean isEnabled) {
        if (!isEnabled
                && !token.permits(
                        Right.LIFECYCLE,
                        template(spelling.apply(name), Attributes.NONE).attributes())) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "disable a secret", Right.LIFECYCLE.text());
        }

        Key written = put(name, OptionalInt.empty(), _ -> value, edits).secret().key();
        return isEnabled ? written : keys.change(written.selected(), new KeyChange.SetHold(KeyHold.VERSION, true));
    }

    private Written put(
            String name, OptionalInt ifVersion, Function<Optional<StoredSecret>, Octets> value, List<KeyEdit> edits) {
        NameRules.check(name);
        KeyConstraints defaults = defaults();
        List<KeyEdit> all = new ArrayList<>(edits);
        if (defaults.versionLifetimeMillis() > 0) {
            all.add(new KeyEdit.SoftDeletionAt(keys.time().millis() + defaults.versionLifetimeMillis()));
        }
        StoredSecret written = new StoredSecret(retrying(name, present -> {
            checkVersion(
                    present,
                    defaults.needsCheckAndSet() || constraintsOf(present).needsCheckAndSet(),
                    ifVersion);
            Octets next = value.apply(present);
            checkSize(next.length());
            return present.isEmpty()
                    ? create(name, value(next), all)
                    : add(present.get().key(), value(next), List.copyOf(all));
        }));
        return new Written(
                written,
                SecretVersion.of(written.key().selectedVersion()),
                trim(written.key(), written.kept(defaults)));
    }

    private static void checkVersion(Optional<StoredSecret> present, boolean isRequired, OptionalInt ifVersion) {
        if (ifVersion.isEmpty() && isRequired) {
            throw Refusal.malformed("A write to this secret must name its current version.")
                    .because(VersionRefusal.VERSION_MISSING);
        }
        int current = present.map(StoredSecret::currentVersion).orElse(0);
        if (ifVersion.orElse(current) != current) {
            throw Refusal.conflict(
                            "The secret has another current version. If you are repeating a request, it may have taken effect.")
                    .because(VersionRefusal.VERSION_OUTDATED);
        }
    }

    private Optional<Refusal> trim(Key secret, int kept) {
        List<Key.Version> surplus = secret.versions().stream()
                .filter(it -> it.number() <= secret.selectedVersion().number() - kept)
                .toList();
        // The caller has not asked for this, so it must not count as a denied request.
        if (!surplus.isEmpty() && !token.permits(Right.DESTROY, secret.main().attributes())) {
            return Optional.of(
                    TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "destroy versions", Right.DESTROY.text()));
        }
        try {
            surplus.forEach(it -> destroyObject(secret.selecting(it)));
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal);
        }
    }

    /** Repeats a change that was refused while another request changed the current version. */
    private <T> T retrying(String name, Function<Optional<StoredSecret>, T> change) {
        Optional<StoredSecret> present = stored(name);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return change.apply(present);
            } catch (Refusal refusal) {
                Optional<StoredSecret> now = LOST_RACE.contains(refusal.kind()) ? stored(name) : present;
                if (currentHandle(now).equals(currentHandle(present))) {
                    throw refusal;
                }
                present = now;
            }
        }
        throw new Refusal(ProblemKind.TOO_MANY_REQUESTS, "Other requests keep changing the secret. Try again.");
    }

    private static Optional<ObjectHandle> currentHandle(Optional<StoredSecret> secret) {
        return secret.map(it -> it.key().current().handle());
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

    /** Marks versions as deleted, so that nobody can read them. Unknown numbers are skipped. */
    public void delete(StoredSecret secret, List<Integer> numbers) {
        setDeleted(secret, numbers, true);
    }

    /** Undoes {@link #delete}, and also a deletion that is still to come. */
    public void undelete(StoredSecret secret, List<Integer> numbers) {
        setDeleted(secret, numbers, false);
    }

    private void setDeleted(StoredSecret secret, List<Integer> numbers, boolean isDeleted) {
        for (Key.Version version : secret.withValues(numbers)) {
            keys.editVersion(secret.key().selecting(version), List.of(new KeyEdit.SoftDeletion(isDeleted)));
        }
    }

    /** Destroys versions. An object without a value replaces the current one, so that its number is not used again. */
    public void destroy(String name, List<Integer> numbers) {
        retrying(name, present -> {
            present.filter(it -> !NameRules.isSetting(it.key().name())).ifPresent(secret -> destroy(secret, numbers));
            return present;
        });
    }

    private void destroy(StoredSecret secret, List<Integer> numbers) {
        // The current version needs more rights, so it goes first.
        for (Key.Version version : secret.withValues(numbers).reversed()) {
            Key selected = secret.key().selecting(version);
            if (version.stage() == Key.Stage.CURRENT) {
                add(selected, Placeholder.DESTROYED_SECRET.attributes(""), List.of());
            } else {
                destroyObject(selected);
            }
        }
    }

    private void destroyObject(Key selected) {
        try {
            keys.destroy(selected, false);
        } catch (Refusal refusal) {
            if (!refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                throw refusal;
            }
        }
    }

    /** Changes the settings of a secret, and creates it without a value if it does not exist. */
    public void configure(String name, List<KeyEdit> edits) {
        NameRules.check(name);
        store(name, edits);
    }

    /** The settings of all secrets of the token. They do not apply to a caller whose grants hide their object. */
    public KeyConstraints defaults() {
        return constraintsOf(stored(NameRules.SECRET_DEFAULTS));
    }

    /** They make other applications destroy versions, so even the first ones need the right to destroy. */
    public void configureDefaults(List<KeyEdit> edits) {
        store(NameRules.SECRET_DEFAULTS, edits);
    }

    private void store(String name, List<KeyEdit> edits) {
        retrying(
                name,
                present -> present.isEmpty()
                        ? create(name, Placeholder.UNWRITTEN_SECRET.attributes(""), edits)
                        : keys.edit(present.get().key(), edits));
    }

    private static KeyConstraints constraintsOf(Optional<StoredSecret> secret) {
        return secret.map(it -> it.key().constraints()).orElse(KeyConstraints.NONE);
    }

    /** @throws Refusal unless a secret can have this many bytes */
    public static void checkSize(int bytes) {
        if (bytes > MAX_BYTES) {
            throw Refusal.malformed(
                    "A secret can have at most " + MAX_BYTES + " bytes (" + (MAX_BYTES >> 10) + " KiB).");
        }
    }

    /** @throws Refusal if this is the version of a key, a certificate or a placeholder */
    public static Key.Version requireSecret(Key.Version version) {
        if (version.main().kind() != NameKind.SECRET) {
            throw Refusal.conflict(KeyWording.capitalized(KeyWording.of(version)) + " is not a secret.");
        }
        return version;
    }

    private static Attributes value(Octets value) {
        return Attributes.builder().put(AttributeType.VALUE, value).build();
    }

    private static Template template(String name, Attributes content) {
        return Template.of(content.toBuilder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.LABEL, KeyWording.utf8(name))
                .build());
    }
}
