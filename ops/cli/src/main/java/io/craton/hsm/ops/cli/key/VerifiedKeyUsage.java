package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.query.CopiedLogs;
import io.craton.hsm.formats.query.KeyQuery;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.cli.audit.AuditCopy;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.NodeKeys;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a key usage report on this machine, from verified copies of the logs. Not thread-safe. */
final class VerifiedKeyUsage {
    /**
     * The nodes need a few seconds to sign the newest records. After a node has failed, each checkpoint waits ten seconds
     * for it, and a record may have just missed one.
     */
    private static final Duration SIGNING_TIME = Duration.ofSeconds(45);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final AdminClient client;
    private final KeyQuery query;
    private final Consumer<String> progress;

    VerifiedKeyUsage(AdminClient client, KeyQuery query, Consumer<String> progress) {
        this.client = client;
        this.query = query;
        this.progress = progress;
    }

    /**
     * The result of checking the copied logs.
     *
     * @param signers how many of the {@code keys} have signed the audit tree
     */
    record Verification(boolean verified, long records, int signers, int keys, List<String> findings) {}

    /** A report, and its verification if it was made on this machine. */
    record Result(
            @JsonUnwrapped KeyUsageDocument report,
            @Nullable Verification verification) {}

    /** @param kept where the copies stay; null to delete them */
    Result run(@Nullable Path keyFile, @Nullable Path kept) throws CliException {
        try {
            List<NoteKey> keys = keyFile == null ? NodeKeys.ofCluster(client) : NodeKeys.read(keyFile);
            Path directory = kept == null ? Files.createTempDirectory("craton-audit") : kept;
            try {
                return document(checkWhenSigned(directory, keys), keys);
            } finally {
                if (kept == null) {
                    delete(directory);
                }
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot read or write: " + FileErrors.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "interrupted");
        }
    }

    /** Selects the keys and the period, given the end of the records. */
    interface Selection {
        KeyQuery until(Instant end) throws CliException;
    }

    /** Makes the report from the copies that {@link #run} has kept. Only the keys say which nodes there are. */
    static Result offline(Path directory, Path keyFile, Selection selection, Consumer<String> progress)
            throws CliException {
        try {
            List<NoteKey> keys = NodeKeys.read(keyFile);
            CopiedLogs logs = new CopiedLogs();
            nodesOf(keys).forEach(logs::addMissing);
            try (Stream<Path> copies = Files.list(directory)) {
                copies.filter(Files::isDirectory)
                        .forEach(it -> logs.add(it.getFileName().toString(), it, true));
            }
            Instant end = logs.signedUntil(keys, progress)
                    .orElseThrow(() -> new CliException(
                            ExitCode.FAILED,
                            directory + " has no records that the keys in " + keyFile + " have signed"));
            KeyQuery query = selection.until(end);
            return document(logs.check(query, keys, end, progress), keys);
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot read: " + FileErrors.describe(e));
        }
    }

    private static SortedSet<String> nodesOf(List<NoteKey> keys) {
        SortedSet<String> nodes = new TreeSet<>();
        keys.forEach(key -> nodes.add(key.name().substring(key.name().lastIndexOf('/') + 1)));
        return nodes;
    }

    private CopiedLogs.Checked checkWhenSigned(Path directory, List<NoteKey> keys)
            throws CliException, IOException, InterruptedException {
        long deadline = System.nanoTime() + SIGNING_TIME.toNanos();
        while (true) {
            Instant now = Instant.now();
            boolean isLast = System.nanoTime() - deadline > 0;
            CopiedLogs.Checked checked = copy(directory, keys).check(query, keys, now, progress);
            if (isLast || checked.unsigned().isEmpty() || !checked.findings().isEmpty()) {
                return checked;
            }
            Thread.sleep(RETRY_DELAY);
        }
    }

    /** Copies the tree first, so that it refers only to records that are copied too. */
    private CopiedLogs copy(Path directory, List<NoteKey> keys) throws CliException, IOException {
        AuditCopy.copyTree(client, directory);
        // The keys name the nodes too, so the answering node cannot hide one.
        SortedSet<String> nodes = nodesOf(keys);
        List<String> members = client.call(AuditApi.LIST_FILES, new AuditApi.FilesRequest(null))
                .value()
                .nodes();
        nodes.addAll(members);
        CopiedLogs logs = new CopiedLogs();
        for (String node : nodes) {
            logs.addMissing(node);
            if (members.contains(node)) {
                copy(AuditCopy.of(client, node, directory), logs);
            }
        }
        return logs;
    }

    private void copy(AuditCopy copy, CopiedLogs logs) throws CliException, IOException {
        try {
            boolean keyUses = copy.copyRecordsSince(
                    query.since().minus(ForwardLogReader.DISORDER),
                    () -> progress.accept("Copied " + copy.bytes() + " bytes from " + copy.node() + "..."));
            logs.add(copy.node(), copy.directory(), keyUses);
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
        }
    }

    private static Result document(CopiedLogs.Checked checked, List<NoteKey> keys) {
        List<String> findings = Stream.concat(checked.findings().stream(), checked.unsigned().stream())
                .toList();
        Verification verification = new Verification(
                findings.isEmpty() && checked.records() > 0,
                checked.records(),
                checked.signers(),
                keys.size(),
                findings);
        return new Result(KeyUsageDocument.of(checked.report(), Optional.empty()), verification);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
