package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.Verification;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ExportConfirmation;
import io.craton.hsm.ops.api.audit.AuditApi.FilesRequest;
import io.craton.hsm.ops.api.audit.AuditApi.LogFiles;
import io.craton.hsm.ops.api.audit.AuditApi.PartRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A local copy of one node's audit log. The files are append-only, so only new bytes are fetched. Nothing is added unless
 * the node's log still has the end of the copy: the copy may be the only evidence of records that the node has lost.
 *
 * <p>Only {@link #copyTree} extends the tree. A later one could refer to records that were written after their node's
 * log was copied, and these would appear to be missing.
 */
public final class AuditCopy {
    private static final int MAX_LISTINGS = 5;

    static final Predicate<String> TREE =
            Pattern.compile("tree-\\d+\\.jsonl(\\.gz)?").asMatchPredicate();
    static final Predicate<String> RECORDS =
            Pattern.compile("\\d+\\.jsonl(\\.gz)?").asMatchPredicate();

    private final AdminClient client;
    private final String node;

    private final Path directory;
    private long bytes;

    private AuditCopy(AdminClient client, String node, Path directory) {
        this.client = client;
        this.node = node;
        this.directory = directory;
    }

    /** Copies the audit tree files of the node behind {@code client} into a directory named after the node. */
    public static AuditCopy copyTree(AdminClient client, Path parent) throws CliException, IOException {
        LogFiles all = client.call(AuditApi.LIST_FILES, new FilesRequest(null)).value();
        AuditCopy copy = of(client, all.node(), parent);
        copy.fetchCurrent(all, List.of(RECORDS, TREE), RECORDS.negate());
        return copy;
    }

    /** A copy of any node's log, which the node behind {@code client} passes on. Copies nothing yet. */
    public static AuditCopy of(AdminClient client, String node, Path parent) throws CliException, IOException {
        if (!node.matches("[a-z0-9-]{1,32}")) {
            throw new CliException(ExitCode.FAILED, "the node returned an invalid node name");
        }
        AuditCopy copy = new AuditCopy(client, node, parent.resolve(node));
        Files.createDirectories(
                copy.directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return copy;
    }

    public String node() {
        return node;
    }

    public Path directory() {
        return directory;
    }

    /** Bytes copied so far. */
    public long bytes() {
        return bytes;
    }

    void copyRecords() throws CliException, IOException {
        fetchCurrent(list(), List.of(RECORDS), RECORDS);
    }

    /** Lists the files again if the node has compressed or deleted one since it was listed. */
    private void fetchCurrent(LogFiles listed, List<Predicate<String>> compared, Predicate<String> filter)
            throws CliException, IOException {
        LogFiles all = listed;
        for (int attempt = 1; ; attempt++) {
            try {
                for (Predicate<String> kind : compared) {
                    requireContinuation(all, kind);
                }
                fetch(all, filter);
                return;
            } catch (CliException e) {
                if (!e.hasKind("not-found") || attempt == MAX_LISTINGS) {
                    throw e;
                }
            }
            all = list();
        }
    }

    /**
     * Copies segments from the newest back to one that begins before {@code since}.
     *
     * @param copied is called after each segment
     * @return whether the node says that it records uses of keys
     */
    public boolean copyRecordsSince(Instant since, Runnable copied) throws CliException, IOException {
        LogFiles all = list();
        List<String> segments = all.files().stream()
                .map(file -> file.name())
                .filter(RECORDS)
                .sorted(Comparator.reverseOrder())
                .toList();
        requireContinuation(all, RECORDS);
        // An earlier copy must be continued without a gap.
        Optional<String> oldestCopy = AuditFiles.in(List.of(directory)).stream()
                .map(file -> file.getFileName().toString())
                .filter(RECORDS)
                .findFirst();
        for (String segment : segments) {
            fetch(all, segment::equals);
            copied.run();
            if (oldestCopy.filter(oldest -> oldest.compareTo(segment) < 0).isPresent()) {
                continue;
            }
            try (Lines lines = Lines.of(directory.resolve(segment))) {
                if (lines.next()
                        .flatMap(AuditRecord::parse)
                        .filter(first -> first.time().isBefore(since))
                        .isPresent()) {
                    break;
                }
            }
        }
        return all.keyUses();
    }

    private void requireContinuation(LogFiles all, Predicate<String> kind) throws CliException, IOException {
        bytes += requireContinuation(directory, kind, sizes(all), this::read);
    }

    /** The listed files, in the order of the list. */
    private static Map<String, Long> sizes(LogFiles all) throws CliException {
        Map<String, Long> sizes = new LinkedHashMap<>();
        for (AuditFiles.Entry file : all.files()) {
            String name = file.name();
            if (!AuditFiles.isFileName(name)) {
                throw new CliException(ExitCode.FAILED, "the node listed a file that is not an audit log file");
            }
            sizes.put(name, file.bytes());
        }
        return sizes;
    }

    private void fetch(LogFiles all, Predicate<String> filter) throws CliException, IOException {
        for (Map.Entry<String, Long> file : sizes(all).entrySet()) {
            if (filter.test(file.getKey())) {
                bytes += CopiedFile.update(directory.resolve(file.getKey()), file.getValue(), this::read);
            }
        }
    }

    /**
     * Compares the newest file of the records or of the tree with the node's, and extends it.
     *
     * @param listed the sizes of the node's files
     * @return the number of bytes that were copied for this
     */
    static long requireContinuation(
            Path directory, Predicate<String> kind, Map<String, Long> listed, CopiedFile.Source source)
            throws CliException, IOException {
        Optional<Path> newest = AuditFiles.in(List.of(directory)).stream()
                .filter(file -> kind.test(file.getFileName().toString())
                        && file.toFile().length() > 0)
                .max(Comparator.naturalOrder());
        if (newest.isEmpty()) {
            return 0;
        }
        Map<String, Long> ofKind = new HashMap<>(listed);
        ofKind.keySet().removeIf(kind.negate());
        return CopiedFile.compare(newest.get(), ofKind, source);
    }

    private LogFiles list() throws CliException {
        return client.callPatiently(AuditApi.LIST_FILES, new FilesRequest(node));
    }

    private byte[] read(String name, long offset) throws CliException {
        return Base64.getDecoder()
                .decode(client.callPatiently(AuditApi.READ_FILE, new PartRequest(node, offset), name)
                        .content());
    }

    /**
     * Verifies the copy and confirms it to the node. If the node accepts the hash of the last record, the whole chain
     * up to that record matches the node's log, even if the copy of the tree is incomplete.
     */
    void confirm() throws CliException, IOException {
        List<Path> segments = AuditFiles.in(List.of(directory)).stream()
                .filter(file -> RECORDS.test(file.getFileName().toString()))
                .toList();
        Verification.Result result = new Verification(List.of(), _ -> {}).check(segments);
        if (!result.isWhole() || result.logs().size() != 1) {
            throw new CliException(
                    ExitCode.FAILED,
                    directory + " failed verification and was not confirmed; run 'audit verify' for details");
        }
        Verification.Log log = result.logs().getFirst();
        client.call(
                AuditApi.CONFIRM_EXPORT,
                new ExportConfirmation(log.last(), log.head().map(Octets::toHex).orElse("")));
    }
}
