package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script with which the owner tries separate machines. Here, its {@code ssh} reaches nodes on this machine. */
@Tag("long")
@Tag("own-cluster")
class ReleaseChecksIT {

    @Test
    void oneSessionSignsWhileEachNodeIsKilled(@TempDir Path directory) {
        ProgramHost.needsPyKcs11();
        String script = """
                export CRATON_HOME
                printf '#!/bin/sh\\ncraton kill $1 && sleep 5 && craton start $1\\n' | install /dev/stdin ssh
                PATH=$PWD:$PATH release machines n1=n1 n2=n2 n3=n3
                """;

        try (TestCluster cluster = TestCluster.up(3)) {
            assertThat(DocumentedPage.shell(script, cluster, directory))
                    .containsSubsequence("PASS killed n1", "PASS n3 serves again", "All checks passed.");
        }
    }
}
