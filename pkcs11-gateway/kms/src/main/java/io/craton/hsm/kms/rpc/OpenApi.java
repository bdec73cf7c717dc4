package io.craton.hsm.kms.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Timestamp;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import io.craton.hsm.kms.rpc.v1.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Derives the OpenAPI 3.1 document from the routes and their messages. */
final class OpenApi {
    private final ObjectNode root = JsonNodeFactory.instance.objectNode();

    private OpenApi() {
        root.put("openapi", "3.1.0")
                .putObject("info")
                .put("title", "Craton HSM KMS API")
                .put("version", "1");
        ArrayNode security = root.putArray("security");
        security.addObject().putArray("bearer");
        security.addObject().putArray("certificate");
        root.putObject("paths");
        ObjectNode schemes = root.putObject("components").putObject("securitySchemes");
        schemes.putObject("bearer").put("type", "http").put("scheme", "bearer");
        schemes.putObject("certificate").put("type", "mutualTLS");
    }

    static byte[] of(List<RestRoute> routes) {
        OpenApi document = new OpenApi();
        routes.forEach(document::add);
        return document.root.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void add(RestRoute route) {
        MethodDescriptor rpc = route.method().descriptor();
        ObjectNode operation = root.withObjectProperty("paths")
                .withObjectProperty(route.template().replace("=**", ""))
                .putObject(route.verb().toLowerCase(Locale.ROOT))
                .put("operationId", rpc.getName())
                .put("summary", rpc.getOptions().getExtension(KmsProto.summary));
        ArrayNode parameters = operation.putArray("parameters");
        for (FieldDescriptor field : rpc.getInputType().getFields()) {
            boolean isInPath = route.variables().contains(field.getName());
            if (isInPath || !route.hasBody()) {
                ObjectNode parameter = parameters
                        .addObject()
                        .put("name", isInPath ? field.getName() : field.getJsonName())
                        .put("in", isInPath ? "path" : "query")
                        .put("required", isInPath);
                describe(field, parameter.putObject("schema"));
            }
        }
        if (route.hasBody()) {
            content(operation.putObject("requestBody").put("required", true), "application/json", rpc.getInputType());
        }
        ObjectNode responses = operation.putObject("responses");
        content(responses.putObject("200").put("description", "Done."), "application/json", rpc.getOutputType());
        content(
                responses.putObject("default").put("description", "Refused."),
                Problems.CONTENT_TYPE,
                Problem.getDescriptor());
    }

    private void content(ObjectNode owner, String mediaType, Descriptor type) {
        refer(type, owner.putObject("content").putObject(mediaType).putObject("schema"));
    }

    private void refer(Descriptor type, ObjectNode schema) {
        if (type.equals(Timestamp.getDescriptor())) {
            schema.put("type", "string").put("format", "date-time");
            return;
        }
        schema.put("$ref", "#/components/schemas/" + type.getName());
        ObjectNode schemas = root.withObjectProperty("components").withObjectProperty("schemas");
        if (!schemas.has(type.getName())) {
            ObjectNode properties =
                    schemas.putObject(type.getName()).put("type", "object").putObject("properties");
            type.getFields().forEach(field -> describe(field, properties.putObject(field.getJsonName())));
        }
    }

    private void describe(FieldDescriptor field, ObjectNode whole) {
        ObjectNode schema = field.isRepeated() ? whole.put("type", "array").putObject("items") : whole;
        switch (field.getType()) {
            case STRING -> schema.put("type", "string");
            case BYTES -> schema.put("type", "string").put("format", "byte").put("contentEncoding", "base64");
            case BOOL -> schema.put("type", "boolean");
            case UINT32 -> schema.put("type", "integer").put("format", "int32").put("minimum", 0);
            case ENUM -> {
                ArrayNode names = schema.put("type", "string").putArray("enum");
                field.getEnumType().getValues().forEach(it -> names.add(it.getName()));
            }
            case MESSAGE -> refer(field.getMessageType(), schema);
            default -> throw new IllegalStateException("the encodings do not support the type of " + field);
        }
    }
}
