package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.AuditCluster;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.audit.TreeStatus;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.formats.file.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests each attack in docs/concepts/audit.md: an attacker with a node's disk cannot alter its history undetected. */
@Tag("full")
class AttacksTest {
    private static final String SEGMENT = "000000000000000001.jsonl";

    @TempDir
    private Path home;

    private AuditCluster cluster;

    @BeforeEach
    void runForAWhile() throws Exception {
        cluster = new AuditCluster(home);
        for (int i = 1; i <= 6; i++) {
            for (String node : List.of("n1", "n2", "n3")) {
                cluster.write(node, "Act" + i);
            }
            cluster.run(2);
        }
        cluster.run(3);
        assertThat(cluster.findings()).isEmpty();
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private Path segment(String node) {
        return cluster.directory(node).resolve(SEGMENT);
    }

    /** Changes the records of a node that is down. */
    private void change(Consumer<List<String>> attack) throws IOException {
        cluster.stop("n2");
        List<String> lines = new ArrayList<>(Files.readAllLines(segment("n2")));
        attack.accept(lines);
        Files.writeString(segment("n2"), String.join("\n", lines) + "\n");
    }

    /** Writes a self-consistent chain with different records from {@code from} onwards. */
    private void writeAnew(List<String> lines, int from) {
        ChainHead head = ChainHead.before("n2");
        for (String line : lines.subList(0, from - 1)) {
            head = head.after(line.getBytes(StandardCharsets.UTF_8));
        }
        for (int i = from - 1; i < lines.size(); i++) {
            ChainHead.Added added = head.add(
                    new AuditEntry(Instant.EPOCH, Actor.Itself.NODE, AuditAction.of("Forged"), AuditEntry.SUCCESS, ""));
            lines.set(i, new String(added.line(), StandardCharsets.UTF_8));
            head = added.head();
        }
    }

    @Test
    void deletingTheNewestRecordsIsFoundByAnAuditorAndByTheCluster() throws Exception {
        change(lines -> lines.subList(4, 6).clear());
        assertThat(cluster.findings())
                .hasSize(1)
                .first()
                .asString()
                .startsWith("n2, records 5 to 6: missing at the end; the node anchored them at ");
        cluster.start("n2");
        cluster.run(2);
        assertThat(cluster.broken("n2")).startsWith("vouched for its records up to 6, and then for others from 4");
    }

    @Test
    void deletingRecordsInTheMiddleIsFound() throws Exception {
        change(lines -> lines.subList(2, 4).clear());
        assertThat(cluster.findings()).containsExactly("n2, records 3 to 4: missing");
    }

    @Test
    void changingTheOrderIsFound() throws Exception {
        change(lines -> Collections.swap(lines, 2, 3));
        assertThat(cluster.findings()).containsExactly("n2, record 3: out of order, after record 4");
    }

    @Test
    void replacingARecordIsFound() throws Exception {
        change(lines -> lines.set(2, lines.get(2).replace("Act3", "Fact3")));
        assertThat(cluster.findings())
                .anyMatch(it -> it.equals("n2, record 3: this record or the next one was changed"));
    }

    @Test
    void cuttingAFileOffIsFound() throws Exception {
        cluster.stop("n2");
        byte[] whole = Files.readAllBytes(segment("n2"));
        Files.write(segment("n2"), Arrays.copyOf(whole, whole.length - 10));
        assertThat(cluster.findings())
                .anyMatch(it -> it.startsWith("n2, record 6: truncated record in "))
                .anyMatch(it -> it.startsWith("n2, record 6: missing at the end"));
    }

    @Test
    void puttingAnotherNodesLogInPlaceIsFound() throws Exception {
        cluster.stop("n2");
        Files.writeString(segment("n2"), Files.readString(segment("n1")).replace("\"node\":\"n1\"", "\"node\":\"n2\""));
        assertThat(cluster.findings()).isNotEmpty().allMatch(it -> it.startsWith("n2, record"));
        Files.copy(segment("n1"), segment("n2"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(cluster.findings()).isNotEmpty();
    }

    @Test
    void auditorAndClusterDetectRewrittenHistory() throws Exception {
        change(lines -> writeAnew(lines, 3));
        assertThat(cluster.findings())
                .hasSize(4)
                .allMatch(it -> it.contains(": different from what the node anchored at "));
        cluster.start("n2");
        cluster.write("n2", "Next");
        cluster.run(2);
        assertThat(cluster.broken("n2")).startsWith("vouched for its records up to 6, and then for others");
        assertThat(cluster.broken("n1")).isEmpty();
    }

    @Test
    void goingBackToAnOldCopyOfTheDiskIsFoundByTheCluster() throws Exception {
        cluster.stop("n2");
        Path copy = home.resolve("copy");
        copyAll(cluster.directory("n2"), copy);
        cluster.start("n2");
        cluster.write("n2", "Later");
        cluster.run(3);
        cluster.stop("n2");
        Directories.delete(cluster.directory("n2"));
        Files.move(copy, cluster.directory("n2"));

        cluster.start("n2");
        cluster.write("n2", "AnotherLater");
        cluster.run(3);
        assertThat(cluster.broken("n2")).isNotEmpty();
        assertThat(cluster.findings()).anyMatch(it -> it.startsWith("n2, "));
    }

    private static void copyAll(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void detectsANodeThatWithholdsItsLog() throws Exception {
        cluster.stop("n2");
        cluster.pass(AuditTreeUpdater.SILENCE.minus(Duration.ofSeconds(30)));
        cluster.run(1);
        // Do not wait for a heartbeat record.
        for (String node : List.of("n1", "n3")) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> cluster.node(node).log().head().sequence() == 7);
        }
        cluster.run(60);
        assertThat(TreeStatus.of(cluster.tree(), cluster.now()).silent()).containsExactly("n2");
    }

    /**
     * The records, anchors and tree are consistent and signed by the node; only the other nodes' signatures do not
     * match.
     */
    @Test
    void detectsForgeryWithTheNodesKeyThroughOtherSignatures() throws Exception {
        var signer = cluster.node("n2").signer();
        change(lines -> writeAnew(lines, 6));
        List<String> records = Files.readAllLines(segment("n2"));
        ChainHead before = ChainHead.before("n2");
        for (String line : records.subList(0, 5)) {
            before = before.after(line.getBytes(StandardCharsets.UTF_8));
        }
        ChainHead head = before.after(records.get(5).getBytes(StandardCharsets.UTF_8));
        Batch forged = Batch.after(before).plus(List.of(head));
        forgeTrees(line -> {
            Anchor.Signed real = Anchor.parse(line.getBytes(StandardCharsets.UTF_8));
            return real.anchor().node().equals("n2") && real.anchor().first() == 6
                    ? new String(
                            forged.anchor(real.anchor().time())
                                    .sign(signer)
                                    .line()
                                    .toByteArray(),
                            StandardCharsets.UTF_8)
                    : line;
        });
        assertThat(cluster.findings())
                .isNotEmpty()
                .allMatch(it -> it.startsWith("tree, ")
                        && it.endsWith(": the tree does not match the signed checkpoint of this size"));
    }

    /** Modifies every copy of the tree. */
    private void forgeTrees(UnaryOperator<String> anchors) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Path file = cluster.directory(node).resolve("tree-000000000000000000.jsonl");
            List<String> lines = Files.readAllLines(file);
            lines.replaceAll(line -> line.startsWith("{\"anchor\"") ? anchors.apply(line) : line);
            Files.writeString(file, String.join("\n", lines) + "\n");
        }
    }

    @Test
    void signsEveryHeadWithEveryNodeThatIsUp() throws Exception {
        Checkpoint.Signed latest = Checkpoint.parse(
                        Files.readString(cluster.directory("n1").resolve("checkpoint")))
                .orElseThrow();
        assertThat(latest.signers(cluster.keys())).hasSize(3);
        assertThat(latest.checkpoint().size()).isEqualTo(cluster.tree().size());
    }

    @Test
    void readmitsANodeThatAnOperatorHasReset() throws Exception {
        cluster.stop("n2");
        Directories.delete(cluster.directory("n2"));
        Files.delete(home.resolve("n2.key"));
        cluster.start("n2");
        cluster.write("n2", "First");
        cluster.run(2);
        assertThat(cluster.node("n2").keeper().alarm()).contains("different audit key");
        cluster.renew("n2");
        cluster.run(3);
        assertThat(cluster.broken("n2")).isEmpty();
        assertThat(cluster.tree().log("n2").orElseThrow().last()).isEqualTo(1);
    }
}
