package io.craton.hsm.core.lifecycle;

/** The constraints that the token records with each key or data object of a version. Immutable. */
public record Constraints(KeyConstraints ofKey, VersionConstraints ofVersion) {
    public static final Constraints NONE = new Constraints(KeyConstraints.NONE, VersionConstraints.NONE);

    /** Whether nobody may destroy the version. Protection ends for a version that the minimum has put out of use. */
    public boolean protectFromDeletion() {
        return ofKey.isDeletionProtected() && !ofVersion.minimum().isOutOfUse();
    }
}
