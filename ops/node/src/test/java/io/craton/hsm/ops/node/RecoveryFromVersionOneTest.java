package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.conversion.Conversion;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The majority is lost during the upgrade, before the remaining node has converted its data. */
class RecoveryFromVersionOneTest {
    private static final Path SAMPLE = Repository.resolve("ops/system-tests/src/test/samples/1.0.0.tar.gz");

    @Test
    void createsAClusterOfThisVersionAndKeepsTheOldData(@TempDir Path home) throws Exception {
        NodeConfiguration configuration = new NodeFiles(home).load();
        Shell.run("tar", "-xzf", SAMPLE.toString(), "-C", home.toString());

        DisasterRecovery.Result result =
                new DisasterRecovery(configuration, KeyFileAccess.plain(configuration), _ -> {}).recover(true);

        assertThat(result.positions()).hasSize(4).allMatch(position -> position.index() > 0);
        assertThat(Conversion.isDue(result.previousData())).isTrue();
        assertThat(Conversion.isDue(DisasterRecovery.raftDirectory(configuration)))
                .isFalse();
    }
}
