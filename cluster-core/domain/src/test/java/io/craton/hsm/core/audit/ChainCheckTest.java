package io.craton.hsm.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Detection of changes to a log. */
class ChainCheckTest {
    private final List<byte[]> log = log("n1");

    private static List<byte[]> log(String node) {
        List<byte[]> lines = new ArrayList<>();
        ChainHead head = ChainHead.before(node);
        for (int i = 0; i < 9; i++) {
            ChainHead.Added added = head.add(new AuditEntry(
                    Instant.EPOCH, Actor.Itself.NODE, AuditAction.of("Act" + i), AuditEntry.SUCCESS, ""));
            lines.add(added.line());
            head = added.head();
        }
        return lines;
    }

    private static List<String> check(List<byte[]> lines, Anchor... anchors) {
        List<String> found = new ArrayList<>();
        Consumer<Finding> findings = finding -> found.add(finding.toString());
        Iterator<Anchor> left = List.of(anchors).iterator();
        AnchorCheck current =
                new AnchorCheck("n1", () -> left.hasNext() ? Optional.of(left.next()) : Optional.empty(), findings);
        ChainCheck check = new ChainCheck("n1", current, findings);
        lines.forEach(check::accept);
        check.end();
        return found;
    }

    private static Anchor anchor(List<byte[]> log, int first, int last) {
        CompactRange records = CompactRange.EMPTY;
        for (byte[] line : log.subList(first - 1, last)) {
            records = records.plus(MerkleHash.ofLeaf(line));
        }
        Octets head = MerkleHash.ofLeaf(log.get(last - 1));
        return new Anchor(
                "n1", first, last, ChainLink.of(log.get(first - 1)).previous(), head, records.root(), Instant.EPOCH);
    }

    private static byte[] changed(byte[] line) {
        return new String(line, StandardCharsets.UTF_8).replace("Act", "Fact").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void findsNothingWrongWithAWholeLog() {
        assertThat(check(log)).isEmpty();
        assertThat(check(log.subList(4, 9))).isEmpty();
    }

    @Test
    void namesRecordsThatWereDeleted() {
        log.subList(3, 5).clear();
        log.remove(5);
        assertThat(check(log)).containsExactly("n1, records 4 to 5: missing", "n1, record 8: missing");
    }

    @Test
    void namesARecordThatWasChanged() {
        log.set(4, changed(log.get(4)));
        assertThat(check(log)).containsExactly("n1, record 5: this record or the next one was changed");
    }

    @Test
    void namesRecordsThatChangedPlaces() {
        Collections.swap(log, 3, 4);
        assertThat(check(log)).containsExactly("n1, record 4: out of order, after record 5");
    }

    @Test
    void namesARecordThatWasRepeated() {
        log.add(6, log.get(2));
        assertThat(check(log)).containsExactly("n1, record 3: duplicated after record 6");
    }

    @Test
    void namesInvalidRecordOfThisLog() {
        log.set(4, log("n2").get(4));
        log.set(7, new byte[] {'x'});
        assertThat(check(log))
                .containsExactly(
                        "n1, record 5: record 5 of n2 is in its place",
                        "n1, record 8: the line at this position is not a record",
                        "n1, record 5: missing",
                        "n1, record 8: missing");
    }

    @Test
    void findsNothingWrongWithWhatANodeVouchedFor() {
        assertThat(check(log, anchor(log, 1, 3), anchor(log, 4, 8))).isEmpty();
        assertThat(check(log.subList(4, 9), anchor(log, 1, 3), anchor(log, 4, 8)))
                .isEmpty();
    }

    @Test
    void namesTheNewestRecordsWhereTheyWereCutOff() {
        assertThat(check(log.subList(0, 5), anchor(log, 1, 3), anchor(log, 4, 8)))
                .containsExactly(
                        "n1, records 6 to 8: missing at the end; the node anchored them at 1970-01-01T00:00:00Z");
    }

    @Test
    void namesRecordsThatWereWrittenAgainWithAWholeChain() {
        List<byte[]> forged = new ArrayList<>(log.subList(0, 4));
        ChainHead head = new ChainHead("n1", 4, MerkleHash.ofLeaf(log.get(3)));
        for (int i = 0; i < 5; i++) {
            ChainHead.Added added = head.add(
                    new AuditEntry(Instant.EPOCH, Actor.Itself.NODE, AuditAction.of("Other"), AuditEntry.SUCCESS, ""));
            forged.add(added.line());
            head = added.head();
        }
        assertThat(check(forged)).isEmpty();
        assertThat(check(forged, anchor(log, 1, 3), anchor(log, 4, 8)))
                .containsExactly("n1, records 4 to 8: different from what the node anchored at 1970-01-01T00:00:00Z");
    }

    @Test
    void namesAnAnchorThatDoesNotContinueTheOneBefore() {
        assertThat(check(log, anchor(log, 1, 5), anchor(log, 3, 7)))
                .containsExactly(
                        "n1, records 3 to 7: anchored at 1970-01-01T00:00:00Z, but the previous anchor ends at record 5");
    }
}
