package io.craton.hsm.core.key;

import java.util.List;

/**
 * How a version is added to a key.
 *
 * @param ifVersion the number that the current version must have, so that only the first of several requests counts
 * @param overlapMillis how long the previous version stays active
 * @param edits of the texts and the constraints of the new version
 */
public record VersionOptions(int ifVersion, long overlapMillis, Staging staging, List<KeyEdit> edits) {
    public VersionOptions(int ifVersion, long overlapMillis, Staging staging) {
        this(ifVersion, overlapMillis, staging, List.of());
    }
}
