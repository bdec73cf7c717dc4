package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.audit.AuditCluster;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.CompactRange;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates proofs from files and verifies them without the files. */
class ProofsTest {
    @TempDir
    private Path home;

    private AuditCluster cluster;
    private Checkpoint.Signed old;

    @BeforeEach
    void runForAWhile() throws Exception {
        cluster = new AuditCluster(home);
        write("Early", 3);
        old = checkpoint();
        write("Late", 4);
    }

    private void write(String name, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            for (String node : List.of("n1", "n2", "n3")) {
                cluster.write(node, name + i);
                cluster.write(node, name + i + "again");
            }
            cluster.run(2);
        }
        cluster.run(8);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private Checkpoint.Signed checkpoint() throws IOException {
        return Checkpoint.parse(Files.readString(cluster.directory("n1").resolve("checkpoint")))
                .orElseThrow();
    }

    private Proofs proofs() throws Exception {
        return Proofs.of(List.of(cluster.directory("n1"), cluster.directory("n2")));
    }

    private static Proof sent(Proof proof) {
        return Proof.parse(proof.document().toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Proof changed(Proof proof, String from, String to) {
        String text = proof.document().toString();
        assertThat(text).contains(from);
        return Proof.parse(text.replace(from, to).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void provesEveryRecordOfANode() throws Exception {
        for (long sequence = 1; sequence <= 14; sequence++) {
            Proof.OfRecord proof = proofs().ofRecord("n2", sequence);
            assertThat(proof.line()).startsWith("{\"node\":\"n2\",\"sequence\":" + sequence + ",");
            assertThat(sent(proof).flaw(cluster.keys())).isEmpty();
        }
    }

    @Test
    void aRecordThatWasChangedIsNotProved() throws Exception {
        Proof proof = proofs().ofRecord("n1", 2);
        assertThat(changed(proof, "Early0again", "Early1again").flaw(cluster.keys()))
                .contains("the anchor does not cover the record");
        assertThat(changed(proof, "\\\"last\\\":2", "\\\"last\\\":3").flaw(cluster.keys()))
                .isPresent();
    }

    @Test
    void aProofNeedsTheSignaturesOfMostNodes() throws Exception {
        Proof.OfRecord proof = proofs().ofRecord("n1", 1);
        Checkpoint.Signed lonely = new Checkpoint.Signed(
                proof.checkpoint().checkpoint(), proof.checkpoint().signatures().subList(0, 1));
        Proof forged = new Proof.OfRecord(
                proof.line(), proof.inAnchor(), proof.anchor(), proof.index(), proof.inTree(), lonely);
        assertThat(forged.flaw(cluster.keys()).orElseThrow()).endsWith("is signed by only 1 of 3 keys");
    }

    @Test
    void provesThatTheTreeOnlyGrew() throws Exception {
        Proof.OfGrowth proof = proofs().ofGrowth(old, checkpoint());
        assertThat(proof.to().checkpoint().size())
                .isGreaterThan(old.checkpoint().size());
        assertThat(sent(proof).flaw(cluster.keys())).isEmpty();
        assertThat(new Proof.OfGrowth(proof.to(), proof.from(), proof.path()).flaw(cluster.keys()))
                .contains("the second tree does not extend the first");
    }

    @Test
    void saysWhatIsMissing() throws Exception {
        assertThatThrownBy(() -> proofs().ofRecord("n1", 99))
                .hasMessage("record 99 of n1 is not covered by a checkpoint in these files");
        assertThatThrownBy(() -> proofs().ofRecord("n3", 1)).hasMessage("record 1 of n3 is not in these files");
        assertThatThrownBy(() -> Proof.parse("{}".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> changed(proofs().ofRecord("n1", 1), "\"record_path\":[\"", "\"record_path\":[\"00"))
                .isInstanceOf(CorruptRecordException.class);
    }

    /** Leaves the tree files as retention does when it deletes the files with the first anchors. */
    private void deleteOldestAnchors(long count) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Path file = SegmentFiles.tree(cluster.directory(node)).getFirst();
            Deque<String> lines = new ArrayDeque<>(Files.readAllLines(file));
            CompactRange range = CompactRange.EMPTY;
            while (range.size() < count) {
                range = TreeLine.parse(lines.removeFirst().getBytes(StandardCharsets.UTF_8))
                        .after(range);
            }
            Files.write(file, new TreeLine.Begin(range).text());
            Files.write(file, lines, StandardOpenOption.APPEND);
        }
    }

    @Test
    @Tag("full")
    void verifiesAndProvesWithoutTheOldestAnchors() throws Exception {
        for (long deleted = 1; deleted <= old.checkpoint().size(); deleted++) {
            deleteOldestAnchors(deleted);

            assertThat(cluster.findings()).isEmpty();
            assertThat(sent(proofs().ofRecord("n2", 14)).flaw(cluster.keys())).isEmpty();
            assertThat(sent(proofs().ofGrowth(old, checkpoint())).flaw(cluster.keys()))
                    .isEmpty();
        }
        assertThatThrownBy(() -> proofs().ofRecord("n1", 1)).hasMessageContaining("not covered by a checkpoint");
    }

    @Test
    void aLogNeedsAtLeastOneOfItsAnchors() throws Exception {
        deleteOldestAnchors(cluster.tree().size() - 1);

        assertThat(cluster.findings()).singleElement().asString().endsWith("anchors missing");
    }
}
