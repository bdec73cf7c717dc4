package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The versions, rotation schedules and scheduled deletions of the keys of a token. A key with one version and no
 * schedule needs no record. Immutable.
 *
 * @param versions by main part
 * @param deletions by series; each series has a version
 * @param bySeries derived from the versions
 * @param scheduled derived from the versions: those that have a rotation schedule
 */
public record VersionLedger(
        PSortedMap<ObjectHandle, VersionRecord> versions,
        PSortedMap<ObjectHandle, ScheduledDeletion> deletions,
        HandleIndex bySeries,
        PSortedSet<ObjectHandle> scheduled) {
    public static final VersionLedger EMPTY =
            new VersionLedger(TreePMap.empty(), TreePMap.empty(), HandleIndex.EMPTY, TreePSet.empty());

    /** The versions of one key that exist at the same time. They are listed in one message. */
    public static final int MAX_VERSIONS = 400;

    /** The rotation schedules of one token, and also its scheduled deletions. */
    public static final int MAX_SCHEDULES = 4_096;

    public Optional<VersionRecord> of(ObjectHandle key) {
        return Optional.ofNullable(versions.get(key));
    }

    /** The recorded versions of a key, oldest first. */
    public List<VersionRecord> inSeries(ObjectHandle series) {
        return bySeries.members(series).stream()
                .flatMap(key -> of(key).stream())
                .toList();
    }

    /** All versions of the same key, oldest first. The ledger need not contain {@code member}. */
    public List<VersionRecord> seriesOf(VersionRecord member) {
        return versions.containsKey(member.key()) ? inSeries(member.series()) : List.of(member);
    }

    /** Whether no older version of the same key exists. */
    public boolean isOldest(ObjectHandle key) {
        return of(key).flatMap(it -> bySeries.first(it.series()))
                .map(key::equals)
                .orElse(true);
    }

    public Optional<ScheduledDeletion> deletionOf(ObjectHandle series) {
        return Optional.ofNullable(deletions.get(series));
    }

    public VersionLedger with(Collection<VersionRecord> changed) {
        VersionLedger next = this;
        for (VersionRecord version : changed) {
            ObjectHandle key = version.key();
            next = new VersionLedger(
                    next.versions.plus(key, version),
                    deletions,
                    next.bySeries.plus(version.series(), key),
                    version.schedule().isPresent() ? next.scheduled.plus(key) : next.scheduled.minus(key));
        }
        return next;
    }

    /** @param deletion empty to cancel it; ignored if the series has no recorded version */
    public VersionLedger withDeletion(ObjectHandle series, Optional<ScheduledDeletion> deletion) {
        return new VersionLedger(
                versions,
                deletion.filter(_ -> bySeries.first(series).isPresent())
                        .map(it -> deletions.plus(series, it))
                        .orElseGet(() -> deletions.minus(series)),
                bySeries,
                scheduled);
    }

    /** This ledger with the versions and deletions of another one. */
    public VersionLedger plus(VersionLedger other) {
        VersionLedger all = with(other.versions.values());
        return new VersionLedger(all.versions, deletions.plusAll(other.deletions), all.bySeries, all.scheduled);
    }

    /** What remains after the object was destroyed. */
    public VersionLedger without(ObjectHandle object) {
        return of(object)
                .map(it -> new VersionLedger(
                                versions.minus(object),
                                deletions,
                                bySeries.minus(it.series(), object),
                                scheduled.minus(object))
                        .withDeletion(it.series(), deletionOf(it.series())))
                .orElse(this);
    }
}
