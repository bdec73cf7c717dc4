package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldReleaseTest {
    @Test
    void saysWhatToDoIfTheHistoryLacksTheRelease(@TempDir Path shallow, @TempDir Path tree) {
        Shell.run("git", "init", "--quiet", shallow.toString());

        assertThatThrownBy(() -> OldRelease.extract(shallow, tree))
                .hasMessageContainingAll(OldRelease.COMMIT, "git fetch --unshallow");
    }
}
