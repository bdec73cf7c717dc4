package io.craton.hsm.core.key;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The versions, rotation schedules and scheduled deletions of the keys of a token. A key with one version and no
 * schedule needs no record. Immutable.
 *
 * @param versions by main part
 * @param deletions by series; each series has a version
 * @param bySeries derived from the versions
 * @param scheduled the versions that have a rotation schedule, by the time at which it is due
 * @param deletionsByTime the series, by the time at which their deletion is due
 * @param others all parts of staged and previous versions
 */
public record VersionLedger(
        Table<ObjectHandle, VersionRecord> versions,
        Table<ObjectHandle, ScheduledDeletion> deletions,
        HandleIndex bySeries,
        HandleIndex scheduled,
        HandleIndex deletionsByTime,
        Table<ObjectHandle, Boolean> others) {
    public static final VersionLedger EMPTY = new VersionLedger(
            TokenTable.VERSIONS.byHandle(),
            TokenTable.DELETIONS.byHandle(),
            TokenTable.VERSIONS_BY_SERIES.index(),
            TokenTable.ROTATIONS_BY_TIME.index(),
            TokenTable.DELETIONS_BY_TIME.index(),
            TokenTable.OTHER_VERSIONS.byHandle());

    /** The versions of one key that exist at the same time. They are listed in one message. */
    public static final int MAX_VERSIONS = 400;

    public Optional<VersionRecord> of(ObjectHandle key) {
        return Optional.ofNullable(versions.get(key));
    }

    /** The recorded versions of a key, oldest first. */
    public List<VersionRecord> inSeries(ObjectHandle series) {
        return bySeries.members(series.value()).flatMap(key -> of(key).stream()).toList();
    }

    /** All versions of the same key, oldest first. The ledger need not contain {@code member}. */
    public List<VersionRecord> seriesOf(VersionRecord member) {
        return versions.containsKey(member.key()) ? inSeries(member.series()) : List.of(member);
    }

    /** Whether no older version of the same key exists. */
    public boolean isOldest(ObjectHandle key) {
        return of(key).flatMap(it -> oldestOf(it.series())).map(key::equals).orElse(true);
    }

    public Optional<ScheduledDeletion> deletionOf(ObjectHandle series) {
        return Optional.ofNullable(deletions.get(series));
    }

    private Optional<ObjectHandle> oldestOf(ObjectHandle series) {
        return bySeries.members(series.value()).findFirst();
    }

    public VersionLedger with(Collection<VersionRecord> changed) {
        VersionLedger next = this;
        for (VersionRecord version : changed) {
            next = next.replaced(version.key(), Optional.of(version));
        }
        return next;
    }

    private VersionLedger replaced(ObjectHandle key, Optional<VersionRecord> after) {
        Optional<VersionRecord> before = of(key);
        return new VersionLedger(
                after.map(it -> versions.plus(key, it)).orElseGet(() -> versions.minus(key)),
                deletions,
                bySeries.moved(
                        key,
                        before.map(it -> it.series().value()),
                        after.map(it -> it.series().value())),
                scheduled.moved(key, before.flatMap(VersionRecord::dueMillis), after.flatMap(VersionRecord::dueMillis)),
                deletionsByTime,
                others);
    }

    /** Lists a part among the {@link #others} or removes it, as the stage of its main part requires. */
    VersionLedger withPart(ObjectHandle part, ObjectHandle main) {
        boolean isOther = of(main).filter(it -> it.stage() != Key.Stage.CURRENT).isPresent();
        return new VersionLedger(
                versions,
                deletions,
                bySeries,
                scheduled,
                deletionsByTime,
                isOther ? others.plus(part, true) : others.minus(part));
    }

    /** @param deletion empty to cancel it; ignored if the series has no recorded version */
    public VersionLedger withDeletion(ObjectHandle series, Optional<ScheduledDeletion> deletion) {
        Optional<ScheduledDeletion> after =
                deletion.filter(_ -> oldestOf(series).isPresent());
        return new VersionLedger(
                versions,
                after.map(it -> deletions.plus(series, it)).orElseGet(() -> deletions.minus(series)),
                bySeries,
                scheduled,
                deletionsByTime.moved(
                        series,
                        deletionOf(series).map(ScheduledDeletion::dueMillis),
                        after.map(ScheduledDeletion::dueMillis)),
                others);
    }

    /** This ledger with the deletions of another one. */
    public VersionLedger withDeletionsOf(VersionLedger other) {
        VersionLedger all = this;
        for (var deletion : other.deletions.entrySet()) {
            all = all.withDeletion(deletion.getKey(), Optional.of(deletion.getValue()));
        }
        return all;
    }

    /** What remains after the object was destroyed. */
    public VersionLedger without(ObjectHandle object) {
        return of(object)
                .map(it -> replaced(object, Optional.empty()).withDeletion(it.series(), deletionOf(it.series())))
                .orElse(this);
    }
}
