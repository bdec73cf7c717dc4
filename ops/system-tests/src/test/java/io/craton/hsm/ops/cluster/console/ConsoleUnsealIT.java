package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.leave;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.recovery.ProtectedClusterIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Unseals a cluster in a browser that has no certificate. */
@Tag("long")
@Tag("own-cluster")
@Timeout(600)
class ConsoleUnsealIT {
    private final PageChecks checks = new PageChecks(true);

    @TempDir
    private Path directory;

    @Test
    void twoShareHoldersUnsealAllNodes() throws IOException {
        try (TestCluster cluster = TestCluster.up(3);
                ConsoleBrowser browser = new ConsoleBrowser(cluster)) {
            seal(cluster);

            Page first = open(browser, "n1");
            assertThat(textOf(first, "sealed")).contains("This node is sealed", "2 of 3 shares", "n2 at", "n3 at");
            assertThat(submit(first, "a wrong secret", "refused")).contains("This node is sealed");
            seen(first.getByRole(AriaRole.ALERT));
            assertThat(submit(first, share(1), "one share")).contains("1 of 2", "Still sealed: n1, n2, n3");

            Page second = open(browser, "n2");
            assertThat(submit(second, share(3), "unsealed")).contains("Unsealed: n1, n2, n3");
            cluster.awaitService();
            follow(second, "open the console");
            assertThat(second.url()).endsWith("/sign-in");
            assertThat(checks.problems()).isEmpty();
        }
    }

    private void seal(TestCluster cluster) {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        ProtectedClusterIT.awaitLevel(admin);
        admin.done("cluster key protect shares --yes --threshold 2 --shares 3 --timeout 120 --share-directory "
                + directory.resolve("shares"));
        cluster.killAll();
        cluster.craton("up");
    }

    private String share(int number) throws IOException {
        return Files.readString(directory.resolve("shares/share-" + number + ".txt"))
                .strip();
    }

    /** Every address of a sealed node leads to the form. */
    private static Page open(ConsoleBrowser browser, String node) {
        Page page = browser.stranger().newPage();
        page.navigate(browser.url(node) + "/");
        return page;
    }

    private String submit(Page page, String secret, String kind) {
        field(page, "Passphrase or share").fill(secret);
        leave(page, button(page, "Submit"));
        assertThat(page.content()).doesNotContain(secret);
        return textOf(page, kind);
    }

    private String textOf(Page page, String kind) {
        checks.checkAppearance(page, kind);
        return page.locator("main").innerText();
    }
}
