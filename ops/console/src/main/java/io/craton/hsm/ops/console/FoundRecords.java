package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The audit records on one page of the console.
 *
 * @param gaps why records may be missing
 * @param next the cursor of the next page; empty on the last
 */
public record FoundRecords(List<AuditRecord> records, List<String> gaps, String next) {
    private static final int MAX_DETAIL_CHARS = 56;

    /** @param last the last response of the API */
    static FoundRecords of(List<AuditRecord> records, JsonNode last) {
        return new FoundRecords(records, gaps(last), last.path("next").asText());
    }

    /** The gaps of all nodes in a response of the API. */
    public static List<String> gaps(JsonNode response) {
        List<String> gaps = new ArrayList<>();
        response.path("nodes").forEach(node -> node.path("gaps").forEach(gap -> gaps.add(gap.asText())));
        return gaps;
    }

    /** The details that have no column, on one line. */
    public static String details(AuditRecord record) {
        return Printable.of(record.otherDetails().stream()
                .map(it -> it.getKey() + " " + it.getValue().asText())
                .collect(Collectors.joining(", ")));
    }

    /** Their start. A longer text would take the width that the names need. */
    public static String shortDetails(AuditRecord record) {
        String all = details(record);
        return all.length() <= MAX_DETAIL_CHARS ? all : all.substring(0, MAX_DETAIL_CHARS) + "…";
    }
}
