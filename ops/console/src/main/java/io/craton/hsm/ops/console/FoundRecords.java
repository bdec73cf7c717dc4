package io.craton.hsm.ops.console;

import io.craton.hsm.core.Printable;
import io.craton.hsm.formats.query.LogCoverage;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.ops.console.page.Chart;
import io.craton.hsm.ops.console.page.Format;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One page of the results of an audit search.
 *
 * @param gaps why records may be missing
 * @param next the cursor of the next page; empty on the last
 */
public record FoundRecords(List<AuditRecord> records, List<String> gaps, String next) {
    private static final int MAX_DETAIL_CHARS = 56;

    /** The gaps in the logs of all nodes. */
    public static List<String> gaps(List<LogCoverage> nodes) {
        return nodes.stream().flatMap(node -> node.gaps().stream()).toList();
    }

    /** The records over time. There must be at least one. */
    public Chart histogram() {
        return Chart.histogram(
                "Records", records.stream().map(AuditRecord::time).toList());
    }

    /** What the histogram covers. */
    public String coverage() {
        String count = Format.count(records.size());
        if (!next.isEmpty()) {
            return "Only the newest " + count + " matching records; older ones are not counted";
        }
        return gaps.isEmpty() ? "All matching records: " + count : count + " found; the logs are incomplete";
    }

    /** The start of the details, without the slot, handle and ID of what the columns name. */
    public static String details(AuditRecord record) {
        Set<String> repeated = new HashSet<>();
        if (!record.token().isEmpty()) {
            repeated.add("slot");
        }
        record.namedObjects().stream()
                .filter(it -> !it.label().isEmpty())
                .forEach(it -> repeated.addAll(List.of(it.role(), it.role() + AuditRecord.ID)));
        String all = Printable.of(record.otherDetails().stream()
                .filter(it -> !repeated.contains(it.getKey())
                        && !it.getValue().asText().isEmpty())
                .map(it -> it.getKey().replace('_', ' ') + ": " + it.getValue().asText())
                .collect(Collectors.joining(", ")));
        return all.length() <= MAX_DETAIL_CHARS ? all : all.substring(0, MAX_DETAIL_CHARS) + "…";
    }

    /** All fields, as indented JSON without invisible characters. */
    public static String whole(AuditRecord record) {
        return record.fields().toPrettyString().lines().map(Printable::of).collect(Collectors.joining("\n"));
    }
}
