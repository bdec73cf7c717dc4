package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.AuditCluster;
import io.craton.hsm.formats.file.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which audit files a node exposes. */
class AuditFilesTest {
    private static final String SEGMENT = "000000000000000001.jsonl";
    private static final String TREE = "tree-000000000000000000.jsonl";

    @TempDir
    private Path home;

    private AuditCluster cluster;
    private AuditFiles files;

    @BeforeEach
    void run() throws Exception {
        cluster = new AuditCluster(home);
        cluster.write("n1", "One");
        cluster.run(3);
        files = cluster.node("n1")
                .keeper()
                .files(cluster.directory("n1"), cluster.node("n1").log());
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private Path file(String name) {
        return cluster.directory("n1").resolve(name);
    }

    @Test
    void leavesOutTheTemporaryFilesOfARunningNode() throws IOException {
        List<Path> directory = List.of(cluster.directory("n1"));
        List<Path> before = AuditFiles.in(directory);

        PrivateFile.replace(
                file(AuditFiles.CHECKPOINT),
                _ -> assertThat(AuditFiles.in(directory)).isEqualTo(before));
    }

    @Test
    void namesTheLogAndTheTreeAndTheCheckpoint() throws Exception {
        assertThat(files.list()).extracting(AuditFiles.Entry::name).containsExactly(TREE, SEGMENT, "checkpoint");
    }

    @Test
    void withholdsWhatACrashMayStillTakeAway() throws Exception {
        for (String name : List.of(SEGMENT, TREE)) {
            byte[] whole = Files.readAllBytes(file(name));
            Files.writeString(file(name), "{\"node\":\"n1\",\"seq", StandardOpenOption.APPEND);
            assertThat(files.list()).contains(new AuditFiles.Entry(name, whole.length));
            assertThat(files.read(name, 0, AuditFiles.MAX_BYTES)).contains(whole);
            assertThat(files.read(name, whole.length, AuditFiles.MAX_BYTES)).contains(new byte[0]);
        }
    }

    @Test
    void revealsNothingElse() throws Exception {
        Files.writeString(file("syslog.cursor"), "1");
        assertThat(files.read("syslog.cursor", 0, AuditFiles.MAX_BYTES)).isEmpty();
        assertThat(files.read("../n1.key", 0, AuditFiles.MAX_BYTES)).isEmpty();
    }
}
