package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Exports the nodes' audit logs. */
@Command(
        name = "export",
        description = {
            "Copy the audit logs to this machine.",
            "The log of each node in --endpoint goes to DIRECTORY/NODE. Later runs copy only new records.",
            "",
            "Example:",
            "  craton-admin audit export --out logs"
        })
final class AuditExport extends AdminCommand {
    private static final long FOLLOW_INTERVAL_SECONDS = 5;

    @Option(names = "--out", required = true, paramLabel = "DIRECTORY", description = "Destination directory.")
    private Path directory = Path.of("");

    @Option(names = "--follow", description = "Keep copying new records until interrupted.")
    private boolean follow;

    @Option(
            names = "--confirm",
            description = "Verify each copy and tell the node that it is safely stored. With"
                    + " audit.keep-unconfirmed, nodes delete only confirmed records.")
    private boolean confirm;

    /** Whether the log of a node has failed a check. */
    private boolean hasFailed;

    /** A step that runs for each node. Unreachable nodes are reported and skipped. */
    private interface Step {
        void run(AuditCopy copy) throws CliException, IOException;
    }

    @Override
    public Integer call() throws CliException {
        List<AdminClient> clients = clients();
        try {
            while (true) {
                List<AuditCopy> copies = copy(clients);
                if (!follow || hasFailed) {
                    print(document(copies), () -> lines(copies));
                    int incomplete = hasFailed ? ExitCode.FAILED : ExitCode.UNAVAILABLE;
                    return copies.size() == clients.size() ? ExitCode.OK : incomplete;
                }
                progress(copies.stream().mapToLong(AuditCopy::bytes).sum() + " bytes copied");
                TimeUnit.SECONDS.sleep(FOLLOW_INTERVAL_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.OK;
        }
    }

    /**
     * A node's copy of the tree can refer to records of any node. The trees are therefore copied from all nodes before
     * any records; otherwise records written in between would appear to be missing.
     */
    private List<AuditCopy> copy(List<AdminClient> clients) throws CliException {
        List<AuditCopy> copies = new ArrayList<>();
        for (AdminClient client : clients) {
            try {
                copies.add(AuditCopy.copyTree(client, directory));
            } catch (CliException e) {
                skipOrThrow(e, clients.size());
            } catch (IOException e) {
                throw cannotWrite(e);
            }
        }
        runForEach(copies, clients.size(), AuditCopy::copyRecords);
        if (confirm) {
            runForEach(copies, clients.size(), AuditCopy::confirm);
        }
        return copies;
    }

    private void runForEach(List<AuditCopy> copies, int nodes, Step step) throws CliException {
        for (AuditCopy copy : List.copyOf(copies)) {
            try {
                step.run(copy);
            } catch (CliException e) {
                skipOrThrow(e, nodes);
                copies.remove(copy);
            } catch (IOException e) {
                throw cannotWrite(e);
            }
        }
    }

    /** An unreachable node, or a damaged log, must not prevent the export of the other nodes' logs. */
    private void skipOrThrow(CliException problem, int nodes) throws CliException {
        boolean isFailure = problem.exitCode() == ExitCode.FAILED;
        if (nodes == 1 || !(isFailure || problem.exitCode() == ExitCode.UNAVAILABLE)) {
            throw problem;
        }
        hasFailed |= isFailure;
        note(String.valueOf(problem.getMessage()));
    }

    private static CliException cannotWrite(IOException e) {
        return new CliException(ExitCode.FAILED, "cannot write: " + FileErrors.describe(e));
    }

    record Copied(String node, String directory, long bytes) {}

    private static Map<String, List<Copied>> document(List<AuditCopy> copies) {
        return Map.of(
                "copies",
                copies.stream()
                        .map(it -> new Copied(it.node(), it.directory().toString(), it.bytes()))
                        .toList());
    }

    private static String lines(List<AuditCopy> copies) {
        return copies.stream()
                .map(copy -> "Copied " + copy.bytes() + " bytes from " + copy.node() + " to " + copy.directory()
                        + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
