package io.craton.hsm.keys.managed;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.keys.token.TokenObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A managed object of KMIP: a snapshot of one part of a key version, or of a version of a secret. Immutable.
 *
 * @param term by which it was found
 */
public record ManagedObject(SearchPage.Hit hit, String term, Source source) {
    /** Where a snapshot comes from. They differ only in how recent {@link #isFetched} is. */
    public enum Source {
        SEARCH,
        /** The token has answered without a leadership check. */
        LOOKUP,
        CACHE
    }

    /** The key, with this object selected. */
    public Key key() {
        return hit.key();
    }

    public Key.Version version() {
        return key().selectedVersion();
    }

    public ObjectHandle handle() {
        return key().selected();
    }

    /** All public ones, without the value. */
    public Attributes attributes() {
        return hit.attributes();
    }

    public TokenObject object() {
        return new TokenObject(handle(), attributes());
    }

    public ObjectClass objectClass() {
        return attributes().objectClass().orElseThrow();
    }

    /** It never changes, not even in a restore, and no other object gets it. */
    public String uniqueId() {
        return uniqueId(attributes());
    }

    /** The unique ID of a version's part of this class, if it has one. */
    public static Optional<String> uniqueId(Key.Version version, ObjectClass part) {
        return version.first(part).map(it -> uniqueId(it.attributes())).filter(it -> !it.isEmpty());
    }

    /** The unique ID of the selected part. */
    public static String uniqueId(Key key) {
        return key.selectedVersion().parts().stream()
                .filter(it -> it.handle().equals(key.selected()))
                .map(it -> uniqueId(it.attributes()))
                .findFirst()
                .orElseThrow();
    }

    private static String uniqueId(Attributes object) {
        return new String(
                object.bytes(AttributeType.UNIQUE_ID).orElse(Octets.EMPTY).toByteArray(), StandardCharsets.US_ASCII);
    }

    /** The unique ID of the private or public key that was created with this one, and so has its CKA_ID. */
    public Optional<String> otherHalf() {
        return version().parts().stream()
                .filter(it -> object().isKey() && it.isKey() && !it.is(objectClass()))
                .filter(it -> it.bytes(AttributeType.ID).equals(object().bytes(AttributeType.ID)))
                .findFirst()
                .map(it -> uniqueId(it.attributes()));
    }

    /** The unique ID of the same part in the previous (-1) or next (1) version. */
    public Optional<String> counterpart(int step) {
        List<Key.Version> versions = key().versions();
        int at = versions.indexOf(version()) + step;
        return at < 0 || at >= versions.size() ? Optional.empty() : uniqueId(versions.get(at), objectClass());
    }

    /** Whether it has the name of its key. A public key that outlives its private key is a key of its own, but keeps its suffix. */
    public boolean isCurrent() {
        return version().stage() == Key.Stage.CURRENT && !VersionLabels.hasSuffix(attributes());
    }

    /** The interval after which it is replaced by a new version, if it is. */
    public Optional<Duration> period() {
        return key().schedule().filter(_ -> isCurrent()).map(it -> Duration.ofMillis(it.everyMillis()));
    }

    public ObjectMetadata metadata() {
        return ObjectMetadata.of(attributes());
    }

    public KeyStatus status() {
        return hit.status();
    }

    /** Whether a client has got its value. False can be out of date, unless the object is the result of a search. */
    public boolean isFetched() {
        return hit.isFetched();
    }

    public boolean isArchived() {
        return status().record().holds().contains(KeyHold.ARCHIVE);
    }

    /** Whether it is a key that was made with {@link ObjectSettings#storeOnly}. */
    public boolean isStoredOnly() {
        return attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS).equals(ObjectSettings.NO_USE);
    }

    /** Whether a token generated it. */
    public boolean isGenerated() {
        return attributes().flag(AttributeType.LOCAL);
    }

    public boolean wasAlwaysSensitive() {
        return attributes().flag(AttributeType.ALWAYS_SENSITIVE);
    }

    public boolean wasNeverExtractable() {
        return attributes().flag(AttributeType.NEVER_EXTRACTABLE);
    }

    public boolean isSensitive() {
        return attributes().flag(AttributeType.SENSITIVE);
    }

    /** Only private and secret keys always have the attribute. */
    public boolean isExtractable() {
        return attributes().flag(AttributeType.EXTRACTABLE) || !attributes().has(AttributeType.EXTRACTABLE);
    }

    /** Whether it has a usage attribute for the operation, which permits or forbids that. */
    public boolean hasUsage(Operation operation) {
        return ObjectSettings.usage(operation).filter(attributes()::has).isPresent();
    }

    /** Whether its usage attributes permit the operation. */
    public boolean permits(Operation operation) {
        return ObjectSettings.usage(operation).filter(attributes()::flag).isPresent();
    }

    public VersionConstraints constraints() {
        return status().validity().constraints();
    }

    public KeyLimits limits() {
        return KeyLimits.of(attributes());
    }

    /** When it became or will become active; empty while it waits for an activation. */
    public Optional<Long> startMillis() {
        long start = status().validity().startMillis();
        return status().record()
                .earlyStartMillis()
                .or(() -> Optional.of(start == Long.MIN_VALUE ? hit.createdMillis() : start)
                        .filter(it -> it != KeyDates.NEVER));
    }

    /** When it was or will be deactivated, if that is known. */
    public Optional<Long> endMillis() {
        return Stream.concat(
                        changedTo(KeyState.DEACTIVATED).stream(),
                        Stream.of(status().validity().endMillis()))
                .min(Comparator.naturalOrder())
                .filter(it -> it != KeyDates.NEVER);
    }

    /** The time of the last change of state, if it led to this one. */
    public Optional<Long> changedTo(KeyState state) {
        return status().record().last().filter(it -> it.to() == state).map(StateChange::atMillis);
    }
}
