package io.craton.hsm.ops.api.audit;

import io.craton.hsm.formats.record.AuditRecord;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An audit record. If both {@code application} and {@code operator} are absent, the node itself acted.
 *
 * @param application the ID of the process
 * @param line the original record, over which the hash chain is computed
 */
public record RecordEntry(
        String node,
        long sequence,
        Instant time,
        @Nullable String application,
        @Nullable String applicationName,
        @Nullable String operator,
        @Nullable String source,
        String operation,
        List<Detail> details,
        String result,
        String line) {
    public record Detail(String name, String value) {}

    public static RecordEntry of(AuditRecord record) {
        return new RecordEntry(
                record.node(),
                record.sequence(),
                record.time(),
                record.actor().path("application").textValue(),
                record.actor().path("name").textValue(),
                record.actor().path("operator").textValue(),
                record.actor().path("source").textValue(),
                record.operation(),
                record.details().properties().stream()
                        .map(it -> new Detail(it.getKey(), it.getValue().asText()))
                        .toList(),
                record.result(),
                record.line());
    }
}
