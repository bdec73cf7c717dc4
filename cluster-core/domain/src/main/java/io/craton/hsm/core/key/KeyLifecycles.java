package io.craton.hsm.core.key;

import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.repeat.RequestLedger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The states, versions, limits and other records that a token has about its keys besides their attributes. It is not sealed under
 * the data key, so the leader can read and change it without a PIN. Immutable.
 */
public record KeyLifecycles(
        PartLedger parts,
        VersionLedger versions,
        KeyStates states,
        LimitLedger limits,
        DuplicatedKeys duplicates,
        DeviceLedger devices,
        RequestLedger requests,
        DeletedKeys deleted,
        KeySettings settings,
        ConversionProgress conversion) {
    public static final KeyLifecycles EMPTY = new KeyLifecycles(
            PartLedger.EMPTY,
            VersionLedger.EMPTY,
            KeyStates.EMPTY,
            LimitLedger.EMPTY,
            DuplicatedKeys.NONE,
            DeviceLedger.EMPTY,
            RequestLedger.EMPTY,
            DeletedKeys.NONE,
            KeySettings.DEFAULT,
            ConversionProgress.NOT_BEGUN);

    public KeyLifecycles with(PartLedger changed) {
        return new KeyLifecycles(
                changed, versions, states, limits, duplicates, devices, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(VersionLedger changed) {
        return new KeyLifecycles(
                parts, changed, states, limits, duplicates, devices, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(KeyStates changed) {
        return new KeyLifecycles(
                parts, versions, changed, limits, duplicates, devices, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(LimitLedger changed) {
        return new KeyLifecycles(
                parts, versions, states, changed, duplicates, devices, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(DuplicatedKeys changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, changed, devices, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(DeviceLedger changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, duplicates, changed, requests, deleted, settings, conversion);
    }

    public KeyLifecycles with(RequestLedger changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, duplicates, devices, changed, deleted, settings, conversion);
    }

    public KeyLifecycles with(DeletedKeys changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, duplicates, devices, requests, changed, settings, conversion);
    }

    public KeyLifecycles with(KeySettings changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, duplicates, devices, requests, deleted, changed, conversion);
    }

    public KeyLifecycles with(ConversionProgress changed) {
        return new KeyLifecycles(
                parts, versions, states, limits, duplicates, devices, requests, deleted, settings, changed);
    }

    /** What remains after the object was destroyed. */
    public KeyLifecycles without(ObjectHandle object) {
        KeyLifecycles rest = with(parts.without(object))
                .with(versions.without(object))
                .with(limits.without(object))
                .reindexed(withCompanions(object));
        if (conversion.isDone() || !duplicates.copied().containsKey(object)) {
            return rest.withoutRecordOf(object);
        }
        // Copies that are not linked yet will inherit this record. They must not escape a limit.
        KeyStates kept =
                limits.key(object).limits().isEmpty() ? states : states.with(List.of(object), KeyHold.OPERATOR, true);
        return rest.with(kept)
                .with(
                        kept.records().containsKey(object)
                                ? duplicates.linked(object, Optional.empty())
                                : duplicates.without(object));
    }

    /** The state of an object that no longer exists stays as history. Its constraints need not displace older records. */
    public KeyLifecycles withoutRecordOf(ObjectHandle object) {
        StateRecord history = states.of(object).with(Constraints.NONE).with(List.of());
        return with(states.records().containsKey(object)
                        ? states.with(object, history).without(object)
                        : states)
                .with(duplicates.without(object));
    }

    /** The oldest copy of a key becomes the original, with the restrictions and the limits of the key. */
    public KeyLifecycles withHeirOf(ObjectHandle original) {
        List<ObjectHandle> copies = duplicates.copiesOf(original).toList();
        if (copies.isEmpty()) {
            return this;
        }
        ObjectHandle heir = copies.getFirst();
        DuplicatedKeys linked = duplicates.with(heir, false);
        for (ObjectHandle copy : copies) {
            linked = linked.linked(copy, Optional.of(heir).filter(it -> !it.equals(copy)));
        }
        return with(linked).with(limits.moved(original, heir)).inherited(original, heir);
    }

    public KeyLifecycles inherited(ObjectHandle from, ObjectHandle to) {
        return with(states.with(to, states.of(to).inheriting(states.of(from))));
    }

    /**
     * The object under whose limits the uses of this one count: the current version of its key, or of the key that it is a copy
     * of. A public key has limits of its own, and so has a version whose limits {@linkplain LimitedKey#coverKey cover only itself}.
     */
    public ObjectHandle limitHolderOf(ObjectHandle object) {
        if (limits.keys().isEmpty()) {
            return object;
        }
        ObjectHandle holder =
                limitHolderAmongVersions(duplicates.originalOf(object).orElse(object));
        return limits.key(holder).isLimited() ? holder : limitHolderAmongVersions(object);
    }

    private ObjectHandle limitHolderAmongVersions(ObjectHandle version) {
        return limits.key(version).isLimited()
                ? version
                : Optional.of(currentOf(version))
                        .filter(it -> limits.key(it).coverKey())
                        .orElse(version);
    }

    /** The current version of a main part's key, or the object itself. */
    public ObjectHandle currentOf(ObjectHandle main) {
        return versions.of(main)
                .filter(it -> it.stage() != Key.Stage.CURRENT)
                .flatMap(it -> versions.inSeries(it.series()).stream()
                        .filter(version -> version.stage() == Key.Stage.CURRENT)
                        .findFirst())
                .map(VersionRecord::key)
                .orElse(main);
    }

    /** The limits that an object counts under, with its own one-time keys. */
    public LimitedKey limitsOf(ObjectHandle object) {
        ObjectHandle holder = limitHolderOf(object);
        return holder.equals(object) ? limits.key(object) : limits.key(object).countedAs(limits.key(holder));
    }

    public Optional<ScheduledDeletion> deletionOf(ObjectHandle object) {
        return versions.deletions().isEmpty()
                ? Optional.empty()
                : versions.of(mainOf(object)).flatMap(it -> versions.deletionOf(it.series()));
    }

    /** All parts of all versions of the key that has this object, or had it as its first version. */
    public Stream<ObjectHandle> wholeKeyOf(ObjectHandle object) {
        ObjectHandle series =
                versions.of(mainOf(object)).map(VersionRecord::series).orElse(object);
        return versions.bySeries().members(series.value()).flatMap(this::withCompanions);
    }

    public KeyLifecycles withParts(Collection<PartRecord> changed) {
        return with(parts.with(changed)).reindexed(changed.stream().map(PartRecord::part));
    }

    public KeyLifecycles withVersions(Collection<VersionRecord> changed) {
        return with(versions.with(changed)).reindexed(changed.stream().flatMap(it -> withCompanions(it.key())));
    }

    private Stream<ObjectHandle> withCompanions(ObjectHandle main) {
        return Stream.concat(Stream.of(main), parts.byMain().members(main.value()));
    }

    /** Updates {@link VersionLedger#others} for these objects. */
    private KeyLifecycles reindexed(Stream<ObjectHandle> objects) {
        VersionLedger next = versions;
        for (ObjectHandle object : objects.toList()) {
            next = next.withPart(object, mainOf(object));
        }
        return with(next);
    }

    /** All versions of the key of a main part, oldest first. */
    public List<VersionRecord> seriesOf(ObjectHandle main) {
        return versions.seriesOf(versions.of(main).orElseGet(() -> VersionRecord.first(main, 1)));
    }

    public ObjectHandle mainOf(ObjectHandle object) {
        return parts.of(object).map(PartRecord::main).orElse(object);
    }

    /** What remains after the token was initialised again or blanked. */
    public KeyLifecycles afterInitialization() {
        return EMPTY.with(states.afterInitialization())
                .with(limits.afterInitialization())
                .with(devices.withoutReferences());
    }

    /** Why applications may not change or destroy the object, if so. That would let another key take its name. */
    public Optional<KeyRefusal> stopByOperator(ObjectHandle object) {
        StateRecord record = states.of(mainOf(object));
        if (record.holds().contains(KeyHold.OPERATOR)) {
            return Optional.of(KeyRefusal.DISABLED_BY_OPERATOR);
        }
        if (record.isSuspendedByOperator()) {
            return Optional.of(KeyRefusal.SUSPENDED_BY_OPERATOR);
        }
        // Certificates have no constraints, so they can still be renewed.
        return Optional.of(KeyRefusal.NEEDS_APPROVAL)
                .filter(_ -> states.of(object).constraints().ofKey().needsApproval());
    }

    /** Why the object must not be destroyed, whatever the grants. The certificates of a protected key can be replaced. */
    public Optional<KeyRefusal> protection(ObjectHandle object, boolean isFromOperator) {
        return stopByOperator(object)
                .filter(_ -> !isFromOperator)
                .or(() -> Optional.of(KeyRefusal.DELETION_PROTECTED)
                        .filter(_ -> states.of(object).constraints().protectFromDeletion()));
    }
}
