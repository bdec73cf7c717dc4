package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.NodeProtection;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.ProtectRequest;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Protection;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that show and switch the protection of the cluster key files. */
final class KeyProtectionCommands {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private KeyProtectionCommands() {}

    @Command(name = "protection")
    static final class Show extends OperationCommand {
        Show() {
            super(AdminOperation.CLUSTER_KEY_PROTECTION_SHOW);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(ClusterKeyApi.PROTECTION_SHOW), KeyProtectionCommands::text);
        }
    }

    static String text(Protection protection) {
        TextTable table = new TextTable("NODE", "KEY FILE", "PLAIN COPY", "STATE");
        for (NodeProtection node : protection.nodes()) {
            table.row(
                    node.node(),
                    node.method(),
                    node.plainCopy() ? "yes" : "no",
                    (node.sealed() ? "sealed, " : "") + state(node));
        }
        String heading = "Protection: " + protection.method()
                + (protection.recovery() != null ? ", recovery with " + protection.recovery() : "")
                + (protection.shareSet() != null
                        ? " (" + protection.threshold() + " of "
                                + protection.shares() + ", set "
                                + protection.shareSet() + ")"
                        : "");
        return PlainText.of(heading) + "\n\n" + table;
    }

    private static String state(NodeProtection node) {
        if (node.problem() != null) {
            return "switch failed: " + node.problem();
        }
        return node.current() ? "up to date" : "switch pending";
    }

    /** Waits until every node has applied the switch or has failed, and returns the last status. */
    static Response<Protection> awaitNodes(AdminClient client, Response<Protection> switched, Duration timeout)
            throws CliException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Response<Protection> protection = switched;
        while (System.nanoTime() - deadline < 0
                && protection.value().nodes().stream().anyMatch(node -> !node.current() && node.problem() == null)) {
            Thread.sleep(POLL_INTERVAL);
            protection = client.call(ClusterKeyApi.PROTECTION_SHOW);
        }
        return protection;
    }

    @Command(
            name = "protect",
            description = {
                "Protect the cluster key with a passphrase, shares or hardware.",
                "The cluster keeps serving. With tpm or pkcs11 (auto-unseal), you also need a passphrase"
                        + " or shares, in case the device is lost. Once the key is protected, changes need another"
                        + " operator's approval."
            },
            footer = {
                "Examples:",
                "  craton-admin cluster key protect shares --threshold 2 --shares 3 \\",
                "      --share-directory shares",
                "  craton-admin cluster key protect tpm --passphrase-file recovery.txt",
                "",
                "If a node does not apply the change in time, the exit code is 1. That node applies it later."
            })
    static final class Protect extends AdminCommand {
        @Parameters(paramLabel = "METHOD", description = "file (no protection), passphrase, shares, tpm or pkcs11.")
        private String methodWord = "";

        @Option(
                names = "--passphrase-file",
                paramLabel = "FILE",
                description = "Read the new passphrase" + SecretSource.HELP)
        private @Nullable String passphraseFile;

        @Option(
                names = "--share-directory",
                paramLabel = "DIRECTORY",
                description = "Where to write the new shares. Shares that are already there are reused.")
        private @Nullable Path shareDirectory;

        @Option(names = "--shares", paramLabel = "N", description = "Number of shares to create (default: 5).")
        private @Nullable Integer shares;

        @Option(
                names = "--threshold",
                paramLabel = "M",
                description = "Number of shares needed to unseal (default: 3).")
        private @Nullable Integer threshold;

        @Option(
                names = "--timeout",
                paramLabel = "SECONDS",
                description = "Maximum time to wait for the nodes (default: 30).")
        private int waitSeconds = 30;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException, InterruptedException {
            ProtectionMethod method = method();
            AdminClient client = client();
            confirmation.require(() -> consequence(method));
            Response<Protection> switched = switchTo(method, client);
            progress("Waiting for the nodes to rewrite their key files...");
            Response<Protection> protection = awaitNodes(client, switched, Duration.ofSeconds(waitSeconds));
            show(protection, KeyProtectionCommands::text);
            advise(method, protection.value().complete());
            return protection.value().complete() ? ExitCode.OK : ExitCode.FAILED;
        }

        private ProtectionMethod method() throws CliException {
            ProtectionMethod method = ProtectionMethod.named(methodWord)
                    .orElseThrow(() -> usage("METHOD must be file, passphrase, shares, tpm or pkcs11"));
            if (shareDirectory == null && (method == ProtectionMethod.SHARES || shares != null || threshold != null)) {
                throw usage("shares need --share-directory");
            }
            if (shareDirectory != null && method != ProtectionMethod.SHARES && !method.usesDevice()) {
                throw usage("the method " + method.word() + " takes no shares");
            }
            if (passphraseFile != null && (shareDirectory != null || method == ProtectionMethod.FILE)) {
                throw usage("--passphrase-file cannot be used with shares or with the method file");
            }
            return method;
        }

        private static CliException usage(String message) {
            return new CliException(ExitCode.USAGE, message);
        }

        private static String consequence(ProtectionMethod method) {
            return switch (method) {
                case FILE -> "This stores the cluster key in plain text on every node.";
                case PASSPHRASE, SHARES ->
                    "Nodes will start sealed. If the secret is lost and all nodes stop, all keys are lost.";
                case TPM, PKCS11 ->
                    "Nodes will need their device to start. Without it, only the recovery secret opens their data.";
            };
        }

        private Response<Protection> switchTo(ProtectionMethod method, AdminClient client) throws CliException {
            if (shareDirectory != null) {
                ShareDirectory directory = new ShareDirectory(shareDirectory);
                if (!directory.exists()) {
                    NewShares.adoptModeOf(client.call(ClusterApi.SHOW).value());
                    directory.create(Objects.requireNonNullElse(threshold, 3), Objects.requireNonNullElse(shares, 5));
                }
                ShareSet set = directory.set();
                if ((threshold != null && threshold != set.threshold()) || (shares != null && shares != set.count())) {
                    throw usage(shareDirectory + " has a set with other numbers; use an empty directory for a new set");
                }
                try (Pin all = directory.shares()) {
                    return client.call(
                            ClusterKeyApi.PROTECT,
                            new ProtectRequest(
                                    method.word(), null, set.encoded().toHex(), all));
                }
            }
            String prompt = method.usesDevice() ? "Recovery passphrase" : "New passphrase";
            try (Pin passphrase = method == ProtectionMethod.FILE
                    ? null
                    : new Pin(SecretSource.readNew(passphraseFile, prompt, "--passphrase-file"))) {
                return client.call(ClusterKeyApi.PROTECT, new ProtectRequest(method.word(), passphrase, null, null));
            }
        }

        private void advise(ProtectionMethod method, boolean isComplete) {
            if (!isComplete) {
                note("The protection was changed, but not every node has applied it. Such a node keeps its earlier"
                        + " key file and tries again by itself, so keep the earlier secret until then.");
            }
            if (shareDirectory != null) {
                note("Give each share in " + shareDirectory + " to its holder, and then delete it there.");
            }
            if (method != ProtectionMethod.FILE) {
                note("Earlier copies of the key file stay valid until you replace the key ('cluster key begin')."
                        + " Keep a copy of the new key file with your backups.");
            }
        }
    }
}
