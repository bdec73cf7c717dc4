package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyExpectation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The import of a key from another system with all its versions under their numbers, so that data which names a version
 * stays readable. If the token already has the first versions, the import adds the rest, so it can be repeated after the key
 * was rotated at its source.
 *
 * <p>One change stores {@link ObjectCreator#MAX_PER_CHANGE} objects. A new key with more is unfinished until its last change:
 * it does not encrypt, sign or rotate, and can be deleted. A failure destroys it. If that fails too, repeating the import
 * completes it.
 *
 * @param properties with the constraints of the key
 * @param period of the rotation schedule; zero for none
 */
public record KeyHistoryImport(String name, KeySpec spec, KeyProperties properties, Duration period) {
    /** A version is the same if it has the same public key or check value, and is protected in the same way. */
    private static final List<AttributeType> IDENTITY = List.of(
            AttributeType.KEY_TYPE,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_DERIVATION,
            AttributeType.SENSITIVE,
            AttributeType.EXTRACTABLE);

    /**
     * Checks all versions before it changes anything. Blocks.
     *
     * @param first the number of the first version
     * @param versions oldest first, without gaps; the caller closes them
     * @throws Refusal NAME_TAKEN if the token has another key with the name
     */
    public Key run(NamedKeys named, int first, List<SuppliedKey> versions) {
        TokenKeyAccess keys = named.keys();
        check(first, versions.size());
        List<Attributes> facts = versions.stream().map(it -> checked(keys, it)).toList();
        Key created;
        try {
            created = create(keys, first, versions, endOfChange(facts, 0));
        } catch (Refusal refusal) {
            if (refusal.kind() != ProblemKind.NAME_TAKEN) {
                throw refusal;
            }
            Key found = resumed(keys, keys.lookUp(KeySelector.name(name)).orElseThrow(() -> refusal), first, facts);
            return found.versions().size() == versions.size()
                    ? keys.edit(found, schedule())
                    : completed(named, found, versions, facts, false);
        }
        return completed(named, created, versions, facts, true);
    }

    /** Where the change ends that begins with this version. A change gives one ID to all keys with one public key. */
    private int endOfChange(List<Attributes> facts, int start) {
        int limit = Math.min(
                facts.size(),
                start + ObjectCreator.MAX_PER_CHANGE / (spec.type().isSecret() ? 1 : 2));
        Set<Octets> publicKeys = new HashSet<>();
        int end = start;
        while (end < limit
                && facts.get(end)
                        .bytes(AttributeType.PUBLIC_KEY_INFO)
                        .map(publicKeys::add)
                        .orElse(true)) {
            end++;
        }
        return end;
    }

    private Key create(TokenKeyAccess keys, int first, List<SuppliedKey> versions, int count) {
        List<KeyEdit> more = versions.size() == count ? schedule() : unfinished(first + versions.size() - 1);
        List<Template> parts = versions.stream()
                .limit(count)
                .flatMap(version ->
                        version.parts(keys.token(), it -> properties.attributes(name, it, version.type())).stream())
                .toList();
        KeyCreation creation = new KeyCreation(first, properties.with(more).edits());
        return new ObjectCreator(keys.token()).createKey(name, creation.withHistory(), parts);
    }

    /** @param isNew whether this call has created the key, and so must not leave it unfinished */
    private Key completed(
            NamedKeys named, Key begun, List<SuppliedKey> versions, List<Attributes> facts, boolean isNew) {
        Key key = begun;
        int stored = begun.versions().size();
        try {
            while (stored < versions.size()) {
                int end = endOfChange(facts, stored);
                VersionOptions options = VersionOptions.ofHistory(key.current().number())
                        .followedBy(end < versions.size() ? List.of() : List.of(finish()));
                key = named.rotation().addVersions(KeyTarget.of(key), options, versions.subList(stored, end));
                stored = end;
            }
            return key;
        } catch (Refusal refusal) {
            throw isNew && !discard(named.keys(), key) ? leftUnfinished(refusal) : refusal;
        }
    }

    /** Leaves a key alone that has got further versions, from another request or from one that got no answer. */
    private static boolean discard(TokenKeyAccess keys, Key key) {
        try {
            KeyTarget unchanged = KeyTarget.of(key)
                    .provided(new KeyExpectation.CurrentVersion(key.current().number()));
            keys.sendIfPresent(new KeyRequest.Change(keys.token().scope(), unchanged, new KeyChange.Destroy(true)));
            return true;
        } catch (Refusal _) {
            return false;
        }
    }

    private static Refusal leftUnfinished(Refusal cause) {
        return new Refusal(
                cause.kind(),
                cause.fault().orElse(null),
                cause.detail().map(it -> it + " ").orElse("")
                        + "The key may lack its newest versions. Repeat the request, or delete the key.");
    }

    /** @param latest the number of the last version */
    private static List<KeyEdit> unfinished(int latest) {
        return List.of(
                new KeyEdit.MinEncryptionVersion(latest),
                new KeyEdit.DeletionProtection(false),
                new KeyEdit.ImportOnly(true));
    }

    /** Undoes {@link #unfinished}. The schedule comes last, so that it cannot rotate half of a key. */
    private KeyChange finish() {
        KeyConstraints wanted = constraints();
        Stream<KeyEdit> settings = Stream.of(
                new KeyEdit.MinEncryptionVersion(wanted.minEncryptionVersion()),
                new KeyEdit.DeletionProtection(wanted.isDeletionProtected()),
                new KeyEdit.ImportOnly(wanted.isImportOnly()));
        return new KeyChange.Edit(Stream.concat(settings, schedule().stream()).toList(), false);
    }

    private List<KeyEdit> schedule() {
        return period.isZero() ? List.of() : List.of(new KeyEdit.RotationPeriod(period));
    }

    /** Whether a key has the settings of this import, or those of an unfinished one. */
    private boolean hasSettings(KeyConstraints found, int latest) {
        return Stream.of(constraints(), KeyEdits.applied(unfinished(latest), constraints()))
                .anyMatch(it -> settings(it).equals(settings(found)));
    }

    private KeyConstraints constraints() {
        return KeyEdits.applied(properties.edits(), KeyConstraints.NONE);
    }

    /** Without the origin, which changes when Vault rotates an imported key. */
    private static KeyConstraints settings(KeyConstraints all) {
        return KeyEdits.applied(List.of(new KeyEdit.VaultCreation(0)), all);
    }

    private void check(int first, int count) {
        if (count == 0 || count > VersionLedger.MAX_VERSIONS) {
            throw Refusal.malformed("A key can have 1 to " + VersionLedger.MAX_VERSIONS
                    + " versions. Destroy old versions at the source first.");
        }
        if (first < 1 || first > 999_000_000) {
            throw Refusal.malformed("The version numbers of the key are out of range.");
        }
        NameRules.check(name);
        if (constraints().minimumFor(first + count - 1) != VersionConstraints.Minimum.MET) {
            throw TokenAccess.refusal(KeyRefusal.INVALID_MINIMUM);
        }
        if (new KeyEdit.RotationPeriod(period).millis() > 0 && constraints().isImportOnly()) {
            throw TokenAccess.refusal(KeyRefusal.IMPORT_ONLY);
        }
    }

    private Attributes checked(TokenKeyAccess keys, SuppliedKey version) {
        Attributes facts;
        try {
            facts = version.check(keys.token(), it -> properties.attributes(name, it, version.type()));
        } catch (Refusal refusal) {
            throw ObjectCreator.reason(refusal)
                    .map(reason -> Refusal.malformed("A version of the key cannot be imported: " + reason + "."))
                    .orElse(refusal);
        }
        if (!KeySpec.describe(facts).equals(spec.toString())) {
            throw Refusal.malformed("A version of the key is " + KeySpec.describe(facts) + ", not " + spec + ".");
        }
        return facts;
    }

    private Key resumed(TokenKeyAccess keys, Key found, int first, List<Attributes> facts) {
        List<Key.Version> present = found.versions();
        boolean isSame = present.size() <= facts.size()
                && present.getLast().stage() == Key.Stage.CURRENT
                // A check value can be forged, which must not get a known version into a generated key.
                && present.stream().noneMatch(it -> it.main().isGenerated())
                && present.stream()
                        .allMatch(it ->
                                it.creator().equals(Optional.of(keys.token().user())))
                && hasSettings(found.constraints(), first + facts.size() - 1)
                && IntStream.range(0, present.size())
                        .allMatch(i -> present.get(i).number() == first + i
                                && isSame(keys.token().object(present.get(i).handle()), facts.get(i)));
        if (!isSame) {
            throw keys.token()
                    .taken("named " + Wording.quote(name) + " with other versions or settings, or from someone else");
        }
        return found;
    }

    private static boolean isSame(TokenObject present, Attributes facts) {
        return (facts.has(AttributeType.PUBLIC_KEY_INFO) || facts.has(AttributeType.CHECK_VALUE))
                && IDENTITY.stream()
                        .allMatch(type -> present.attributes().get(type).equals(facts.get(type)));
    }
}
