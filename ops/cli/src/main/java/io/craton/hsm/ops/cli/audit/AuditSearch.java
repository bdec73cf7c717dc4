package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.query.LogCoverage;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.record.RecordFormat;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ClusterRecords;
import io.craton.hsm.ops.api.audit.AuditApi.SearchRequest;
import io.craton.hsm.ops.api.audit.RecordEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.PeriodOptions;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Searches the audit logs of the cluster or exported ones, and converts records for other tools. */
@Command(
        name = "search",
        description = {
            "Search the audit logs of all nodes, newest records first.",
            "If a node does not answer, its records are missing and the exit code is " + ExitCode.UNAVAILABLE + "."
        },
        footer = {
            "Examples:",
            "  craton-admin audit search --application billing --since 12h",
            "  craton-admin audit search --month last --format csv > audit.csv"
        })
final class AuditSearch extends AdminCommand {
    private static final int DEFAULT_LIMIT = 100;
    private static final int DEFAULT_FILE_LIMIT = 1_000;
    private static final int PAGE = 1_000;
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();
    private static final int BUFFER_BYTES = 64 * 1024;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Search these exported files or directories offline, oldest records first.")
    private List<Path> files = List.of();

    @Mixin
    private PeriodOptions period = new PeriodOptions();

    @Option(names = "--node", paramLabel = "NODE", description = "Only the records of this node.")
    private @Nullable String node;

    @Option(names = "--application", paramLabel = "NAME", description = "Application name, or the ID of a process.")
    private @Nullable String application;

    @Option(names = "--operator", paramLabel = "TEXT", description = "Part of an operator's name.")
    private @Nullable String operator;

    @Option(names = "--actor", paramLabel = "TEXT", description = "An application or an operator.")
    private @Nullable String actor;

    @Option(names = "--operation", paramLabel = "NAME", description = "Operation name, for example Sign or Login.")
    private @Nullable String operation;

    @Option(
            names = "--result",
            paramLabel = "RESULT",
            description = "Result, such as Success or PIN_INCORRECT. 'refused' matches every failure.")
    private @Nullable String result;

    @Option(names = "--token", paramLabel = "LABEL", description = "Token label at the time of the record.")
    private @Nullable String token;

    @Option(names = "--slot", paramLabel = "N", description = "Slot number.")
    private @Nullable Integer slot;

    @Option(
            names = "--key",
            paramLabel = "LABEL",
            description = "Key label at the time of the record, or its ID in hexadecimal.")
    private @Nullable String key;

    @Option(names = "--handle", paramLabel = "HANDLE", description = "Handle of a key or other object.")
    private @Nullable String object;

    @Option(
            names = "--changes",
            description = "Only changes, including refused ones. Hides key use, reads and sign-ins.")
    private boolean changes;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of records (default: " + DEFAULT_LIMIT + "; " + DEFAULT_FILE_LIMIT
                    + " with FILE; unlimited with --format).")
    private @Nullable Integer limit;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Print one record per line, for other tools: ${COMPLETION-CANDIDATES}.")
    private @Nullable RecordFormat format;

    private final Set<String> gaps = new LinkedHashSet<>();
    private boolean allAnswered = true;

    @Override
    public Integer call() throws CliException {
        if (limit != null && limit < 1) {
            throw new CliException(ExitCode.USAGE, "--limit must be at least 1");
        }
        try {
            if (format == null) {
                list();
            } else {
                write(format);
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot read or write: " + FileErrors.describe(e));
        }
        gaps.forEach(this::note);
        return allAnswered ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private void list() throws CliException, IOException {
        List<AuditRecord> found = new ArrayList<>();
        int maximum = limit != null ? limit : files.isEmpty() ? DEFAULT_LIMIT : DEFAULT_FILE_LIMIT;
        search(maximum, record -> found.add(record) && found.size() < maximum);
        print(found.stream().map(AuditRecord::fields).toList(), () -> table(found));
        if (found.size() >= maximum) {
            note("There may be more records: raise --limit, or set " + (files.isEmpty() ? "--until" : "--since")
                    + " to the time of the last record.");
        }
    }

    /**
     * Streams the records without holding them in memory. Always writes UTF-8, regardless of the terminal's encoding.
     */
    private void write(RecordFormat wanted) throws CliException, IOException {
        OutputStream out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES);
        long[] remaining = {limit == null ? Long.MAX_VALUE : limit};
        out.write(wanted.header().getBytes(StandardCharsets.UTF_8));
        search(remaining[0], record -> {
            out.write((wanted.text(record) + "\n").getBytes(StandardCharsets.UTF_8));
            return --remaining[0] > 0;
        });
        out.flush();
    }

    private void search(long maximum, Search.Found found) throws CliException, IOException {
        PeriodOptions.Period time = period.period(Instant.now());
        if (files.isEmpty()) {
            inCluster(time, (int) Math.min(PAGE, maximum), found);
            return;
        }
        Search.Names names = new Search.Names(application, operator, token, key);
        new Search(time.since(), time.until(), actor, operation, result, slot, object, names, changes)
                .in(
                        AuditFiles.in(files),
                        record -> (node != null && !node.equals(record.node())) || found.test(record));
    }

    private SearchRequest request(PeriodOptions.Period time, @Nullable String cursor, int pageSize) {
        return new SearchRequest(
                Objects.toString(time.since(), null),
                Objects.toString(time.until(), null),
                node,
                actor,
                application,
                operator,
                operation,
                result,
                slot,
                token,
                key,
                object,
                changes ? true : null,
                cursor,
                pageSize);
    }

    private void inCluster(PeriodOptions.Period time, int pageSize, Search.Found found)
            throws CliException, IOException {
        AdminClient client = client();
        String cursor = null;
        while (true) {
            ClusterRecords page = client.callPatiently(AuditApi.SEARCH_CLUSTER, request(time, cursor, pageSize));
            for (LogCoverage log : page.nodes()) {
                allAnswered &= log.answered();
                gaps.addAll(log.gaps());
            }
            for (RecordEntry entry : page.records()) {
                Optional<AuditRecord> record = AuditRecord.parse(entry.line().getBytes(StandardCharsets.UTF_8));
                if (record.isPresent() && !found.test(record.get())) {
                    return;
                }
            }
            if (page.next() == null) {
                return;
            }
            if (page.records().isEmpty()) {
                progress("Searching older records...");
            }
            cursor = page.next();
        }
    }

    private static String table(List<AuditRecord> found) {
        TextTable table = new TextTable(
                "TIME", "NODE", "RECORD", "ACTOR", "FROM", "OPERATION", "TOKEN", "KEY", "RESULT", "DETAILS");
        for (AuditRecord record : found) {
            table.row(
                    TIME.format(record.time()),
                    record.node(),
                    Long.toString(record.sequence()),
                    record.actorName(),
                    record.source(),
                    record.operation(),
                    record.token(),
                    record.keyLabel(),
                    record.result(),
                    record.otherDetails().stream()
                            .map(it -> it.getKey() + "=" + it.getValue().asText())
                            .collect(Collectors.joining(" ")));
        }
        return table.toString();
    }
}
