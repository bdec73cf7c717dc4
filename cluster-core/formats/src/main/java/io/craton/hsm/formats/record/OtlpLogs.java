package io.craton.hsm.formats.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** An OTLP request in JSON with log records of one node. Each body is the unmodified audit record. Not thread-safe. */
public final class OtlpLogs {
    /** INFO. */
    private static final int INFORMATIONAL = 9;

    private final ObjectNode request = JsonNodeFactory.instance.objectNode();
    private final ArrayNode records;

    public OtlpLogs(String node) {
        ObjectNode logs = request.putArray("resourceLogs").addObject();
        ArrayNode resource = logs.putObject("resource").putArray("attributes");
        put(resource, "service.name", "craton-hsm");
        put(resource, "service.instance.id", node);
        ObjectNode scope = logs.putArray("scopeLogs").addObject();
        scope.putObject("scope").put("name", "audit");
        records = scope.putArray("logRecords");
    }

    public void add(AuditRecord record) {
        JsonNode actor = record.actor();
        ArrayNode attributes = add(record.time(), record.operation(), record.line());
        put(attributes, "craton.sequence", Long.toString(record.sequence()));
        put(attributes, "craton.application", actor.path("application").asText());
        put(attributes, "craton.application_name", record.applicationName());
        put(attributes, "user.name", actor.path("operator").asText());
        put(attributes, "client.address", actor.path("source").asText());
        put(attributes, "craton.slot", record.details().path("slot").asText());
        put(attributes, "craton.token", record.token());
        put(attributes, "craton.key", record.keyLabel());
        put(attributes, "craton.mechanism", record.details().path("mechanism").asText());
        put(attributes, "craton.objects", String.join(" ", record.objects()));
        put(attributes, "error.type", record.succeeded() ? "" : record.result());
    }

    /** @param note a signed checkpoint of the cluster's tree */
    public void addCheckpoint(String note, Instant now) {
        var _ = add(now, "Checkpoint", note);
    }

    /** @return the attributes of the new log record */
    private ArrayNode add(Instant time, String event, String body) {
        String nanos = Long.toString(TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano());
        ObjectNode log = records.addObject()
                .put("timeUnixNano", nanos)
                .put("observedTimeUnixNano", nanos)
                .put("severityNumber", INFORMATIONAL)
                .put("severityText", "INFO")
                .put("eventName", event);
        log.putObject("body").put("stringValue", body);
        return log.putArray("attributes");
    }

    /** Omits empty values. */
    private static void put(ArrayNode attributes, String key, String value) {
        if (!value.isEmpty()) {
            attributes.addObject().put("key", key).putObject("value").put("stringValue", value);
        }
    }

    public int size() {
        return records.size();
    }

    /** The request body. */
    public String text() {
        return request.toString();
    }
}
