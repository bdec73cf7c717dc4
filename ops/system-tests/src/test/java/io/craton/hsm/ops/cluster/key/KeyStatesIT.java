package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/concepts/key-states.md. */
@Tag("cluster")
@Timeout(400)
@Tag("full")
class KeyStatesIT {
    @TempDir
    private Path directory;

    @Test
    void everyCommandOfThePageWorks() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("key-states");

        String output = DocumentedPage.run("docs/concepts/key-states.md", cluster, directory);

        assertThat(output)
                .contains(
                        "\" is suspended on all nodes.",
                        "\" was activated on all nodes.",
                        "destroyed; set to compromised",
                        "by demo: Incident 42");
    }
}
