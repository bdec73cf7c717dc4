package io.craton.hsm.formats.query;

import static io.craton.hsm.core.audit.AuditAction.detail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages through the logs of three nodes, which have one record per second between them. */
@SuppressWarnings("NullAway.Init")
class MergedSearchTest {
    private static final int LAST = 300;
    private static final Search ALL = named(Search.Names.ANY);

    private WrittenLogs logs;
    private Path oldestOfN1;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        logs = new WrittenLogs(directory);
        for (int second = 1; second <= LAST; second++) {
            AuditAction act = AuditAction.of(
                    "Sign",
                    detail("token", "payments"),
                    detail("key", "14"),
                    detail("key_label", "key-" + second % 10));
            Actor actor = second % 50 == 0
                    ? new Actor.Person("local:olga", "192.0.2.1")
                    : WrittenLogs.application("web", "192.0.2.2");
            logs.write(nodeAt(second), second, actor, act, second % 100 == 0 ? "PIN_INCORRECT" : AuditEntry.SUCCESS);
            if (second == 100) {
                oldestOfN1 = logs.roll("n1");
            }
        }
    }

    /** The nodes are unequally busy. */
    private static String nodeAt(long second) {
        return second % 7 == 0 ? "n3" : second % 3 == 0 ? "n2" : "n1";
    }

    private static Search named(Search.Names names) {
        return new Search(null, null, null, null, null, null, null, names);
    }

    private MergedSearch.Page first(Search search, int limit) {
        return MergedSearch.page(logs, search, MergedSearch.Position.start(logs.nodes()), limit);
    }

    private List<Long> seconds(Search search, int limit, Runnable betweenPages) {
        List<AuditRecord> all = new ArrayList<>();
        Optional<MergedSearch.Position> next = Optional.of(MergedSearch.Position.start(logs.nodes()));
        while (next.isPresent()) {
            MergedSearch.Page page = MergedSearch.page(
                    logs, search, MergedSearch.Position.parse(next.get().text()), limit);
            assertThat(page.records()).hasSizeLessThanOrEqualTo(limit);
            all.addAll(page.records());
            next = page.next();
            betweenPages.run();
        }
        return all.stream()
                .map(record ->
                        Duration.between(WrittenLogs.START, record.time()).toSeconds())
                .toList();
    }

    private List<Long> seconds(Search search) {
        return seconds(search, 7, () -> {});
    }

    private static LongStream newestFirst() {
        return LongStream.iterate(LAST, second -> second > 0, second -> second - 1);
    }

    @Test
    void returnsEveryRecordOnceAndTheNewestFirstWhileTheLogsGrow() {
        Runnable grow = () -> logs.nodes()
                .forEach(node ->
                        logs.write(node, LAST + 1, Actor.Itself.NODE, AuditAction.of("Later"), AuditEntry.SUCCESS));
        assertThat(seconds(ALL, 7, grow)).isEqualTo(newestFirst().boxed().toList());
    }

    @Test
    void filtersByNames() {
        assertThat(seconds(named(new Search.Names(null, "olga", null, null))))
                .containsExactly(300L, 250L, 200L, 150L, 100L, 50L);
        assertThat(seconds(named(new Search.Names("web", null, "payments", "key-0"))))
                .hasSize(24);
        assertThat(seconds(named(new Search.Names("we", null, null, null)))).isEmpty();
        assertThat(seconds(named(new Search.Names(null, null, "other", null)))).isEmpty();
        assertThat(seconds(new Search(null, null, null, null, "refused", null, null, Search.Names.ANY)))
                .containsExactly(300L, 200L, 100L);
    }

    @Test
    void namesANodeThatDidNotAnswerAndLeavesItOutOfLaterPages() {
        logs.down.add("n2");
        MergedSearch.Page page = first(ALL, 7);
        assertThat(page.nodes()).extracting(LogCoverage::answered).containsExactly(true, false, true);
        assertThat(page.nodes().get(1).gaps()).containsExactly("Node n2 did not answer. Its records are missing.");
        assertThat(seconds(ALL, 7, logs.down::clear))
                .isEqualTo(newestFirst()
                        .filter(second -> !nodeAt(second).equals("n2"))
                        .boxed()
                        .toList());
        assertThat(MergedSearch.page(logs, ALL, page.next().orElseThrow(), 7).nodes())
                .isEqualTo(page.nodes());
    }

    @Test
    void saysWhenRecordsOfThePeriodWereDeleted() throws IOException {
        Files.delete(oldestOfN1);
        assertThat(first(ALL, 1).nodes().getFirst().gaps())
                .singleElement()
                .asString()
                .startsWith("Node n1 no longer has its records from before 2026-11-01T00:01:41Z.");
        Search recent =
                new Search(WrittenLogs.START.plusSeconds(200), null, null, null, null, null, null, Search.Names.ANY);
        assertThat(first(recent, 1).nodes()).allMatch(node -> node.gaps().isEmpty());
    }

    @Test
    void splitsLargeRecordsIntoAnswersThatFitIntoAMessage() {
        for (int i = 1; i <= 600; i++) {
            logs.write(
                    "n1",
                    LAST + i,
                    Actor.Itself.NODE,
                    AuditAction.of("Long", detail("text", "\"".repeat(1_000))),
                    "Success");
        }
        assertThat(seconds(ALL, 1_000, () -> {})).hasSize(LAST + 600).doesNotHaveDuplicates();
    }

    @Test
    void rejectsAForgedPosition() {
        for (String text : List.of("", "n1", "n1:-1", "../n1:5", "n1:9999999999999999999", "n1:1,".repeat(40))) {
            assertThatIllegalArgumentException().isThrownBy(() -> MergedSearch.Position.parse(text));
        }
    }
}
