package io.craton.hsm.ops.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApprovalPageTest {
    private static String page(Role... roles) throws Exception {
        Operator anne =
                new Operator(new OperatorId("certificate", "anne"), Set.of(roles), SecondFactorUse.NOT_REQUIRED);
        RouteCaller.Caller caller = new RouteCaller.Caller(anne, "192.0.2.1");
        List<ApprovalEntry> approvals = ApiJson.MAPPER
                .readerForListOf(ApprovalEntry.class)
                .readValue("[" + entry("a1", "certificate:anne", true) + "," + entry("b2", "ldap:bob", true) + ","
                        + entry("c3", "ldap:bob", false) + "]");
        PageWriter writer = new PageWriter(new FakeNode(), "test", Assets.load());
        Frame frame = writer.frame(
                new SignedInRequest(new ConsoleSession(caller, "form"), caller),
                Section.APPROVALS,
                "Approvals",
                CommandLines.APPROVALS);
        return writer.page(
                        "approvals.jte",
                        frame,
                        Map.of(
                                "closed",
                                false,
                                "approvable",
                                List.of("b2"),
                                "approvals",
                                new Listing<>("/approvals", Map.of(), "", approvals, 1, 6, 3)))
                .html();
    }

    private static String entry(String id, String operator, boolean pending) {
        return """
                {"approval":"%s","operator":"%s","description":"Delete <x>","needed":2,"state":"%s","words":"waits",
                 "approvedBy":[{"operator":"ldap:carol","at":"2026-12-20T10:00:00Z"}],
                 "askedAt":"2026-12-20T10:00:00Z","until":"2026-12-21T10:00:00Z"}""".formatted(id, operator, pending ? "pending" : "approved");
    }

    @Test
    void offersApproversAVoteOnWhatIsOpenAndNotTheirOwn() throws Exception {
        assertThat(page(Role.APPROVER))
                .contains("/approvals/b2/approve", "/approvals/b2/deny", "/approvals/a1/deny", "Delete &lt;x")
                .doesNotContain("/approvals/a1/approve", "/approvals/c3/approve");
        assertThat(page(Role.VIEWER)).contains("carol (ldap)").doesNotContain("/approve\"");
    }
}
