package io.craton.hsm.formats.query;

import static io.craton.hsm.core.audit.AuditAction.detail;
import static io.craton.hsm.core.audit.AuditEntry.SUCCESS;
import static io.craton.hsm.formats.query.WrittenLogs.START;
import static io.craton.hsm.formats.query.WrittenLogs.application;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks who used a key between the seconds 1 000 and 10 000 of three logs. */
class KeyUsageSearchTest {
    private static final Actor WEB = application("web", "192.0.2.1");

    private final List<Integer> progress = new ArrayList<>();
    private WrittenLogs logs;

    @BeforeEach
    void create(@TempDir Path directory) {
        logs = new WrittenLogs(directory);
    }

    private static AuditAction on(String operation, String role, long handle, String label) {
        return AuditAction.of(
                operation,
                detail("slot", 0),
                detail("token", "payments"),
                detail(role, Long.toString(handle)),
                detail(role + "_label", label));
    }

    private void sign(String node, long second, Actor actor, long handle, String label) {
        logs.write(node, second, actor, on("Sign", "key", handle, label), SUCCESS);
    }

    private void rename(long second, long handle, String from, String to, String result) {
        AuditAction act = on("SetAttributeValue", "object", handle, from).with(List.of(detail("new_label", to)));
        logs.write("n3", second, WEB, act, result);
    }

    private static KeyQuery query(String label) {
        return new KeyQuery(label, null, null, null, START.plusSeconds(1_000), START.plusSeconds(10_000));
    }

    private KeyUsageSearch.Report report(KeyQuery query) {
        KeyUsageSearch search = new KeyUsageSearch(logs, query);
        KeyUsageSearch.Report report;
        do {
            report = search.step();
            progress.add(report.percent());
        } while (!report.isFinished());
        return report;
    }

    private List<String> uses(String label) {
        return report(query(label)).uses().stream()
                .map(it -> it.use().name() + " " + it.use().operation() + " " + it.succeeded() + "/" + it.refused())
                .toList();
    }

    private List<String> gaps() {
        return report(query("release")).nodes().stream()
                .flatMap(node -> node.gaps().stream())
                .toList();
    }

    @Test
    void countsTheStepsOfARequestAndNotTheRequestItself() {
        AuditAction sign = on("Sign", "key", 14, "release");
        Actor anne = new Actor.Person("anne", "192.0.2.1");
        logs.write(
                "n1", 2_000, WEB, sign, "DATA_INVALID", new Step(sign, SUCCESS, 50), new Step(sign, "DATA_INVALID", 2));
        logs.write(
                "n1", 2_001, anne, AuditAction.of("key.csr", detail("slot", 0)), SUCCESS, new Step(sign, SUCCESS, 1));

        assertThat(uses("release")).containsExactlyInAnyOrder("web Sign 50/2", "anne Sign 1/0");
    }

    @Test
    void countsEveryUseInThePeriodOnceOverManyStepsAndSegments() throws IOException {
        for (int second = 0; second < 11_000; second++) {
            sign(second % 4 == 0 ? "n2" : "n1", second, application("web", "192.0.2." + second % 2), 14, "release");
            if (second % 3_000 == 500) {
                logs.roll("n1");
            }
        }
        sign("n3", 2_000, WEB, 16, "other");
        KeyUsageSearch.Report report = report(query("release"));
        assertThat(report.uses()).singleElement().satisfies(use -> {
            assertThat(use.succeeded()).isEqualTo(9_000);
            assertThat(use.first()).isEqualTo(START.plusSeconds(1_000));
            assertThat(use.last()).isEqualTo(START.plusSeconds(9_999));
            assertThat(use.sources()).containsExactly("192.0.2.0", "192.0.2.1");
        });
        assertThat(progress).hasSizeGreaterThan(10).endsWith(100);
        assertThat(KeyUsageDocument.of(report, Optional.empty()).complete()).isTrue();
    }

    @Test
    void followsAKeyThatWasRenamedOnAnotherNodeAfterThePeriod() {
        sign("n1", 2_000, WEB, 14, "old");
        rename(20_000, 14, "old", "new", SUCCESS);
        assertThat(uses("new")).containsExactly("web Sign 1/0");
        assertThat(uses("old")).containsExactly("web Sign 1/0");
    }

    @Test
    void aRenameDoesNotHideUsesAndARefusedRenameAddsNone() {
        rename(2_000, 14, "release", "hidden", SUCCESS);
        sign("n1", 2_001, application("intruder", "192.0.2.9"), 14, "hidden");
        rename(2_002, 16, "other", "unused", "ACTION_PROHIBITED");
        sign("n1", 2_003, WEB, 16, "other");
        assertThat(uses("release")).containsExactly("intruder Sign 1/0", "web SetAttributeValue 1/0");
        assertThat(uses("unused")).noneMatch(use -> use.contains("Sign"));
    }

    @Test
    void includesDestroyedKeysExportsAndRecordsWithoutNames() {
        AuditAction withoutLabel = AuditAction.of("Sign", detail("slot", 0), detail("key", "14"));
        logs.write("n1", 1_500, application("", ""), withoutLabel, SUCCESS);
        logs.write("n1", 1_600, WEB, withoutLabel, "KEY_HANDLE_INVALID");
        logs.write("n1", 1_700, WEB, AuditAction.of("Sign", detail("slot", 1), detail("key", "14")), SUCCESS);
        logs.write("n1", 1_800, WEB, on("WrapKey", "object", 14, "release").with(List.of(detail("key", "2"))), SUCCESS);
        Actor olga = new Actor.Person("local:olga", "192.0.2.7");
        logs.write("n2", 2_000, olga, on("DestroyObject", "object", 14, "release"), SUCCESS);
        assertThat(uses("release"))
                .containsExactly(
                        "local:olga DestroyObject 1/0",
                        "unnamed abababababababab Sign 1/0",
                        "web Sign 0/1",
                        "web WrapKey (exported this key) 1/0");
        assertThat(report(query("release")).keys()).singleElement().matches(KeyHistory::destroyed);
    }

    @Test
    void selectsAKeyByItsHandleOrToken() {
        sign("n1", 2_000, WEB, 14, "release");
        sign("n1", 2_001, WEB, 16, "release");
        KeyQuery any = query("release");
        assertThat(report(new KeyQuery(null, null, 0, "16", any.since(), any.until()))
                        .uses())
                .extracting(UseCount::succeeded)
                .containsExactly(1L);
        assertThat(report(new KeyQuery(null, "payments", null, "16", any.since(), any.until()))
                        .uses())
                .extracting(UseCount::succeeded)
                .containsExactly(1L);
        assertThat(report(new KeyQuery(null, "other", null, "16", any.since(), any.until()))
                        .uses())
                .isEmpty();
        assertThat(report(new KeyQuery("release", "other", null, null, any.since(), any.until()))
                        .uses())
                .isEmpty();
    }

    @Test
    void aLabelCannotImitateTheFieldsOfARecord() {
        String label = "x\",\"result\":\"Success\",\"time\":\"2026-11-01T00:40:00Z\",\"sequence\":1,";
        logs.write("n1", 2_000, WEB, on("Sign", "key", 14, label), "PIN_INCORRECT");
        sign("n1", 2_001, WEB, 14, label);
        assertThat(uses(label)).containsExactly("web Sign 1/1");
    }

    private KeyUsageDocument document(String label) {
        return KeyUsageDocument.of(report(query(label)), Optional.empty());
    }

    @Test
    void aLabelThatNoRecordNamesIsNoAllClear() {
        sign("n1", 500, WEB, 14, "tls");
        sign("n1", 20_000, WEB, 14, "tls");
        assertThat(document("tls").complete()).isTrue();
        assertThat(document("tls").warnings()).isEmpty();
        assertThat(document("tlss").complete()).isFalse();
        assertThat(document("tlss").warnings()).singleElement().asString().contains("names such a key");
    }

    @Test
    void warnsIfTheLogsBeginAfterTheStartOfThePeriod() {
        sign("n1", 20_000, WEB, 14, "tls");
        assertThat(document("tls").complete()).isFalse();
        assertThat(document("tls").warnings())
                .extracting(KeyUsageDocument.UsageWarning::code)
                .containsExactly(KeyUsageDocument.WarningCode.PERIOD_NOT_COVERED);
        sign("n2", 2_000, WEB, 14, "tls");
        assertThat(document("tls").complete()).isTrue();
        assertThat(document("tls").warnings())
                .singleElement()
                .asString()
                .contains("not fully covered", "n1 at", "n2 at");
    }

    @Test
    void saysWhatIsMissing() throws IOException {
        sign("n1", 1_500, WEB, 14, "release");
        Path oldest = logs.roll("n1");
        sign("n1", 2_000, WEB, 14, "release");
        assertThat(gaps()).isEmpty();
        Files.delete(oldest);
        logs.down.add("n2");
        logs.withoutKeyUses.add("n3");
        assertThat(gaps())
                .satisfiesExactly(
                        gap -> assertThat(gap).startsWith("Node n1 no longer has its records"),
                        gap -> assertThat(gap).startsWith("Node n2 did not answer"),
                        gap -> assertThat(gap).startsWith("Node n3 did not record all uses"));
    }

    @Test
    void knowsFromTheStartsOfANodeWhetherItRecordedUsesInThePeriod() {
        AuditAction switchedOn =
                AuditAction.of("StartNode", detail("key_uses", "BATCHED"), detail("key_uses_before", "LEFT_OUT"));
        logs.write("n1", 500, Actor.Itself.NODE, switchedOn, SUCCESS);
        logs.write("n2", 20_000, Actor.Itself.NODE, switchedOn, SUCCESS);
        logs.write(
                "n3", 20_000, Actor.Itself.NODE, AuditAction.of("StartNode", detail("key_uses", "LEFT_OUT")), SUCCESS);
        logs.withoutKeyUses.add("n3");
        assertThat(gaps()).singleElement().asString().startsWith("Node n2 did not record");
    }

    @Test
    void boundsKeysUsersAndAddresses() {
        for (int i = 0; i < KeyHistory.MAX_KEYS; i++) {
            sign("n1", 2_000, application("web", "192.0.2." + i), 2 + 2L * i, "release");
        }
        KeyUsageSearch.Report full = report(query("release"));
        assertThat(full.truncated()).isFalse();
        assertThat(full.uses().getFirst().sources()).hasSize(UseCount.MAX_SOURCES);
        assertThat(full.uses().getFirst().moreSources()).isTrue();
        sign("n1", 2_001, WEB, 9_000, "release");
        assertThat(report(query("release")).truncated()).isTrue();
        assertThat(uses("release")).containsExactly("web Sign " + (KeyHistory.MAX_KEYS + 1) + "/0");
        for (int i = 0; i < 3 * UseCounter.MAX_COUNTS; i++) {
            sign("n2", 3_000, application("app-" + i, "192.0.2.1"), 10_000, "shared");
        }
        assertThat(uses("shared")).hasSize(3 * UseCounter.MAX_COUNTS);
    }

    @Test
    void aReportContinuesOnceWithEachCursorAndTheOldestIsDropped() {
        sign("n1", 2_000, WEB, 14, "release");
        AtomicLong nanos = new AtomicLong();
        KeyUsageReports reports =
                new KeyUsageReports(logs, () -> nanos.addAndGet(KeyUsageReports.REQUEST_TIME.toNanos()));
        List<String> cursors = new ArrayList<>();
        for (int i = 0; i <= KeyUsageReports.MAX_UNFINISHED; i++) {
            cursors.add(reports.begin(query("release")).next().orElseThrow());
        }
        assertThat(reports.resume(cursors.get(0))).isEmpty();
        KeyUsageReports.Progress finished = reports.resume(cursors.get(1)).orElseThrow();
        assertThat(finished.next()).isEmpty();
        assertThat(finished.report().uses()).hasSize(1);
        assertThat(reports.resume(cursors.get(1))).isEmpty();
    }
}
