package io.craton.hsm.formats.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.AuditEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A parsed audit record. Callers must not modify {@code fields} or {@code details}.
 *
 * @param line the original line without its terminator; the hash chain is computed over it
 * @param fields the parsed JSON
 * @param operation the name of the operation
 * @param details the details of the operation
 */
public record AuditRecord(String line, JsonNode fields, Instant time, String operation, ObjectNode details) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The end of the name of the detail with an object's label; see {@link #prefix}. */
    public static final String LABEL = "_label";

    /** The same for its CKA_ID. */
    public static final String ID = "_id";

    /** The detail with the label that a change gives to an object. */
    public static final String NEW_LABEL = "new_label";

    /** The detail with the name of the key that a request is about, if the record has no object with a label. */
    public static final String KEY_NAME = "key_name";

    /**
     * An object in a record. Its label and ID are empty if it has none, or if the record does not have them.
     *
     * @param role the detail that contains its handle
     */
    public record Named(String role, String handle, String label, String id) {}

    /** The details that contain object handles. */
    private static final List<String> OBJECTS =
            List.of("key", "other_keys", "object", "objects", "source", "public_key", "private_key");

    /** Returns empty if the line is not a record. Does not verify the hash chain. */
    public static Optional<AuditRecord> parse(byte[] line) {
        try {
            JsonNode fields = JSON.readTree(line);
            return of(
                    new String(line, StandardCharsets.UTF_8),
                    fields,
                    Instant.parse(fields.path("time").asText()));
        } catch (IOException | DateTimeException e) {
            // Files can contain other kinds of lines, and detecting tampering is left to verification.
            return Optional.empty();
        }
    }

    private static Optional<AuditRecord> of(String line, JsonNode fields, Instant time) {
        JsonNode operation = fields.path("operation");
        if (operation.size() != 1) {
            return Optional.empty();
        }
        return operation.properties().stream()
                .findFirst()
                .flatMap(only -> only.getValue() instanceof ObjectNode details
                        ? Optional.of(new AuditRecord(line, fields, time, only.getKey(), details))
                        : Optional.empty());
    }

    /**
     * What the request has done on tokens, each as a record with its own operation and result, and with the other fields
     * of this one. That is this record itself, unless it has steps or is an operator's request.
     */
    public List<AuditRecord> steps() {
        if (!(fields.path("steps") instanceof ArrayNode steps && fields instanceof ObjectNode whole)) {
            return isAdminOperation() ? List.of() : List.of(this);
        }
        return steps.valueStream()
                .flatMap(step -> step instanceof ObjectNode own ? Stream.of(own) : Stream.empty())
                .flatMap(step -> {
                    ObjectNode merged = JSON.createObjectNode().setAll(whole);
                    merged.setAll(step);
                    return of(line, merged.without("steps"), time).stream();
                })
                .toList();
    }

    /** The {@link #steps}, and then the request itself if it is an operator's. Nothing is in it twice. */
    public List<AuditRecord> parts() {
        return isAdminOperation()
                ? Stream.concat(steps().stream(), Stream.of(this)).toList()
                : steps();
    }

    private boolean isAdminOperation() {
        return AdminOperation.named(operation).isPresent();
    }

    /** How often the request has done this step. */
    public int count() {
        return fields.path("count").asInt(1);
    }

    public String node() {
        return fields.path("node").asText();
    }

    /** The record's sequence number in its node's log. */
    public long sequence() {
        return fields.path("sequence").asLong();
    }

    /** An object with {@code application} and {@code name}, {@code operator}, or {@code node}. */
    public JsonNode actor() {
        return fields.path("actor");
    }

    public String result() {
        return fields.path("result").asText();
    }

    public boolean succeeded() {
        return result().equals(AuditEntry.SUCCESS);
    }

    /** Whether this is a change that may or may not have been made. */
    public boolean hasUnknownOutcome() {
        return result().equals(AuditEntry.UNKNOWN);
    }

    /** Whether the operation is one with which an application creates, changes or deletes something. */
    public boolean changesToken() {
        return slot() >= 0 && OcsfEvent.isChange(operation);
    }

    /** The request ID; empty if the record was not caused by a request. */
    public String request() {
        return fields.path("request").asText();
    }

    /** The handles of all objects that were used or created. */
    public List<String> objects() {
        return namedObjects().stream().map(Named::handle).toList();
    }

    /** All objects that were used or created. The key that performed the operation is first. */
    public List<Named> namedObjects() {
        List<Named> all = new ArrayList<>();
        for (String role : OBJECTS) {
            String[] handles = details.path(role).asText().split(" ", -1);
            for (int i = 0; i < handles.length && !handles[i].isEmpty(); i++) {
                String prefix = prefix(role, i);
                all.add(new Named(
                        role,
                        handles[i],
                        details.path(prefix + LABEL).asText(),
                        details.path(prefix + ID).asText()));
            }
        }
        return all;
    }

    /** The start of the names of the details that describe one of the handles in the detail {@code role}. */
    public static String prefix(String role, int index) {
        return index == 0 ? role : role + "_" + (index + 1);
    }

    /** The label of the first object that has one, or else the name that the request gave. May be empty. */
    public String keyLabel() {
        return namedObjects().stream()
                .map(Named::label)
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElse(details.path(KEY_NAME).asText());
    }

    /** Empty unless the operation sets a label. */
    public String newLabel() {
        return details.path(NEW_LABEL).asText();
    }

    /** Empty if no application acted. */
    public String applicationName() {
        return actor().path("name").asText();
    }

    /** The application or operator, or the ID of the process if the record has no name. */
    public String actorName() {
        if (actor().has("operator")) {
            return actor().path("operator").asText().isEmpty()
                    ? "unknown"
                    : actor().path("operator").asText();
        }
        return applicationName().isEmpty() ? actor().path("application").asText("the node") : applicationName();
    }

    /** The details for a table that has columns for {@link #token} and {@link #keyLabel}. */
    public List<Map.Entry<String, JsonNode>> otherDetails() {
        String label = keyLabel();
        return details.properties().stream()
                .filter(it -> !it.getKey().equals("token") && !it.getKey().equals(KEY_NAME))
                .filter(it ->
                        !it.getKey().equals("fips_approved") || it.getValue().asBoolean())
                .filter(it -> !it.getKey().endsWith(LABEL)
                        || it.getKey().equals(NEW_LABEL)
                        || !it.getValue().asText().equals(label))
                .toList();
    }

    /** For example {@code vault} or {@code console}; empty if the record has none. */
    public String interfaceName() {
        return actor().path("interface").asText();
    }

    /** The address or local user of the actor; empty if the record has none. */
    public String source() {
        return actor().path("source").asText();
    }

    /** The source if it is an IP address, otherwise empty. */
    String address() {
        return source().matches("[0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F:.]*(%.+)?") ? source() : "";
    }

    /** The slot number, or -1. */
    public int slot() {
        return details.path("slot").asInt(-1);
    }

    /** The label of the token; empty if the record has none. */
    public String token() {
        return details.path("token").asText();
    }
}
