package io.craton.hsm.core.lifecycle;

import java.util.Optional;

/**
 * The constraints that the token records with each key or data object of a version. Immutable.
 *
 * @param editedMillis the cluster time at which an edit or {@link KeyHold#VERSION} last changed this version, or 0
 */
public record Constraints(KeyConstraints ofKey, VersionConstraints ofVersion, long editedMillis) {
    public static final Constraints NONE = new Constraints(KeyConstraints.NONE, VersionConstraints.NONE);

    public Constraints(KeyConstraints ofKey, VersionConstraints ofVersion) {
        this(ofKey, ofVersion, 0);
    }

    public Constraints editedAt(long millis) {
        return new Constraints(ofKey, ofVersion, millis);
    }

    /** Whether nobody may destroy the version. Protection ends for a version that the minimum has put out of use. */
    public boolean protectFromDeletion() {
        return ofKey.isDeletionProtected() && !ofVersion.minimum().isOutOfUse();
    }

    /** When an imported value expires. Empty if it never does, or if that has been dealt with. */
    public Optional<Long> valueExpiry() {
        return Optional.of(ofVersion.deletionMillis())
                .filter(it -> it != VersionConstraints.NEVER && ofKey.isImportOnly() && !ofVersion.isDeleted());
    }
}
