package io.craton.hsm.formats.log;

import static io.craton.hsm.core.audit.AuditAction.detail;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.AuditCluster;
import io.craton.hsm.audit.NodeKeyFile;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.query.CopiedLogs;
import io.craton.hsm.formats.query.KeyQuery;
import io.craton.hsm.formats.query.UseCount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks a key usage report against the signed tree. */
class VerifiedUsageTest {
    private AuditCluster cluster;
    private Instant start;

    @BeforeEach
    void signOnEveryNode(@TempDir Path home) throws Exception {
        cluster = new AuditCluster(home);
        start = cluster.now();
        List.of("n1", "n2", "n3").forEach(this::sign);
        cluster.run(8);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private void sign(String node) {
        AuditAction act =
                AuditAction.of("Sign", detail("slot", 0), detail("key", "14"), detail("key_label", "release"));
        AuditEntry entry =
                new AuditEntry(cluster.now(), new Actor.Person("local:olga", ""), act, AuditEntry.SUCCESS, "");
        assertThat(cluster.node(node).log().write(entry)).isTrue();
    }

    private CopiedLogs.Checked check() throws IOException {
        CopiedLogs logs = new CopiedLogs();
        logs.add("n1", cluster.directory("n1"), true);
        logs.add("n2", cluster.directory("n2"), true);
        logs.addMissing("n3");
        KeyQuery query =
                new KeyQuery("release", null, null, null, start, cluster.now().plusSeconds(1));
        return logs.check(query, cluster.keys(), cluster.now(), _ -> {});
    }

    @Test
    void verifiesTheLogsThatWereCopiedAndNamesTheOthers() throws IOException {
        CopiedLogs.Checked checked = check();
        assertThat(checked.findings()).isEmpty();
        assertThat(checked.unsigned()).isEmpty();
        assertThat(checked.signers()).isGreaterThan(1);
        assertThat(checked.report().uses()).extracting(UseCount::succeeded).containsExactly(2L);
        assertThat(checked.report().nodes().getLast().answered()).isFalse();
    }

    @Test
    void aLogDoesNotPassWithoutItsSignedTree(@TempDir Path copy) throws IOException {
        for (Path file : SegmentFiles.log(cluster.directory("n1"))) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }

        BackgroundVerification.Status whole = verified(cluster.directory("n1"));
        assertThat(whole.state()).isEqualTo(BackgroundVerification.State.PASSED);
        assertThat(whole.words()).endsWith("The log of n1 begins at record 1.");
        assertThat(verified(copy).state()).isEqualTo(BackgroundVerification.State.INCOMPLETE);
    }

    private BackgroundVerification.Status verified(Path directory) {
        BackgroundVerification verification = new BackgroundVerification(directory);
        verification.start(cluster.keys());
        return Awaitility.await().until(verification::status, it -> it.state() != BackgroundVerification.State.RUNNING);
    }

    @Test
    void verifiesADirectoryWithOneDirectoryForEachNode(@TempDir Path export) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Path copy = Files.createDirectory(export.resolve(node));
            for (Path file : AuditFiles.in(List.of(cluster.directory(node)))) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Verification.Result result = new Verification(cluster.keys(), _ -> {}).check(List.of(export));
        assertThat(result.isWhole()).isTrue();
        assertThat(result.head()).isPresent();
        assertThat(result.logs()).extracting(Verification.Log::node).containsExactly("n1", "n2", "n3");
    }

    @Test
    void detectsAUseThatWasMovedToAnotherKey() throws IOException {
        Path segment = SegmentFiles.log(cluster.directory("n2")).getFirst();
        Files.writeString(segment, Files.readString(segment).replace("release", "harmless"));
        assertThat(check().findings()).isNotEmpty().allMatch(finding -> finding.contains("n2"));
    }

    private List<String> objections() throws IOException {
        CopiedLogs.Checked checked = check();
        return Stream.concat(checked.findings().stream(), checked.unsigned().stream())
                .toList();
    }

    private Path segment(String node) throws IOException {
        return SegmentFiles.log(cluster.directory(node)).getFirst();
    }

    private Path segment(String node, long first) {
        return cluster.directory(node).resolve("%018d.jsonl".formatted(first));
    }

    @Test
    void detectsRecordsUnderAFileNameThatIsNotCounted() throws IOException {
        Files.move(segment("n2"), cluster.directory("n2").resolve("1.jsonl"));

        assertThat(objections()).isNotEmpty();
    }

    @Test
    void detectsAnEmptyFileThatHidesWhereALogBegins() throws IOException {
        Files.createFile(segment("n2", 0));

        assertThat(objections()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void detectsALogThatWasReplacedByOneOldRecord(int afterLastAnchor) throws Exception {
        sign("n2");
        sign("n2");
        cluster.run(8);
        String last = Files.readAllLines(segment("n2")).getLast();
        long sequence = cluster.node("n2").log().head().sequence();
        Files.delete(segment("n2"));
        Files.writeString(
                segment("n2", sequence + afterLastAnchor),
                last.replace("\"sequence\":" + sequence, "\"sequence\":" + (sequence + afterLastAnchor))
                                .replace("2026-", "2020-")
                        + "\n");

        assertThat(objections()).isNotEmpty();
    }

    @Test
    void aBackdatedRecordDoesNotHideTheRecordsBeforeIt() throws Exception {
        Instant past = start.minus(Duration.ofDays(1));
        assertThat(cluster.node("n2")
                        .log()
                        .write(new AuditEntry(past, Actor.Itself.NODE, AuditAction.of("Old"), AuditEntry.SUCCESS, "")))
                .isTrue();
        long backdated = cluster.node("n2").log().head().sequence();
        cluster.run(8);
        List<String> lines = Files.readAllLines(segment("n2"));
        Files.write(segment("n2"), lines.subList(0, (int) backdated - 1));
        Files.write(segment("n2", backdated), lines.subList((int) backdated - 1, lines.size()));

        assertThat(objections()).isEmpty();
        assertThat(check().report().uses()).extracting(UseCount::succeeded).containsExactly(2L);

        Files.delete(segment("n2"));
        assertThat(objections()).isNotEmpty();
    }

    @Test
    void acceptsACopyWithoutTheRecordsFromBeforeThePeriod() throws Exception {
        cluster.write("n2", "First");
        cluster.write("n2", "Second");
        long second = cluster.node("n2").log().head().sequence();
        cluster.run(8);
        cluster.pass(Duration.ofHours(1));
        start = cluster.now();
        List.of("n1", "n2", "n3").forEach(this::sign);
        cluster.run(8);
        List<String> lines = Files.readAllLines(segment("n2"));
        Files.delete(segment("n2"));
        Files.write(segment("n2", second), lines.subList((int) second - 1, lines.size()));

        assertThat(objections()).isEmpty();
    }

    @Test
    void detectsALongerTreeThatIsNotTheSignedOne() throws IOException {
        List<String> lines =
                Files.readAllLines(SegmentFiles.tree(cluster.directory("n1")).getFirst());
        List<String> anchors = lines.stream()
                .filter(line -> Anchor.isAnchor(line.getBytes(StandardCharsets.UTF_8)))
                .toList();
        List<String> other = new ArrayList<>(List.of(lines.getFirst()));
        other.addAll(anchors.reversed());
        other.add(anchors.getFirst());
        Files.write(cluster.directory("n1").resolve("a-tree"), other);

        assertThat(objections()).anyMatch(it -> it.contains("two copies differ"));
    }

    @Test
    void checksTheSignaturesOfACheckpointThatIsInAnotherFileThanItsAnchors() throws Exception {
        Path directory = Files.createDirectory(cluster.directory("split"));
        List<String> lines =
                Files.readAllLines(SegmentFiles.tree(cluster.directory("n1")).getFirst());
        Predicate<String> isAnchor = line -> Anchor.isAnchor(line.getBytes(StandardCharsets.UTF_8));
        Files.write(
                directory.resolve("anchors"),
                Stream.concat(Stream.of(lines.getFirst()), lines.stream().filter(isAnchor))
                        .toList());
        Files.write(
                directory.resolve("checkpoints"),
                lines.stream().filter(isAnchor.negate()).toList());
        List<NoteKey> moreKeys = new ArrayList<>(cluster.keys());
        for (String node : List.of("n4", "n5", "n6")) {
            moreKeys.add(NodeKeyFile.open(cluster.directory(node + ".key"), "craton-hsm/demo", node)
                    .key());
        }

        assertThat(new Verification(cluster.keys(), _ -> {})
                        .check(List.of(directory))
                        .findings())
                .isEmpty();
        assertThat(new Verification(moreKeys, _ -> {}).check(List.of(directory)).findings())
                .anyMatch(it -> it.toString().contains("signed by only"));
    }

    /** The first node of a cluster signs alone until the others have joined. */
    @Test
    void needsAMajorityOnlyForTheLatestCheckpoint() throws Exception {
        List<String> lines =
                Files.readAllLines(SegmentFiles.tree(cluster.directory("n1")).getFirst());
        List<String> checkpoints =
                lines.stream().filter(it -> it.startsWith("{\"checkpoint\"")).toList();
        assertThat(checkpoints).hasSizeGreaterThan(1);

        assertThat(findingsWithOneSigner(lines, checkpoints.getFirst())).isEmpty();
        assertThat(findingsWithOneSigner(lines, checkpoints.getLast()))
                .singleElement()
                .asString()
                .endsWith("signed by only 1 of 3 keys");
    }

    private List<?> findingsWithOneSigner(List<String> lines, String checkpoint) throws Exception {
        Checkpoint.Signed all =
                ((TreeLine.Head) TreeLine.parse(checkpoint.getBytes(StandardCharsets.UTF_8))).checkpoint();
        byte[] alone = new TreeLine.Head(
                        new Checkpoint.Signed(all.checkpoint(), all.signatures().subList(0, 1)))
                .text();
        Path file = Files.write(
                cluster.directory("changed-tree"),
                lines.stream()
                        .map(it -> it.equals(checkpoint) ? new String(alone, StandardCharsets.UTF_8).strip() : it)
                        .toList());
        return new Verification(cluster.keys(), _ -> {}).check(List.of(file)).findings();
    }

    @Test
    void doesNotTrustAUseUntilTheNodesHaveSignedIt() throws Exception {
        sign("n1");
        assertThat(check().unsigned()).singleElement().asString().contains("records of n1 after");
        cluster.run(8);
        assertThat(check().unsigned()).isEmpty();
    }

    @Test
    void detectsLogsAndATreeThatEndLongBeforeThePeriodDoes() throws IOException {
        cluster.pass(Duration.ofHours(1));
        assertThat(check().unsigned()).hasSize(2).allMatch(it -> it.contains("only until"));
    }

    @Test
    void nothingIsVerifiedWithoutKeys() throws IOException {
        Verification.Result result = new Verification(List.of(), _ -> {}).check(List.of(cluster.directory("n1")));

        assertThat(result.isWhole()).isTrue();
        assertThat(result.isVerified(List.of())).isFalse();
        assertThat(result.verdict(List.of())).startsWith("NOT VERIFIED").endsWith("keys of the nodes are missing.");
    }

    @Test
    void aMadeUpLogDoesNotPassNextToASignedOne(@TempDir Path forged) throws IOException {
        AuditEntry entry = new AuditEntry(start, new Actor.Person("local:olga", ""), AuditAction.of("Sign"), "", "");
        Files.writeString(
                forged.resolve("%018d.jsonl".formatted(1)),
                new String(ChainHead.before("n4").add(entry).line(), StandardCharsets.UTF_8) + "\n");

        Verification.Result result =
                new Verification(cluster.keys(), _ -> {}).check(List.of(cluster.directory("n1"), forged));

        assertThat(result.isVerified(cluster.keys())).isFalse();
        assertThat(result.verdict(cluster.keys())).startsWith("NOT VERIFIED").endsWith("covers no record of n4.");
    }

    @Test
    void aTreeThatEndsLongBeforeTheLogIsNotVerified() throws IOException {
        cluster.pass(Verification.MAX_ANCHOR_DELAY.plusSeconds(1));
        sign("n1");

        Verification.Result result = new Verification(cluster.keys(), _ -> {}).check(List.of(cluster.directory("n1")));

        assertThat(result.isVerified(cluster.keys())).isFalse();
        assertThat(result.verdict(cluster.keys())).startsWith("NOT VERIFIED").contains("cut short");
    }

    @Test
    void recordsAfterTheLastAnchorAreNotCalledVerified() throws IOException {
        long anchored = cluster.node("n1").log().head().sequence();
        sign("n1");

        Verification.Result result = new Verification(cluster.keys(), _ -> {}).check(List.of(cluster.directory("n1")));

        assertThat(result.isVerified(cluster.keys())).isTrue();
        assertThat(result.verdict(cluster.keys()))
                .startsWith("Verified: " + anchored + " records")
                .endsWith("No signature covers 1 newer record yet.");
    }
}
