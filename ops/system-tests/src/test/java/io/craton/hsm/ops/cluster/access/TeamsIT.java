package io.craton.hsm.ops.cluster.access;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AdminProgram.Ended;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/concepts/who-may-do-what.md, with the command line and a real node. */
@Tag("cluster")
@Tag("full")
@SuppressWarnings("NullAway.Init")
class TeamsIT {
    @TempDir
    Path directory;

    private TestCluster cluster;
    private AdminProgram admin;

    @Test
    void twoTeamsWorkOnTheirOwnAndUnderTwoPersonControl() throws Exception {
        try (TestCluster own = TestCluster.up(1)) {
            cluster = own;
            admin = AdminProgram.demo(cluster, directory);
            Path pin = Files.writeString(directory.resolve("pin"), "a PIN for the test");
            for (String team : new String[] {"payments", "web"}) {
                admin.done("token create --label " + team + " --so-pin-file " + pin + " --pin-file " + pin);
                admin.doneApproved(
                        cluster,
                        "operator grant security-officer,crypto-officer,approver --group ou=" + team + " --token "
                                + team);
            }
            cluster.makeOperator("paula", "payments");
            cluster.makeOperator("peter", "payments");
            cluster.makeOperator("wanda", "web");

            aTeamSeesOnlyItsOwn();
            aTeamTakesNoNameOfAnother();
            onlyATeamMateApproves();
            theConsoleShowsATeamItsOwn();

            theNextTeamInASlotInheritsNothing(pin);
        }
    }

    private void aTeamSeesOnlyItsOwn() {
        admin.done("key generate --token payments --label receipts --type ec" + as("paula"));
        admin.done("application onboard checkout --for vault --token payments --key receipts --out "
                + directory.resolve("checkout") + as("paula"));

        assertThat(admin.done("token list" + as("wanda"))).contains("web").doesNotContain("payments");
        assertThat(admin.done("application list" + as("peter"))).contains("checkout");
        assertThat(admin.done("application list" + as("wanda"))).doesNotContain("checkout");
        assertThat(admin.done("audit search" + as("peter")))
                .contains("token.create", "role.grant", "key.generate", "application.grant", "api-token.create");
        assertThat(admin.done("audit search" + as("wanda"))).doesNotContain("receipts", "paula");
    }

    private void aTeamTakesNoNameOfAnother() throws IOException {
        String options = " --for vault --token web --all-keys --out " + directory.resolve("planted") + as("wanda");
        assertThat(admin.run("token rename --token web --label billing" + as("wanda"))
                        .err())
                .contains("whole cluster");
        assertThat(admin.run("application onboard checkout" + options).err()).contains("Another team");
        try (ApiClient wanda = ApiClient.operator(cluster.home(), "n1", "wanda")) {
            assertThat(wanda.get("/api/v1/tokens/payments").status()).isEqualTo(404);
        }
        await().until(() ->
                admin.done("audit search --operator wanda --result NOT_FOUND").contains("payments"));

        admin.done("application onboard refunds" + options);
        Path file = Files.writeString(
                directory.resolve("hsm.yaml"), "applications: {refunds: {grants: [{token: payments, key: receipts}]}}");
        Ended applied = admin.run("apply --yes " + file);
        assertThat(applied.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(applied.out()).contains("last changed by wanda");
        admin.done("application set refunds --description checked");
        assertThat(admin.run("apply --yes " + file).out()).contains("may be another team's");

        admin.done("application set refunds --description mine" + as("wanda"));
        Files.writeString(
                file, "applications: {refunds: {grants: [{token: web, key: tls}, {token: payments, key: receipts}]}}");
        assertThat(admin.run("apply --yes " + file).out()).contains("may be another team's");
    }

    private void theNextTeamInASlotInheritsNothing(Path pin) {
        Ended waiting = admin.run("application grant refunds --token web --all-keys --allow destroy" + as("wanda"));
        assertThat(waiting.exitCode()).as(waiting.err()).isEqualTo(ExitCode.APPROVAL_PENDING);
        admin.doneApproved(cluster, "token delete --yes --token web");
        assertThat(admin.done("operator roles")).contains("ou=payments").doesNotContain("ou=web");

        admin.done("token create --label next --so-pin-file " + pin + " --pin-file " + pin);
        admin.doneApproved(cluster, "operator grant security-officer,approver --group ou=payments --token next");

        assertThat(admin.done("approval list" + as("peter")))
                .contains("checkout")
                .doesNotContain("web", "refunds");
        assertThat(admin.done("audit search --token next" + as("peter"))).doesNotContain("web", "wanda");
    }

    private void onlyATeamMateApproves() {
        admin.done("approval require two-person");
        Ended waiting =
                admin.run("application grant checkout --token payments --key receipts --allow destroy" + as("paula"));
        assertThat(waiting.exitCode()).as(waiting.err()).isEqualTo(ExitCode.APPROVAL_PENDING);
        String id = (waiting.out() + waiting.err()).replaceFirst("(?s).*?Request (\\w+):.*", "$1");

        assertThat(admin.done("approval list" + as("wanda"))).doesNotContain(id);
        assertThat(admin.run("approval approve " + id + as("wanda")).exitCode()).isNotZero();
        assertThat(admin.run("approval approve " + id + as("paula")).exitCode()).isNotZero();
        admin.done("approval approve " + id + as("peter"));
        assertThat(admin.done("application show checkout" + as("paula"))).contains("destroy");
        admin.done("key disable receipts --token payments --reason incident" + as("paula"));
    }

    private void theConsoleShowsATeamItsOwn() throws Exception {
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster);
                BrowserContext context = browser.operatorNamed("wanda", "n1")) {
            Page page = browser.signIn(context, "n1");
            for (String path : List.of(
                    "/", "/slots", "/keys", "/inventory", "/applications", "/sessions", "/approvals", "/audit")) {
                assertThat(requireNonNull(page.navigate(browser.url("n1") + path))
                                .status())
                        .as(path)
                        .isEqualTo(200);
                assertThat(page.content()).as(path).doesNotContain("payments", "receipts", "checkout");
            }
        }
    }

    private String as(String operator) {
        return AdminProgram.as(cluster, operator);
    }
}
