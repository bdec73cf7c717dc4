package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

/** Tells the author of a change that it breaks {@link UpgradeIT}, which runs only with the endurance tests. */
class NextReleaseTest {
    @Test
    void thePatchAppliesToThisSourceTree() {
        assertThatCode(NextRelease::checkPatch)
                .as("next-release.patch is out of date; its first lines say how to update it")
                .doesNotThrowAnyException();
    }
}
