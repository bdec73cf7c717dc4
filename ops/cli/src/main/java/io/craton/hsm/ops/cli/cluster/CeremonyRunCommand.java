package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.CeremonyCheck;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.ProtectRequest;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Protection;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a key ceremony. The shares exist in plain text only in the memory of this process. */
@Command(
        name = "run",
        description = {
            "Protect the cluster key with new shares, following a plan.",
            "The command encrypts each share for its custodian. Once everyone has confirmed, it activates"
                    + " the shares and writes a signed transcript."
        },
        footer = {
            "Examples:",
            "  craton-admin ceremony run ceremony.json --dry-run",
            "  craton-admin ceremony run ceremony.json --out ceremony-2027"
        })
final class CeremonyRunCommand extends AdminCommand {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration NODES_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_SECONDS = 24 * 3600;

    @Parameters(paramLabel = "FILE", description = "The plan of the ceremony (JSON).")
    private Path file = Path.of("");

    @Option(names = "--out", paramLabel = "DIRECTORY", description = "New directory for the shares and the transcript.")
    private @Nullable Path out;

    @Option(names = "--dry-run", description = "Only check the plan, the keys and the cluster.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Maximum time to wait for custodians and approvers (default: 3600).")
    private int timeoutSeconds = 3600;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    private long deadlineNanos;

    @Override
    public Integer call() throws CliException, InterruptedException {
        if (out == null && !dryRun) {
            throw new CliException(ExitCode.USAGE, "specify --out DIRECTORY, or --dry-run");
        }
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_SECONDS) {
            throw new CliException(ExitCode.USAGE, "--timeout must be between 1 and " + MAX_SECONDS);
        }
        CeremonyPlan plan = CeremonyPlan.read(file);
        AdminClient client = client();
        try {
            if (out != null) {
                CeremonyDirectory.requireEmpty(out);
            }
            checkCluster(client, plan);
            if (dryRun || out == null) {
                print(document(plan), () -> summary(plan) + "\nThe checks passed. Nothing was changed.\n");
                return ExitCode.OK;
            }
            summary(plan).lines().forEach(this::note);
            confirmation.require(() -> "This replaces the protection of the cluster key on every node.");
            return run(client, plan, out);
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, FileErrors.describe(e));
        } catch (GeneralSecurityException e) {
            throw new CliException(ExitCode.FAILED, "cannot encrypt a share: " + e.getMessage());
        }
    }

    /** Finds what would fail the ceremony after the custodians have done their part. */
    private static void checkCluster(AdminClient client, CeremonyPlan plan) throws CliException {
        ClusterView status = client.call(ClusterApi.SHOW).value();
        String cluster = status.name();
        if (!cluster.equals(plan.cluster())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the ceremony is for cluster " + plan.cluster() + ", but this is " + PlainText.of(cluster));
        }
        client.call(
                ClusterKeyApi.CEREMONY_CHECK, new CeremonyCheck(plan.method().word()));
        NewShares.adoptModeOf(status);
        for (CeremonyPlan.Custodian custodian : plan.custodians()) {
            try {
                ShareEnvelope.requireUsable(custodian.key());
            } catch (GeneralSecurityException e) {
                throw new CliException(ExitCode.USAGE, "custodian " + custodian.name() + ": " + e.getMessage());
            }
        }
    }

    private int run(AdminClient client, CeremonyPlan plan, Path directory)
            throws CliException, IOException, GeneralSecurityException, InterruptedException {
        deadlineNanos = System.nanoTime() + Duration.ofSeconds(timeoutSeconds).toNanos();
        Response<Protection> switched;
        try (ShareSet.Split split =
                ShareSet.split(plan.threshold(), plan.custodians().size(), NewShares.random()::nextBytes)) {
            CeremonyDirectory files = new CeremonyDirectory(directory, plan, split);
            note("Give each custodian their file " + directory.resolve("NAME" + CeremonyDirectory.SHARE)
                    + ". They run 'craton-admin ceremony confirm', and you put the result into "
                    + directory.resolve("NAME" + CeremonyDirectory.CONFIRMATION) + ". Waiting...");
            for (List<String> missing = files.unconfirmed(this::note);
                    !missing.isEmpty();
                    missing = files.unconfirmed(this::note)) {
                pause("no confirmation from " + String.join(", ", missing));
            }
            files.writeReport();
            switched = switchProtection(client, plan, split);
        }
        note("The shares are now in use. Waiting for the nodes to rewrite their key files...");
        return finish(client, switched, directory);
    }

    private Response<Protection> switchProtection(AdminClient client, CeremonyPlan plan, ShareSet.Split split)
            throws CliException, InterruptedException {
        try (Pin shares = NewShares.joined(split.shares())) {
            ProtectRequest request = new ProtectRequest(
                    plan.method().word(), null, split.set().encoded().toHex(), shares);
            try {
                return client.call(ClusterKeyApi.PROTECT, request);
            } catch (CliException e) {
                awaitApproval(client, e.approval().orElseThrow(() -> e));
                return client.call(ClusterKeyApi.PROTECT, request);
            }
        }
    }

    private void awaitApproval(AdminClient client, String approval) throws CliException, InterruptedException {
        note("Other operators must run 'craton-admin approval approve " + approval + "'. Waiting...");
        while (true) {
            ApprovalEntry.State state = client.callPatiently(ApprovalApi.SHOW, new Empty(), approval)
                    .state();
            if (state == ApprovalEntry.State.APPROVED) {
                return;
            } else if (state != ApprovalEntry.State.PENDING) {
                throw abandoned("request " + approval + " is " + state.text());
            }
            pause("request " + approval + " was not approved");
        }
    }

    private void pause(String problem) throws CliException, InterruptedException {
        if (System.nanoTime() - deadlineNanos > 0) {
            throw abandoned(problem + " within " + timeoutSeconds + " s");
        }
        Thread.sleep(POLL_INTERVAL);
    }

    private static CliException abandoned(String reason) {
        return new CliException(
                ExitCode.FAILED, PlainText.of(reason) + ". Nothing was changed, and the new shares are useless");
    }

    private int finish(AdminClient client, Response<Protection> switched, Path directory)
            throws CliException, InterruptedException {
        Response<Protection> protection;
        Path transcript;
        try {
            protection = KeyProtectionCommands.awaitNodes(client, switched, NODES_TIMEOUT);
            transcript = CeremonyCommands.signTranscript(client, directory);
        } catch (CliException e) {
            note("Keep the shares. To get the transcript, run 'craton-admin ceremony transcript " + directory + "'.");
            throw e;
        }
        show(protection, it -> KeyProtectionCommands.text(it) + "\nWrote " + transcript + ".\n");
        if (!protection.value().complete()) {
            note("Not every node has applied the change. Keep the earlier secret until all have.");
            return ExitCode.FAILED;
        }
        return ExitCode.OK;
    }

    private static String summary(CeremonyPlan plan) {
        TextTable table = new TextTable("SHARE", "CUSTODIAN", "KEY", "SHA-256 OF THE PUBLIC KEY");
        int number = 1;
        for (CeremonyPlan.Custodian custodian : plan.custodians()) {
            table.row(
                    String.valueOf(number++),
                    custodian.name(),
                    custodian.key().getAlgorithm(),
                    custodian.fingerprint());
        }
        return plan.title() + ": cluster " + plan.cluster() + ", " + plan.threshold() + " of "
                + plan.custodians().size() + " shares"
                + (plan.method().usesDevice()
                        ? ", for recovery from " + plan.method().word()
                        : "") + "\n\n" + table;
    }

    record CheckedPlan(
            String title, String cluster, String protection, int threshold, List<CheckedCustodian> custodians) {}

    record CheckedCustodian(String name, String publicKeySha256) {}

    private static CheckedPlan document(CeremonyPlan plan) {
        return new CheckedPlan(
                plan.title(),
                plan.cluster(),
                plan.method().word(),
                plan.threshold(),
                plan.custodians().stream()
                        .map(it -> new CheckedCustodian(it.name(), it.fingerprint()))
                        .toList());
    }
}
