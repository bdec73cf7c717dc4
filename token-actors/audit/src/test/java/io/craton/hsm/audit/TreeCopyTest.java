package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.formats.log.SegmentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of the tree has lost its newest file, and the one before is compressed. */
class TreeCopyTest {
    @TempDir
    private Path home;

    private Path directory;
    private Path compressed;
    private AuditTree tree;

    @BeforeEach
    void leaveACompressedFile() throws Exception {
        try (AuditCluster cluster = new AuditCluster(home)) {
            cluster.write("n1", "One");
            cluster.run(4);
            cluster.stop("n3");
            cluster.write("n1", "Two");
            cluster.run(2);
            tree = cluster.tree();
            directory = cluster.directory("n3");
        }
        SegmentFiles files = SegmentFiles.ofTree(directory);
        files.compress(files.list());
        compressed = files.list().getFirst();
    }

    private void assertContinues() throws Exception {
        try (TreeCopy copy = TreeCopy.open(directory)) {
            assertThat(copy.follow(tree)).isTrue();
        }
        try (TreeCopy copy = TreeCopy.open(directory)) {
            assertThat(copy.range()).isEqualTo(tree.range());
        }
    }

    @Test
    void continuesInANewFile() throws Exception {
        byte[] before = Files.readAllBytes(compressed);

        assertContinues();

        assertThat(compressed).hasBinaryContent(before);
    }

    @Test
    void setsATruncatedFileAside() throws Exception {
        Files.write(compressed, Arrays.copyOf(Files.readAllBytes(compressed), 100));

        assertContinues();

        assertThat(Path.of(compressed + ".damaged")).exists();
    }
}
