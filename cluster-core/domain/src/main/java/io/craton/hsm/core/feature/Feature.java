package io.craton.hsm.core.feature;

/**
 * A feature that nodes of an older build cannot handle. It is used only once the cluster has reached the feature's
 * level. No feature may be added to a level that has been released.
 */
public enum Feature {
    /** Guards nothing. It gives the tests of upgrades a level to raise a cluster to. */
    SYNTHETIC(2);

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    /** Whether a cluster of this level may use it. */
    public boolean isIn(ClusterLevel cluster) {
        return cluster.level() >= level;
    }
}
