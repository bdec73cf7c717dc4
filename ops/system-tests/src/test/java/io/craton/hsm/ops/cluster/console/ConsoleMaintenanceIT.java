package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.craton.hsm.auth.Role;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.key.DeviceAdminIT;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Prepares a new cluster for production and maintains it, all in the console. */
@Tag("own-node")
@Timeout(600)
class ConsoleMaintenanceIT {
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final Map<String, String> PINS = Map.of("SO PIN", "officer-7731", "User PIN", "user-4410");

    private final PageChecks checks = new PageChecks(false);

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private ConsoleBrowser browser;
    private AdminProgram admin;
    private Page page;

    @BeforeEach
    void start() throws IOException {
        String device = DeviceAdminIT.section(DeviceAdminIT.store(directory.resolve("store")), "arrangement = single");
        cluster = TestCluster.up(
                1,
                home -> Files.writeString(
                        home.resolve("n1/node.conf"),
                        device + "backup.token-backups = true\n",
                        StandardOpenOption.APPEND));
        cluster.craton(
                "operator-certificate", "--roles=security-officer,crypto-officer,cluster-admin,auditor", "maria");
        cluster.craton("operator-certificate", "--roles=security-officer,crypto-officer,approver", "second-officer");
        admin = AdminProgram.demo(cluster, directory);
        browser = new ConsoleBrowser(cluster);
        page = browser.signIn(browser.operatorNamed("maria", "n1"), "n1");
    }

    @AfterEach
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aNewClusterIsPreparedAndMaintained() throws IOException {
        followTheChecklist();
        activateANewClusterKey();
        downloadABackup();
        backUpAToken();
        adoptAKeyOfTheDevice();
        completeChangesOfAKey();
        replaceTheBreakGlassPassword();
        collectDiagnostics();
        verifyTheAuditLog();
        deleteTheOldClusterKey();

        assertThat(checks.problems()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    private void followTheChecklist() {
        seen(page.getByText("0 of 3 done"));
        check("checklist");
        open("/backups");
        seen(page.locator(".notice.warn").getByText("No backups are scheduled"));

        open("/");
        button(page, "Protect the key").click();
        fill(Map.of("Passphrase", PASSPHRASE, "Repeat", PASSPHRASE + "!"));
        assertThat(rejection()).contains("The two entries differ");
        field(page, "Repeat").fill(PASSPHRASE);
        assertThat(submit(page)).contains("Protection changed");
        reloadUntil("up to date");
        open("/");
        assertThat(confirm("Schedule backups")).doesNotContain("No backups are scheduled");
        Awaitility.await()
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    open("/");
                    page.locator("#checklist").waitFor();
                    return page.getByText("2 of 3 done").isVisible();
                });

        Page second = browser.signIn(browser.operatorNamed("second-officer", "n1"), "n1");
        second.waitForCondition(() -> second.locator("[hx-trigger=load]").count() == 0);
        assertThat(second.locator("#checklist").count()).isZero();
        second.close();

        admin.done("token list");
        open("/operators");
        assertThat(page.locator("tr:has(th:has-text('demo'))").innerText()).contains("security-officer");
        check("operators");
    }

    private void activateANewClusterKey() {
        open("/nodes/cluster-key");
        confirm("Generate");
        reloadUntil("So far: n1.");
        check("cluster-key");
        assertThat(confirm("Activate")).contains("The new key is active");
    }

    private void deleteTheOldClusterKey() {
        open("/nodes/cluster-key");
        reloadUntil("No data depends on it");
        button(page, "Delete").click();
        page.getByLabel("I have a copy of the old key").check();
        assertThat(submit(page)).contains("Old keys deleted");
        assertThat(admin.json("cluster key status").path("keys")).hasSize(1);
    }

    private void downloadABackup() {
        open("/backups");
        Matcher written = Pattern.compile("written to (\\S+)").matcher(confirm("Create a backup"));
        assertThat(written.find()).isTrue();
        Path file = Path.of(written.group(1));
        assertThat(download("Download " + file.getFileName())).hasSameBinaryContentAs(file);
        check("backups");
    }

    private void backUpAToken() throws IOException {
        open("/slots");
        button(page, "Create token").click();
        field(page, "Label").fill("payments");
        fill(PINS);
        submit(page);
        follow(page, "payments");
        button(page, "Manage").click();
        button(page, "Set HSS").click();
        field(page, "Signing").selectOption("true");
        field(page, "I accept").check();
        assertThat(submit(page)).contains("stateful keys is on");
        button(page, "Manage").click();
        button(page, "Back up").click();
        fill(PINS);
        fill(Map.of("Passphrase", PASSPHRASE, "Repeat", PASSPHRASE));
        approve(submit(page), "token \"payments\"");
        check("approvals");

        button(page, "Complete").click();
        fill(PINS);
        field(page, "Passphrase").fill(PASSPHRASE + "!");
        assertThat(rejection()).contains("differs from the approved request");
        field(page, "Passphrase").fill(PASSPHRASE);
        submit(page);
        failToDownloadTheBackup();
        Path file = download("Download the backup");
        check("token-backup");
        assertThat(admin.done("token restore %s --dry-run --passphrase-file %s --so-pin-file %3$s --pin-file %3$s"
                        .formatted(
                                file,
                                Files.writeString(directory.resolve("passphrase"), PASSPHRASE),
                                cluster.pinFile())))
                .contains("Would restore token \"payments\"");
    }

    private void adoptAKeyOfTheDevice() throws IOException {
        admin.done("token create --label signing --attended --device hsm --so-pin-file %1$s --pin-file %1$s"
                .formatted(cluster.pinFile()));
        String pin = Files.readString(cluster.pinFile()).strip();
        open("/slots");
        follow(page, "signing");
        button(page, "Adopt a key").click();
        field(page, "User PIN").fill(pin);
        submit(page);
        seen(page.getByText("Cannot be adopted"));
        check("device-keys");

        button(page, "Adopt root-ca").click();
        fill(Map.of("Label in the token", "root", "Usage", "sign"));
        approve(submit(page), "root-ca");
        button(page, "Complete").click();
        field(page, "User PIN").fill(pin);
        assertThat(submit(page)).contains("Request completed");
        assertThat(admin.done("key show root --token signing --pin-file " + cluster.pinFile()))
                .containsPattern("Kept in +device hsm")
                .doesNotContain("in software");
        open("/keys");
        button(page, "Close token").click();
        seen(page.getByText("Token closed."));
    }

    private void completeChangesOfAKey() throws IOException {
        admin.done("approval require stop 1");
        ConsoleBrowser.openKeys(page, cluster.token());
        button(page, "Generate key").click();
        field(page, "Label").fill("invoices");
        approve(submit(page), "\"invoices\"");
        button(page, "Complete").click();
        assertThat(submit(page)).contains("Request completed");

        ConsoleBrowser.openKeys(page, cluster.token());
        follow(page, "invoices");
        button(page, "Change state").click();
        button(page, "Suspend").click();
        field(page, "Reason").fill("test");
        approve(submit(page), "the key \"invoices\" in token \"" + cluster.token() + "\"");
        seen(page.getByText("No open requests"));
        admin.doneApproved(cluster, "approval require stop 0");
    }

    private void replaceTheBreakGlassPassword() throws IOException {
        open("/operators/providers");
        button(page, "Actions for local").click();
        approve(confirm("Replace password"), "break-glass password");
        confirm("Complete");
        Files.writeString(cluster.breakGlassFile(), page.locator("pre").textContent());
        assertThat(cluster.signIn("n1")).isNotEmpty();
    }

    private void collectDiagnostics() throws IOException {
        open("/nodes");
        assertThat(page.locator("td[data-label=Host]").innerText()).isEqualTo("127.0.0.1");
        check("nodes");
        follow(page, "Upgrade");
        check("upgrade");
        follow(page, "Diagnostics");
        confirm("Change the log level of gateway");
        assertThat(admin.done("log level")).containsPattern("gateway +debug");
        check("diagnostics");

        Path bundle = unpack(download("Download support bundle")).resolve("craton-support");
        assertThat(bundle.resolve("missing.txt")).doesNotExist();
        assertThat(bundle.resolve("n1/metrics.txt")).content().startsWith("# ");
        assertThat(bundle.resolve("n1/log.txt")).content().contains("maria").doesNotContain(PASSPHRASE);

        confirm("Check device hsm");
        seen(page.getByText("Device hsm on n1 passed."));
    }

    private void verifyTheAuditLog() throws IOException {
        open("/audit/integrity");
        confirm("Verify all records");
        seen(page.getByText("1 of 1 nodes have signed"));
        check("integrity");
        Path copy = unpack(download("Download the log of n1"));
        Path keys = Files.writeString(directory.resolve("keys"), admin.done("audit keys"));
        assertThat(admin.done("audit verify --audit-keys " + keys + " " + copy)).contains("Verified:");

        Path log =
                new SegmentFiles(cluster.home().resolve("n1/data/audit")).list().getLast();
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(Files.readString(log, StandardCharsets.ISO_8859_1).indexOf("maria"));
            file.write('d');
        }
        confirm("Verify all records");
        seen(page.getByText("VERIFICATION FAILED"));

        open("/nodes");
        button(page, "Actions for the cluster").click();
        button(page, "Restart an audit log").click();
        field(page, "Node").fill("n9");
        assertThat(rejection()).contains("knows no log");
        field(page, "Node").fill("n1");
        assertThat(submit(page)).contains("Audit log restarted");
    }

    private void open(String path) {
        page.navigate(browser.url("n1") + path);
    }

    private void fill(Map<String, String> values) {
        values.forEach((label, value) -> field(page, label).fill(value));
    }

    private String confirm(String action) {
        button(page, action).click();
        return submit(page);
    }

    private String rejection() {
        page.locator("dialog[open] [type=submit]").click();
        return page.locator(".problem").innerText();
    }

    private void approve(String notice, String subject) {
        assertThat(page.locator("main > .notice.warn").innerText()).contains("Approval required", subject);
        assertThat(admin.approve(cluster, notice).exitCode()).isZero();
        follow(page, "Show open requests");
    }

    private void reloadUntil(String text) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(4))
                .until(() -> requireNonNull(page.reload()).text().contains(text));
    }

    /** Asks for a file that the node does not have. The page of the backup must survive that. */
    private void failToDownloadTheBackup() {
        Locator form = page.locator("form[action^='/token-backups/']");
        String action = form.getAttribute("action");
        String setAction = "(form, action) => form.setAttribute('action', action)";
        form.evaluate(setAction, "/token-backups/" + "0".repeat(64) + "/download");
        try (Page error = page.context()
                .waitForPage(() -> button(page, "Download the backup").click())) {
            seen(error.getByText("The download failed"));
        }
        form.evaluate(setAction, action);
    }

    private Path download(String action) {
        return page.waitForDownload(() -> button(page, action).click()).path();
    }

    private Path unpack(Path archive) throws IOException {
        Path target = Files.createTempDirectory(directory, "unpacked");
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Path file = target.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        return target;
    }

    private void check(String kind) {
        checks.check(page, kind, Set.of(Role.values()));
    }
}
