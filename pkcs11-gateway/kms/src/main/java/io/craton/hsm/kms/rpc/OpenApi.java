package io.craton.hsm.kms.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Timestamp;
import io.craton.hsm.kms.rpc.v1.GetKeyRequest;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import io.craton.hsm.kms.rpc.v1.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Derives the OpenAPI 3.1 document from the routes, messages and comments of {@code kms.proto}. */
final class OpenApi {
    private final ObjectNode root = JsonNodeFactory.instance.objectNode();

    private OpenApi() {
        root.put("openapi", "3.1.0")
                .putObject("info")
                .put("title", "Craton HSM KMS API")
                .put("description", ProtoComments.of(RpcMethod.SERVICE))
                .put("version", "1");
        ArrayNode security = root.putArray("security");
        security.addObject().putArray("bearer");
        security.addObject().putArray("certificate");
        root.putArray("tags");
        root.putObject("paths");
        ObjectNode schemes = root.putObject("components").putObject("securitySchemes");
        schemes.putObject("bearer")
                .put("type", "http")
                .put("scheme", "bearer")
                .put("description", "An API token or a JWT of the application.");
        schemes.putObject("certificate")
                .put("type", "mutualTLS")
                .put("description", "A client certificate of the application.");
    }

    static byte[] document() {
        OpenApi document = new OpenApi();
        RpcMethod.byTag().forEach((tag, methods) -> {
            document.root.withArrayProperty("tags").addObject().put("name", tag);
            methods.forEach(method -> document.add(tag, RestRoute.of(method)));
        });
        return document.root.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void add(String tag, RestRoute route) {
        MethodDescriptor rpc = route.method().descriptor();
        ObjectNode operation = root.withObjectProperty("paths")
                .withObjectProperty(route.template().replace("=**", ""))
                .putObject(route.verb().toLowerCase(Locale.ROOT))
                .put("operationId", rpc.getName())
                .put("summary", rpc.getOptions().getExtension(KmsProto.summary))
                .put("description", ProtoComments.of(rpc));
        operation.putArray("tags").add(tag);
        ArrayNode parameters = operation.putArray("parameters");
        for (FieldDescriptor field : rpc.getInputType().getFields()) {
            boolean isInPath = route.variables().contains(field.getName());
            if (isInPath || !route.hasBody()) {
                ObjectNode parameter = parameters
                        .addObject()
                        .put("name", isInPath ? field.getName() : field.getJsonName())
                        .put("in", isInPath ? "path" : "query")
                        .put("required", isInPath);
                addType(field, described(parameter, comment(field)).putObject("schema"));
            }
        }
        if (route.hasBody()) {
            content(operation.putObject("requestBody").put("required", true), "application/json", rpc.getInputType());
        }
        ObjectNode responses = operation.putObject("responses");
        content(responses.putObject("200").put("description", "Success."), "application/json", rpc.getOutputType());
        content(
                responses.putObject("default").put("description", "The request was refused, or has failed."),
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
        define(type, schema, definition -> {
            ObjectNode properties = described(definition, ProtoComments.of(type))
                    .put("type", "object")
                    .putObject("properties");
            for (FieldDescriptor field : type.getFields()) {
                addType(field, described(properties.putObject(field.getJsonName()), comment(field)));
            }
        });
    }

    private void refer(EnumDescriptor type, ObjectNode schema) {
        define(type, schema, definition -> {
            String values = type.getValues().stream()
                    .filter(it -> !ProtoComments.of(it).isEmpty())
                    .map(it -> "\n\n`" + it.getName() + "`: " + ProtoComments.of(it))
                    .collect(Collectors.joining());
            ArrayNode names = described(definition, ProtoComments.of(type) + values)
                    .put("type", "string")
                    .putArray("enum");
            type.getValues().forEach(it -> names.add(it.getName()));
        });
    }

    /** Makes the schema refer to a component, which is defined on its first use. */
    private void define(GenericDescriptor type, ObjectNode schema, Consumer<ObjectNode> definition) {
        schema.put("$ref", "#/components/schemas/" + type.getName());
        ObjectNode schemas = root.withObjectProperty("components").withObjectProperty("schemas");
        if (!schemas.has(type.getName())) {
            definition.accept(schemas.putObject(type.getName()));
        }
    }

    /** The fields that all requests have in common are described once, in GetKeyRequest. */
    private static String comment(FieldDescriptor field) {
        FieldDescriptor common = GetKeyRequest.getDescriptor().findFieldByName(field.getName());
        String own = ProtoComments.of(field);
        return own.isEmpty() && common != null ? ProtoComments.of(common) : own;
    }

    private static ObjectNode described(ObjectNode node, String description) {
        return description.isEmpty() ? node : node.put("description", description);
    }

    private void addType(FieldDescriptor field, ObjectNode whole) {
        ObjectNode schema = field.isRepeated() ? whole.put("type", "array").putObject("items") : whole;
        switch (field.getType()) {
            case STRING -> schema.put("type", "string");
            case BYTES -> schema.put("type", "string").put("format", "byte").put("contentEncoding", "base64");
            case BOOL -> schema.put("type", "boolean");
            case UINT32 -> schema.put("type", "integer").put("format", "int32").put("minimum", 0);
            case ENUM -> refer(field.getEnumType(), schema);
            case MESSAGE -> refer(field.getMessageType(), schema);
            default -> throw new IllegalStateException("the encodings do not support the type of " + field);
        }
    }
}
