package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whichever file of a stopped node is damaged, the node ends up with all data and intact files. */
@Tag("long")
class DamagedFilesTest {
    private final TestCluster cluster = TestCluster.shared();
    private final TestWriter writer = new TestWriter(cluster);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "identity",
                "log/G/current/raft-meta",
                "log/G/current/raft-meta.conf",
                "log/G/current/members",
                "log/G/current/log_inprogress_\\d+",
                "log/G/sm/.*\\.sst",
                "log/G/sm/.*\\.md5",
                "log/G/sm/.*/MANIFEST-\\d+",
                "journal/g1/.*\\.sst",
                "journal/g1/.*\\.log",
                "journal/g1/MANIFEST-\\d+",
                "journal/g1/CURRENT"
            })
    void survivesAFlippedBitAndATruncation(String pattern) throws IOException {
        for (boolean truncate : new boolean[] {false, true}) {
            writer.write(3);
            cluster.takeSnapshots(G1);
            writer.write(3);
            cluster.awaitEqualReplicas(G1);
            String victim = cluster.follower(G1).name();
            cluster.stop(victim);
            for (Path file : files(victim, pattern)) {
                byte[] bytes = Files.readAllBytes(file);
                if (bytes.length > 0) {
                    bytes[bytes.length / 3] ^= 1;
                }
                Files.write(file, truncate ? Arrays.copyOf(bytes, bytes.length / 3) : bytes);
            }

            cluster.start(victim).scrubber().pass();
            if (cluster.node(victim).status(G1).damage().isPresent()) {
                cluster.restartWhenAsked(victim);
            }

            RaftNode back = cluster.node(victim);
            writer.write(1);
            await().atMost(PATIENCE).until(() -> !back.status(G1).recovering() && writer.isHeld(back));
            cluster.awaitEqualReplicas(G1);
            back.scrubber().pass();
            assertThat(back.storage().faults()).isEmpty();
            assertThat(back.replica(G1).store().scan(new byte[] {'e'}))
                    .hasSameSizeAs(cluster.leader(G1).replica(G1).store().scan(new byte[] {'e'}));
        }
    }

    private List<Path> files(String node, String pattern) throws IOException {
        Path root = cluster.directory(node);
        String regex = pattern.replace("G/", G1.uuid("test") + "/");
        try (Stream<Path> all = Files.walk(root)) {
            List<Path> found = all.filter(
                            file -> root.relativize(file).toString().matches(regex))
                    .toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }
}
