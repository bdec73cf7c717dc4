package io.craton.hsm.ops.cluster.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What clients of the REST and gRPC APIs rely on, one fact in each line. The names of JSON schemas do not count. */
record ApiContract(SortedSet<String> lines) {
    /** Starts a line that binds clients instead of the server, so that it may go but not appear. */
    private static final String DEMAND = "client must send ";

    static ApiContract of(JsonNode openApi, FileDescriptor... files) {
        ApiContract contract = new ApiContract(new TreeSet<>());
        openApi.path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry(
                        (method, operation) -> contract.addRoute(openApi, method + " " + path, operation)));
        for (FileDescriptor file : files) {
            file.getMessageTypes().forEach(contract::addMessage);
            file.getEnumTypes().forEach(contract::addEnum);
            file.getServices().stream()
                    .flatMap(service -> service.getMethods().stream())
                    .forEach(method -> contract.lines.add(method.getFullName()
                            + (method.isClientStreaming() ? " stream " : " ")
                            + method.getInputType().getName()
                            + (method.isServerStreaming() ? " stream " : " ")
                            + method.getOutputType().getName()));
        }
        return contract;
    }

    /** The earlier promises that are gone, and the new demands on requests that existed. */
    List<String> breaks(Collection<String> earlier) {
        return Stream.concat(
                        earlier.stream().filter(line -> !line.startsWith(DEMAND) && !lines.contains(line)),
                        lines.stream()
                                .filter(line -> line.startsWith(DEMAND)
                                        && !earlier.contains(line)
                                        && earlier.contains(
                                                line.substring(DEMAND.length(), line.lastIndexOf('.')) + " object")))
                .toList();
    }

    private void addRoute(JsonNode document, String route, JsonNode operation) {
        String id = operation.path("operationId").asText();
        lines.add(id + " " + route);
        lines.add(id + " request object");
        for (JsonNode parameter : operation.path("parameters")) {
            String name = id + " request." + parameter.path("in").asText() + ":"
                    + parameter.path("name").asText();
            addSchema(document, name, parameter.path("schema"), Set.of());
            if (parameter.path("required").asBoolean()) {
                lines.add(DEMAND + name);
            }
        }
        operation
                .at("/requestBody/content")
                .forEach(body -> addSchema(document, id + " request", body.path("schema"), Set.of()));
        operation
                .path("responses")
                .forEachEntry((status, response) -> response.path("content")
                        .forEach(body -> addSchema(document, id + " " + status, body.path("schema"), Set.of())));
    }

    private void addSchema(JsonNode document, String name, JsonNode schema, Set<String> enclosing) {
        if (schema.has("$ref")) {
            String pointer = schema.path("$ref").asText().substring(1);
            Set<String> seen = new HashSet<>(enclosing);
            if (seen.add(pointer)) {
                addSchema(document, name, document.at(pointer), seen);
            }
        } else if (schema.isObject()) {
            lines.add(name + " "
                    + schema.path("format").asText(schema.path("type").asText()));
            String duty = name.contains(" request") ? DEMAND : "server sends ";
            schema.path("required").forEach(field -> lines.add(duty + name + "." + field.asText()));
            schema.path("properties")
                    .forEachEntry((field, type) -> addSchema(document, name + "." + field, type, enclosing));
            addSchema(document, name + "[]", schema.path("items"), enclosing);
            addSchema(document, name + "{}", schema.path("additionalProperties"), enclosing);
        }
    }

    private void addMessage(Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            lines.add(field.getFullName() + " = " + field.getNumber() + (field.isRepeated() ? " repeated " : " ")
                    + field.getType() + field.toProto().getTypeName());
        }
        message.getNestedTypes().forEach(this::addMessage);
        message.getEnumTypes().forEach(this::addEnum);
    }

    private void addEnum(EnumDescriptor type) {
        type.getValues().forEach(value -> lines.add(value.getFullName() + " = " + value.getNumber()));
    }
}
