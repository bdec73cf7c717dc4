package io.craton.hsm.formats.log;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A filter for audit records. Null fields match everything.
 *
 * @param since the earliest time, inclusive
 * @param until the latest time, exclusive
 * @param actor the name or ID of an application, or part of an operator's name
 * @param operation the operation name, case-insensitive, for example {@code sign}
 * @param result the result, case-insensitive, for example {@code PIN_INCORRECT}; {@code refused} for all but success
 * @param object the handle of an object that was used or created
 * @param onlyChanges see {@link RecordedChanges}
 */
public record Search(
        @Nullable Instant since,
        @Nullable Instant until,
        @Nullable String actor,
        @Nullable String operation,
        @Nullable String result,
        @Nullable Integer slot,
        @Nullable String object,
        Names names,
        boolean onlyChanges) {

    /** A filter for changes and other records alike. */
    public Search(
            @Nullable Instant since,
            @Nullable Instant until,
            @Nullable String actor,
            @Nullable String operation,
            @Nullable String result,
            @Nullable Integer slot,
            @Nullable String object,
            Names names) {
        this(since, until, actor, operation, result, slot, object, names, false);
    }
    /** The operations that read the log, which are audited too. */
    private static final Set<String> LOG_READS = Set.of(
            AdminOperation.AUDIT_SEARCH.id(),
            AdminOperation.AUDIT_SEARCH_CLUSTER.id(),
            AdminOperation.AUDIT_KEY_USAGE.id(),
            AdminOperation.AUDIT_LIST_FILES.id(),
            AdminOperation.AUDIT_READ_FILE.id(),
            AdminOperation.AUDIT_FOLLOW.id());

    /**
     * Filters for the names in a record. They match the name at the time of the record.
     *
     * @param application the name or ID of an application
     * @param operator part of an operator's name
     * @param token the label of a token
     * @param key the label of an object, or its CKA_ID in hexadecimal
     */
    public record Names(
            @Nullable String application,
            @Nullable String operator,
            @Nullable String token,
            @Nullable String key) {
        public static final Names ANY = new Names(null, null, null, null);

        boolean match(AuditRecord record) {
            return (application == null || isByApplication(record, application))
                    && (operator == null || isByOperator(record, operator))
                    && (token == null || token.equals(record.token()))
                    && (key == null || concerns(record, Printable.shortened(key)));
        }

        private static boolean concerns(AuditRecord record, String key) {
            return record.newLabel().equals(key)
                    || record.keyLabel().equals(key)
                    || record.namedObjects().stream()
                            .anyMatch(it -> it.label().equals(key) || it.id().equalsIgnoreCase(key));
        }
    }

    /** Receives records one at a time. */
    @FunctionalInterface
    public interface Found {
        /** Returns false to stop the search. */
        boolean test(AuditRecord record) throws IOException;
    }

    /**
     * Passes matching records to {@code found}, file by file, until it returns false. Skips lines that are not records.
     */
    public void in(List<Path> files, Found found) throws IOException {
        for (Path file : files) {
            try (Lines lines = Lines.of(file)) {
                for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                    Optional<AuditRecord> record = AuditRecord.parse(line.get()).filter(this::matches);
                    if (record.isPresent() && !found.test(record.get())) {
                        return;
                    }
                }
            }
        }
    }

    /** Whether the record matches this filter. */
    boolean matches(AuditRecord record) {
        return covers(record.time()) && matchesContent(record);
    }

    boolean covers(Instant time) {
        return (since == null || !time.isBefore(since)) && (until == null || time.isBefore(until));
    }

    /** Whether the actor, operation and result match, of the record or of one of its steps. */
    boolean matchesContent(AuditRecord record) {
        return matchesPart(record)
                || (record.fields().has("steps") && record.steps().stream().anyMatch(this::matchesPart));
    }

    private boolean matchesPart(AuditRecord record) {
        return (operation == null || operation.equalsIgnoreCase(record.operation()))
                && (result == null
                        || result.equalsIgnoreCase(record.result())
                        || result.equalsIgnoreCase("refused") && !record.succeeded())
                && (slot == null || record.slot() == slot)
                && (object == null || record.objects().contains(object))
                && (actor == null || isByApplication(record, actor) || isByOperator(record, actor))
                && (!onlyChanges || RecordedChanges.include(record))
                && names.match(record);
    }

    /** Searches of a live log hide permitted reads of the log, unless the filter asks for that operation. */
    boolean hides(AuditRecord record) {
        return operation == null && !record.result().equals("NOT_ALLOWED") && LOG_READS.contains(record.operation());
    }

    private static boolean isByApplication(AuditRecord record, String application) {
        return record.applicationName().equals(application)
                || record.actor().path("application").asText().equals(application);
    }

    private static boolean isByOperator(AuditRecord record, String part) {
        return record.actor().path("operator").asText().contains(part);
    }
}
