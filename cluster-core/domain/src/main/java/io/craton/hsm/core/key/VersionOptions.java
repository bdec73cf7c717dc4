package io.craton.hsm.core.key;

import io.craton.hsm.core.object.Attributes;
import java.time.Duration;
import java.util.List;

/**
 * How a version is added to a key.
 *
 * @param ifVersion the number that the current version must have, so that only the first of several requests counts; or
 *     {@link #ANY_VERSION}. In that case, a supplied key pair that the key already has adds no version.
 * @param overlapMillis how long the previous version stays active
 * @param prefersSchedule whether the overlap of the key's schedule comes first, if it has one. Otherwise the caller has chosen the overlap.
 * @param edits of the texts and the constraints of the new version
 * @param size of a generated version, for {@link Successor#resized}; choosing one needs the right to create such a key
 * @param then changes of the new version that are made together with it, with the rights that they need
 * @param pinned if one of these would lose the key, the version is staged or refused, unless an operator insists
 */
public record VersionOptions(
        int ifVersion,
        long overlapMillis,
        boolean prefersSchedule,
        Staging staging,
        List<KeyEdit> edits,
        Attributes size,
        List<KeyChange> then,
        PinnedGrants pinned) {
    public static final int ANY_VERSION = 0;

    /**
     * For a protocol that cannot show a staged version. The previous version stays active as long as possible, unless an
     * operator has scheduled less.
     */
    public static final VersionOptions NEXT =
            new VersionOptions(ANY_VERSION, 0, Staging.REFUSE).defaultOverlap(RotationSchedule.LONGEST_OVERLAP);

    public VersionOptions(int ifVersion, long overlapMillis, Staging staging, List<KeyEdit> edits) {
        this(ifVersion, overlapMillis, false, staging, edits, Attributes.NONE, List.of(), PinnedGrants.NONE);
    }

    public VersionOptions(int ifVersion, long overlapMillis, Staging staging) {
        this(ifVersion, overlapMillis, staging, List.of());
    }

    /** For a version that another system has made after the one with this number. */
    public static VersionOptions ofHistory(int predecessor) {
        return NEXT.after(predecessor).staging(Staging.NEVER);
    }

    /** Only if this version is the current one. */
    public VersionOptions after(int version) {
        return new VersionOptions(version, overlapMillis, prefersSchedule, staging, edits, size, then, pinned);
    }

    /** Whatever the key's schedule says. */
    public VersionOptions overlap(Duration chosen) {
        return new VersionOptions(ifVersion, chosen.toMillis(), false, staging, edits, size, then, pinned);
    }

    public VersionOptions overlap(Overlap given) {
        return given.isChosen() ? overlap(given.period()) : defaultOverlap(given.period());
    }

    /** Unless the key has a schedule. */
    public VersionOptions defaultOverlap(Duration chosen) {
        return new VersionOptions(ifVersion, chosen.toMillis(), true, staging, edits, size, then, pinned);
    }

    public VersionOptions staging(Staging chosen) {
        return new VersionOptions(ifVersion, overlapMillis, prefersSchedule, chosen, edits, size, then, pinned);
    }

    public VersionOptions with(List<KeyEdit> chosenEdits, Attributes chosenSize) {
        return new VersionOptions(
                ifVersion, overlapMillis, prefersSchedule, staging, chosenEdits, chosenSize, then, pinned);
    }

    public VersionOptions followedBy(List<KeyChange> chosen) {
        return new VersionOptions(ifVersion, overlapMillis, prefersSchedule, staging, edits, size, chosen, pinned);
    }

    public VersionOptions keeping(PinnedGrants chosen) {
        return new VersionOptions(ifVersion, overlapMillis, prefersSchedule, staging, edits, size, then, chosen);
    }
}
