package io.craton.hsm.core.key;

import io.craton.hsm.core.object.Attributes;
import java.util.List;

/**
 * How a version is added to a key.
 *
 * @param ifVersion the number that the current version must have, so that only the first of several requests counts
 * @param overlapMillis how long the previous version stays active
 * @param edits of the texts and the constraints of the new version
 * @param size of a generated version, for {@link Successor#resized}; choosing one needs the right to create such a key
 * @param then changes of the new version that are made together with it, with the rights that they need
 */
public record VersionOptions(
        int ifVersion,
        long overlapMillis,
        Staging staging,
        List<KeyEdit> edits,
        Attributes size,
        List<KeyChange> then) {
    public VersionOptions(int ifVersion, long overlapMillis, Staging staging, List<KeyEdit> edits) {
        this(ifVersion, overlapMillis, staging, edits, Attributes.NONE, List.of());
    }

    public VersionOptions(int ifVersion, long overlapMillis, Staging staging) {
        this(ifVersion, overlapMillis, staging, List.of());
    }

    public VersionOptions with(List<KeyEdit> chosenEdits, Attributes chosenSize) {
        return new VersionOptions(ifVersion, overlapMillis, staging, chosenEdits, chosenSize, then);
    }

    public VersionOptions followedBy(List<KeyChange> chosen) {
        return new VersionOptions(ifVersion, overlapMillis, staging, edits, size, chosen);
    }
}
