package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the content of the audit page and who may see it. */
class AuditPagesTest {
    private static final String LABEL = "<b>\u202e";

    @TempDir
    private Path directory;

    private AuditLog log;
    private PageWriter writer;
    private Routes routes;

    @BeforeEach
    void writeRecords() throws Exception {
        log = AuditLog.open(directory.resolve("audit"), "n1", Clock.systemUTC());
        for (int i = 1; i <= 60; i++) {
            assertThat(log.write(new AuditEntry(
                            Instant.parse("2026-12-18T12:00:00Z").plusSeconds(i),
                            new Actor.Person("local:<olga>", "192.0.2.1"),
                            AuditAction.of(
                                    "Act" + i,
                                    AuditAction.detail("slot", 0),
                                    AuditAction.detail("object", Integer.toString(i)),
                                    AuditAction.detail("object_label", i % 10 == 0 ? LABEL : "web")),
                            i % 2 == 0 ? AuditEntry.SUCCESS : "PIN_INCORRECT",
                            "")))
                    .isTrue();
        }
        FakeNode node = new FakeNode();
        node.audit = MemoryTrail.service(directory.resolve("audit"));
        RouteCaller api = new RouteCaller(
                Api.routes(new NodeFiles(directory).load(), node, () -> new Route.Text("text/plain", ""), "test"),
                new MemoryTrail().operators());
        writer = new PageWriter(node, "test", Assets.load());
        routes = Areas.routes(api, writer, new DashboardPages(api, writer));
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static SignedInRequest request(Role role) {
        Operator operator =
                new Operator(new OperatorId("certificate", "anne"), Set.of(role), SecondFactorUse.NOT_REQUIRED);
        RouteCaller.Caller caller = new RouteCaller.Caller(operator, "192.0.2.1");
        return new SignedInRequest(new ConsoleSession(caller, "form"), caller);
    }

    private String page(boolean part, Map<String, String> query) {
        return render("/audit", request(Role.AUDITOR), new PageParameters(Map.of(), query, part))
                .html();
    }

    @Test
    void showsTheNewestRecordsAndALinkToOlderOnes() {
        String page = page(false, Map.of());
        assertThat(page)
                .contains(
                        "2026-12-18 12:01:00",
                        "Act60",
                        "Act41<",
                        "\"&lt;olga&gt;\" (local)",
                        "&lt;b&gt;\\u202e",
                        "Older",
                        "integrity unknown",
                        "Node n2 did not answer")
                .doesNotContain("Act40<", "<olga>", "<b>", "\u202e");
        assertThat(page.indexOf("Act60")).isLessThan(page.indexOf("Act59"));
    }

    @Test
    void findsByTimeAndObjectAndResult() {
        assertThat(page(true, Map.of("since", "2026-12-18T12:00", "until", "2026-12-18T12:00:03", "result", "success")))
                .contains("Act2<")
                .doesNotContain("Act1<", "Act3<", "<html");
        assertThat(page(true, Map.of("object", "7"))).contains("Act7<").doesNotContain("Act6<");
        assertThat(page(true, Map.of("operator", "nobody"))).contains("No matching records");
        assertThat(page(true, Map.of("key", LABEL))).contains("Act10<").doesNotContain("Act59<");
    }

    @Test
    void pollsOnlyWhileWatched() {
        assertThat(page(false, Map.of())).doesNotContain("every 5s");
        assertThat(page(false, Map.of("follow", "yes", "operation", "act60")))
                .contains("hx-trigger=\"every 5s\"", "/audit?follow=yes&amp;operation=act60");
    }

    @Test
    void requiresPermissionToReadTheLog() {
        Page refused = render("/audit", request(Role.OPERATOR), new PageParameters(Map.of(), Map.of(), false));
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.html()).doesNotContain("Act60", "href=\"/audit\"");
        assertThat(page(false, Map.of())).contains("href=\"/audit\"");
    }

    @Test
    void namesNodesWhoseLogWasChanged() throws Exception {
        var tree = ApiJson.MAPPER.readValue("""
            {"size": 1234, "checkpoint": "craton-hsm/demo\\n1230\\nAAAA\\n\\n", "logs": [
              {"node": "n1", "anchored": 42, "time": "2026-12-18T12:00:00Z", "key": "", "cosigned": true},
              {"node": "n2", "anchored": 7, "time": "2026-12-18T12:00:00Z", "key": "", "cosigned": false,
               "broken": "vouched for others"}]}
            """, AuditApi.TreeStatus.class);
        Frame frame = writer.frame(request(Role.AUDITOR), Frame.Section.AUDIT, "Audit", CommandLines.AUDIT);
        String page =
                writer.page("audit-integrity.jte", frame, Map.of("tree", tree)).html();
        assertThat(page).contains("1\u2009230", "modified</span> The node vouched for others.", "intact</span>");
    }

    @Test
    void exportsTheMatchingRecordsAndSaysThatANodeIsMissing() {
        Page file = render(
                "/audit/export",
                request(Role.AUDITOR),
                new PageParameters(Map.of(), Map.of("result", "refused"), false));
        assertThat(file.fileName()).isEqualTo("audit-incomplete.csv");
        assertThat(file.html().lines()).hasSize(31).first().asString().startsWith("time,node,");
    }

    @Test
    void showsWhoUsedAKeyAndTheCommandForIt() {
        Map<String, String> query = Map.of("label", LABEL, "period", "9999d");
        Page page = render("/audit/usage", request(Role.AUDITOR), new PageParameters(Map.of(), query, false));
        assertThat(page.html())
                .contains("key usage --since ", "Node n2 did not answer", "The period is not")
                .doesNotContain("<b>");
        assertThat(render("/audit/usage", request(Role.OPERATOR), new PageParameters(Map.of(), query, false))
                        .status())
                .isEqualTo(403);
        assertThat(render("/audit/usage", request(Role.AUDITOR), new PageParameters(Map.of(), Map.of(), false))
                        .html())
                .contains("Enter the label of a key");
    }

    @Test
    void showsOnlyChangesIfAsked() {
        AuditAction.Detail slot = AuditAction.detail("slot", 0);
        write(AuditAction.of(
                "GenerateKeyPair",
                slot,
                AuditAction.detail("public_key", "2"),
                AuditAction.detail("private_key", "33554435")));
        write(AuditAction.of(
                "DeriveKey", slot, AuditAction.detail("key", "4"), AuditAction.detail("object", "33554435")));
        write(AuditAction.of("Sign", slot, AuditAction.detail("key", "4")));
        Stream.of("application.grant", "backup.verify", "DeleteAuditRecords")
                .map(AuditAction::of)
                .forEach(this::write);

        assertThat(page(false, Map.of("changes", "true")))
                .contains("GenerateKeyPair<", "application.grant<", "DeleteAuditRecords<", "audit search --changes<")
                .doesNotContain("DeriveKey<", "Sign<", "backup.verify<", "Act60<");
    }

    @Test
    void leavesOutDetailsThatRepeatTheColumns() {
        write(AuditAction.of(
                "Sign",
                AuditAction.detail("mechanism", "ECDSA"),
                AuditAction.detail("slot", 0),
                AuditAction.detail("token", "demo"),
                AuditAction.detail("key", "4"),
                AuditAction.detail("key_label", "web"),
                AuditAction.detail("key_id", "0a")));

        assertThat(page(true, Map.of("operation", "Sign"))).contains(">mechanism: ECDSA<");
    }

    @Test
    void keepsAChosenPageSize() {
        assertThat(page(true, Map.of("size", "50")))
                .contains("Act11<")
                .containsPattern("rel=\"next\"[^>]*size=50")
                .doesNotContain("Act10<");
    }

    @Test
    @Tag("full")
    void theHistogramSaysWhatItCovers() {
        PageParameters all = new PageParameters(Map.of(), Map.of(), true);

        assertThat(render("/audit/histogram", request(Role.AUDITOR), all).html())
                .contains("Records per 1s", "12:00:01: 1<", "60 found; the logs are incomplete")
                .doesNotContain(">now<");
        assertThat(render("/audit/histogram", request(Role.OPERATOR), all).status())
                .isEqualTo(403);

        IntStream.range(0, AuditPages.MAX_COUNTED).forEach(_ -> write(AuditAction.of("Sign")));
        assertThat(render("/audit/histogram", request(Role.AUDITOR), all).html())
                .contains("older ones are not counted")
                .doesNotContain("12:00:01");
    }

    private void write(AuditAction act) {
        Actor.Person person = new Actor.Person("certificate:sam", "192.0.2.1");
        assertThat(log.write(
                        new AuditEntry(Instant.parse("2026-12-18T13:00:00Z"), person, act, AuditEntry.SUCCESS, "")))
                .isTrue();
    }

    private Page render(String path, SignedInRequest request, PageParameters parameters) {
        return Objects.requireNonNull(routes.pages().get(path)).render(request, parameters);
    }
}
