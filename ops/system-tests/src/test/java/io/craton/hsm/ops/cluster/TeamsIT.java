package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.craton.hsm.ops.cluster.AdminProgram.Ended;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/concepts/who-may-do-what.md, with the command line and a real node. */
@Tag("cluster")
@Tag("full")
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
            onlyATeamMateApproves();
            theConsoleShowsATeamItsOwn();

            admin.doneApproved(cluster, "token delete --yes --token web");
            assertThat(admin.done("operator roles")).contains("ou=payments").doesNotContain("ou=web");
        }
    }

    private void aTeamSeesOnlyItsOwn() {
        admin.done("key generate --token payments --label receipts --type ec" + as("paula"));
        admin.done("application onboard checkout --for vault --token payments --key receipts --out "
                + directory.resolve("checkout") + as("paula"));

        assertThat(admin.done("token list" + as("wanda"))).contains("web").doesNotContain("payments");
        assertThat(admin.done("application list" + as("peter"))).contains("checkout");
        assertThat(admin.done("application list" + as("wanda"))).doesNotContain("checkout");
        assertThat(admin.done("audit search" + as("peter"))).contains("key.generate");
        assertThat(admin.done("audit search" + as("wanda"))).doesNotContain("receipts", "paula");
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
                assertThat(page.navigate(browser.url("n1") + path).status())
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
