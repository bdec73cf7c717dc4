package io.craton.hsm.ops.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.Verification;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** A local copy of one node's audit log. The files are append-only, so only new bytes are fetched. */
public final class AuditCopy {

    private static final String COMPRESSED = ".gz";
    private static final int MAX_LISTINGS = 5;
    private static final int COMPARED_BYTES = 256 * 1024;
    private static final Predicate<String> RECORDS =
            Pattern.compile("\\d+\\.jsonl(\\.gz)?").asMatchPredicate();

    private final AdminClient client;
    private final String node;

    /** Selects the node in a request; empty for the node behind the client. */
    private final String query;

    private final Path directory;
    private long bytes;

    private AuditCopy(AdminClient client, String node, String query, Path directory) {
        this.query = query;
        this.client = client;
        this.node = node;
        this.directory = directory;
    }

    /** Copies the audit tree files of the node behind {@code client} into a directory named after the node. */
    public static AuditCopy copyTree(AdminClient client, Path parent) throws CliException, IOException {
        JsonNode all = client.call(AdminOperation.AUDIT_LIST_FILES);
        AuditCopy copy = of(client, all.path("node").asText(), "", parent);
        copy.fetchCurrent(all, RECORDS.negate());
        return copy;
    }

    /** A copy of any node's log, which the node behind {@code client} passes on. Copies nothing yet. */
    public static AuditCopy through(AdminClient client, String node, Path parent) throws CliException, IOException {
        return of(client, node, "node=" + AdminCommand.encoded(node), parent);
    }

    private static AuditCopy of(AdminClient client, String node, String query, Path parent)
            throws CliException, IOException {
        if (!node.matches("[a-z0-9-]{1,32}")) {
            throw new CliException(ExitCode.FAILED, "the node returned an invalid node name");
        }
        AuditCopy copy = new AuditCopy(client, node, query, parent.resolve(node));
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
        fetchCurrent(client.call(AdminOperation.AUDIT_LIST_FILES), RECORDS);
    }

    /** Lists the files again if the node has compressed or deleted one since it was listed. */
    private void fetchCurrent(JsonNode listed, Predicate<String> filter) throws CliException, IOException {
        JsonNode all = listed;
        for (int attempt = 1; ; attempt++) {
            try {
                fetch(all, filter);
                return;
            } catch (CliException e) {
                if (!e.hasKind("not-found") || attempt == MAX_LISTINGS) {
                    throw e;
                }
            }
            all = client.call(AdminOperation.AUDIT_LIST_FILES);
        }
    }

    /**
     * Copies segments from the newest back to one that begins before {@code since}.
     *
     * @param copied is called after each segment
     * @return whether the node says that it records uses of keys
     */
    public boolean copyRecordsSince(Instant since, Runnable copied) throws CliException, IOException {
        JsonNode all = client.getPatiently(AdminOperation.AUDIT_LIST_FILES.path() + "?" + query);
        List<String> segments = ClusterText.stream(all.path("files"))
                .map(file -> file.path("name").asText())
                .filter(RECORDS)
                .sorted(Comparator.reverseOrder())
                .toList();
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
        return all.path("keyUses").asBoolean();
    }

    private void fetch(JsonNode all, Predicate<String> filter) throws CliException, IOException {
        for (JsonNode file : all.path("files")) {
            String name = file.path("name").asText();
            if (!AuditFiles.isFileName(name)) {
                throw new CliException(ExitCode.FAILED, "the node listed a file that is not an audit log file");
            }
            if (filter.test(name)) {
                fetch(name, file.path("bytes").asLong());
            }
        }
    }

    private void fetch(String name, long size) throws CliException, IOException {
        Path target = directory.resolve(name);
        bytes += name.equals(AuditFiles.CHECKPOINT)
                ? overwrite(target, read(name, 0))
                : extend(target, size, offset -> read(name, offset));
        if (name.endsWith(COMPRESSED)) {
            replace(directory.resolve(name.substring(0, name.length() - COMPRESSED.length())), target);
        }
    }

    private byte[] read(String name, long offset) throws CliException {
        return Base64.getDecoder()
                .decode(client.getPatiently(AdminOperation.AUDIT_READ_FILE.pathWith(name) + "?offset=" + offset
                                + (query.isEmpty() ? "" : "&" + query))
                        .path("content")
                        .asText());
    }

    /** Reads a part of a file on the node. */
    interface Source {
        byte[] read(long offset) throws CliException;
    }

    /**
     * Extends {@code target} to {@code size} bytes, and returns the number of new bytes. The listed size is the end of a
     * record. The file may have grown since, and then a part can end anywhere.
     */
    static long extend(Path target, long size, Source source) throws CliException, IOException {
        try (FileChannel file = open(target)) {
            long from = file.size();
            if (from > size) {
                throw new CliException(
                        ExitCode.FAILED,
                        target + " is longer than the node's file: the node has lost or changed records");
            }
            while (file.size() < size) {
                byte[] part = source.read(file.size());
                if (part.length == 0) {
                    throw new CliException(
                            ExitCode.FAILED, "the node's file " + target.getFileName() + " has been truncated");
                }
                append(file, ByteBuffer.wrap(part, 0, (int) Math.min(part.length, size - file.size())));
            }
            file.force(true);
            return size - from;
        }
    }

    /** The checkpoint may have been replaced since it was listed, so its listed size does not count. */
    private static long overwrite(Path target, byte[] content) throws IOException {
        try (FileChannel file = open(target)) {
            append(file.truncate(0), ByteBuffer.wrap(content));
            file.force(true);
            return content.length;
        }
    }

    private static FileChannel open(Path target) throws IOException {
        return FileChannel.open(
                target,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static void append(FileChannel file, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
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
        try (RequestBody body = new RequestBody()) {
            body.put("record", log.last())
                    .put("hash", log.head().map(Octets::toHex).orElse(""));
            var _ = client.send(AdminOperation.AUDIT_CONFIRM_EXPORT, body);
        }
    }

    /**
     * Deletes the plain copy of a segment that the node has since compressed. The copy must be a prefix of the
     * compressed segment.
     */
    private static void replace(Path copy, Path compressed) throws CliException, IOException {
        if (!Files.exists(copy)) {
            return;
        }
        try (InputStream old = Files.newInputStream(copy);
                InputStream whole = new GZIPInputStream(Files.newInputStream(compressed))) {
            byte[] part = old.readNBytes(COMPARED_BYTES);
            while (part.length > 0) {
                if (!Arrays.equals(part, whole.readNBytes(part.length))) {
                    throw new CliException(
                            ExitCode.FAILED,
                            compressed + " does not match " + copy + ": the node has lost or changed records");
                }
                part = old.readNBytes(COMPARED_BYTES);
            }
        }
        Files.delete(copy);
    }
}
