package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The import of a key from another system with all its versions under their numbers, so that data which names a version
 * stays readable. Each version is one change. If the token already has the first versions, the import adds the rest, so it
 * can be repeated after a failure, and after the key was rotated at its source.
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
        if (versions.size() > 1 || !period.isZero()) {
            named.require(Right.LIFECYCLE, name, spec, "add versions or a schedule to a key");
        }

        List<Attributes> facts = versions.stream().map(it -> checked(keys, it)).toList();
        Key key = keys.lookUp(KeySelector.name(name))
                .map(found -> resumed(keys, found, first, facts))
                .orElseGet(() -> new KeyCreator(keys).importKey(name, versions.getFirst(), properties, first));
        for (SuppliedKey next : versions.subList(key.versions().size(), versions.size())) {
            Key added = named.rotation().addVersion(key, next, NamedKeys.overlapOf(key), Staging.NEVER);
            key = added.selecting(added.version(key.current().number() + 1).orElseThrow());
            if (key.selectedVersion().stage() != Key.Stage.CURRENT) {
                throw Refusal.conflict("The key was rotated during the import. Delete it, and import it again.");
            }
        }
        return period.isZero() ? key : named.change(key, List.of(), period);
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
        // The schedule is set last, so that it cannot rotate half of a key.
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
                && settings(found.constraints()).equals(settings(constraints()))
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
