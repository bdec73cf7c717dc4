package io.craton.hsm.ops.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.Route;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the OpenAPI 3.1 document from the routes. Records become schemas, their Javadoc the descriptions, and
 * components that are not nullable are required.
 */
final class OpenApi {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final String DESCRIPTION =
            "Monitors and manages a cluster. Any node answers for all. A refusal is a problem document (RFC 9457)."
                    + " Programs should rely on the other fields of a response, and never on `words`, which says the same for people.";

    private static final Map<String, String> PARAMETERS = Map.ofEntries(
            Map.entry(AdminOperation.TOKEN, "The label of a token, or `slot:N`."),
            Map.entry("key", "The name of a key, `id:HEX`, or a handle. Write `name:NAME` if the name is a number."),
            Map.entry("application", "The ID of a process, from the list of processes."),
            Map.entry("approval", "The ID of an approval request."),
            Map.entry("backup", "The name of a backup."),
            Map.entry("component", "The name of a component of the node."),
            Map.entry("device", "The name of a device."),
            Map.entry("digest", "The SHA-256 digest of the file, in hexadecimal."),
            Map.entry("file", "A name from the list of audit files."),
            Map.entry("group", "The name of a Raft group."),
            Map.entry("name", "The name of the application or the JWT issuer."),
            Map.entry("node", "The name of a node."),
            Map.entry("object", "The handle of an object."),
            Map.entry("provider", "The name of a sign-in provider."),
            Map.entry("session", "The handle of a session."),
            Map.entry(TokenHeaders.USER_PIN, "The percent-encoded user PIN of an attended token."),
            Map.entry(TokenHeaders.PUBLIC_ONLY, "Do not log in, and see only public objects."),
            Map.entry(
                    "Idempotency-Key",
                    "A repetition with this key is not made again: at the same node, and for changes of keys at any node."
                            + " Another request with this key gets the status 422 (key-reused)."),
            Map.entry("Idempotency-Attempt", "1 at first. A repetition with a higher number is never executed."));

    private final SourceDocumentation javadoc;
    private final TreeMap<String, ObjectNode> schemas = new TreeMap<>();
    private final TreeMap<String, ObjectNode> sharedParameters = new TreeMap<>();
    private final Map<String, Class<?>> types = new HashMap<>();

    OpenApi(SourceDocumentation javadoc) {
        this.javadoc = javadoc;
    }

    ObjectNode document(List<Route<?, ?>> routes) {
        ObjectNode document = JSON.objectNode();
        document.put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "Craton HSM administration API")
                .put("description", DESCRIPTION)
                .put("version", "1");
        ArrayNode security = document.putArray("security");
        security.addObject().putArray("certificate");
        security.addObject().putArray("bearer");
        ArrayNode tags = document.putArray("tags");
        routes.stream()
                .map(OpenApi::tag)
                .sorted()
                .distinct()
                .forEach(it -> tags.addObject().put("name", it));
        ObjectNode paths = document.putObject("paths");
        for (Route<?, ?> route : routes) {
            ObjectNode path = paths.withObjectProperty(route.path());
            path.set(route.method().name().toLowerCase(Locale.ROOT), operation(route));
        }
        ObjectNode components = document.putObject("components");
        ObjectNode schemes = components.putObject("securitySchemes");
        schemes.putObject("certificate")
                .put("type", "mutualTLS")
                .put("description", "An operator's client certificate.");
        schemes.putObject("bearer")
                .put("type", "http")
                .put("scheme", "bearer")
                .put("description", "The token of a sign-in.");
        components.putObject("parameters").setAll(sharedParameters);
        components.putObject("schemas").setAll(schemas);
        return document;
    }

    private static String tag(Route<?, ?> route) {
        return route.operation().id().substring(0, route.operation().id().indexOf('.'));
    }

    private ObjectNode operation(Route<?, ?> route) {
        ObjectNode operation = JSON.objectNode();
        operation
                .put("operationId", route.operation().id())
                .put("summary", route.operation().title())
                .put("description", description(route));
        operation.putArray("tags").add(tag(route));
        if (route.access() instanceof Access.Open) {
            operation.putArray("security");
        }
        operation.set("parameters", parameters(route));
        if (route.method().hasBody()) {
            body(operation.putObject("requestBody").put("required", true), route.bodyType(), schema(route.request()));
        }
        return operation.set("responses", responses(route));
    }

    private String description(Route<?, ?> route) {
        StringJoiner text = new StringJoiner(" ");
        if (!route.method().hasBody() && route.request() != Empty.class) {
            javadoc.of(route.request()).ifPresent(text::add);
        }
        AdminOperation operation = route.operation();
        text.add(operation
                .permission()
                .map(it -> "Roles: " + roles(it) + (operation.isForTeams() ? "; also for teams." : "."))
                .orElse("Needs no sign-in."));
        if (operation.supportsApproval()) {
            text.add(operation.effects().stream()
                    .sorted()
                    .map(Effect::label)
                    .collect(Collectors.joining(", ", "Effects: ", ".")));
            text.add(
                    operation.executesOnApproval()
                            ? "The last approval executes it."
                            : "Repeat it after the last approval.");
        }
        return text.toString();
    }

    private static String roles(Permission permission) {
        List<String> roles = Stream.of(Role.values())
                .filter(role -> PermissionTable.allows(Set.of(role), permission))
                .map(Role::label)
                .toList();
        return roles.size() == Role.values().length ? "all" : String.join(", ", roles);
    }

    private ArrayNode parameters(Route<?, ?> route) {
        ArrayNode parameters = JSON.arrayNode();
        route.operation().variables().forEach(name -> parameters.add(shared(name, "path", String.class)));
        if (!route.method().hasBody()) {
            for (RecordComponent field : route.request().getRecordComponents()) {
                ObjectNode parameter = parameters
                        .addObject()
                        .put("name", field.getName())
                        .put("in", "query")
                        .put("required", isRequired(field));
                describe(parameter, field).set("schema", schema(field.getGenericType()));
            }
        }
        if (route.operation().logsIn()) {
            parameters
                    .add(shared(TokenHeaders.USER_PIN, "header", Pin.class))
                    .add(shared(TokenHeaders.PUBLIC_ONLY, "header", Boolean.class));
        }
        if (route.method().changes()) {
            parameters
                    .add(shared("Idempotency-Key", "header", String.class))
                    .add(shared("Idempotency-Attempt", "header", String.class));
        }
        return parameters;
    }

    private ObjectNode shared(String name, String in, Class<?> type) {
        ObjectNode parameter = JSON.objectNode().put("name", name).put("in", in).put("required", in.equals("path"));
        parameter.put(
                "description",
                Objects.requireNonNull(
                        PARAMETERS.get(name), "describe the parameter " + name + " in OpenApi.PARAMETERS"));
        sharedParameters.put(name, parameter.set("schema", schema(type)));
        return JSON.objectNode().put("$ref", "#/components/parameters/" + name);
    }

    private ObjectNode responses(Route<?, ?> route) {
        ObjectNode responses = JSON.objectNode();
        ObjectNode success = responses.putObject(String.valueOf(route.status())).put("description", "Success.");
        if (route.operation() == AdminOperation.API_DESCRIBE) {
            body(success, "application/json", schema(Object.class));
        } else if (route.response() == Route.Text.class) {
            body(success, "text/plain", schema(String.class));
        } else {
            body(success, "application/json", schema(route.response()));
        }
        if (route.response() == Health.class) {
            body(
                    responses.putObject("503").put("description", "The check has failed."),
                    "application/json",
                    schema(Health.class));
        }
        if (route.operation().supportsApproval()) {
            body(
                    responses.putObject("202").put("description", "The change waits for approval."),
                    "application/json",
                    schema(PendingApproval.class));
        }
        body(
                responses.putObject("default").put("description", "The request was refused, or has failed."),
                Problem.CONTENT_TYPE,
                schema(Problem.class));
        return responses;
    }

    private static void body(ObjectNode owner, String contentType, ObjectNode schema) {
        owner.putObject("content").putObject(contentType).set("schema", schema);
    }

    private static ObjectNode typed(String type) {
        return JSON.objectNode().put("type", type);
    }

    private ObjectNode schema(Type type) {
        if (type == String.class) {
            return typed("string");
        } else if (type == Pin.class) {
            return typed("string").put("format", "password").put("writeOnly", true);
        } else if (type == Instant.class) {
            return typed("string").put("format", "date-time");
        } else if (type == boolean.class || type == Boolean.class) {
            return typed("boolean");
        } else if (type == int.class || type == Integer.class) {
            return typed("integer").put("format", "int32");
        } else if (type == long.class || type == Long.class) {
            return typed("integer").put("format", "int64");
        } else if (type == double.class) {
            return typed("number").put("format", "double");
        } else if (type == Object.class) {
            return JSON.objectNode();
        } else if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return typed("array").set("items", schema(list.getActualTypeArguments()[0]));
        } else if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
            return typed("object").set("additionalProperties", schema(map.getActualTypeArguments()[1]));
        } else if (type instanceof Class<?> named && (named.isRecord() || named.isEnum())) {
            return reference(named);
        }
        throw new IllegalArgumentException("no OpenAPI schema for " + type);
    }

    private ObjectNode reference(Class<?> type) {
        String name = nameOf(type);
        Class<?> known = types.putIfAbsent(name, type);
        if (known == null) {
            schemas.put(name, type.isEnum() ? enumeration(type) : object(type));
        } else if (known != type) {
            throw new IllegalArgumentException(known + " and " + type + " would both be the schema " + name);
        }
        return JSON.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    private ObjectNode enumeration(Class<?> type) {
        ObjectNode schema = typed("string");
        ArrayNode values = schema.putArray("enum");
        StringJoiner description = new StringJoiner("\n\n");
        javadoc.of(type).ifPresent(description::add);
        for (Object constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name();
            values.add(ApiJson.text(name));
            javadoc.of(type, name).ifPresent(it -> description.add("`" + ApiJson.text(name) + "`: " + it));
        }
        return description.length() == 0 ? schema : schema.put("description", description.toString());
    }

    private ObjectNode object(Class<?> record) {
        ObjectNode object = typed("object");
        javadoc.of(record).ifPresent(it -> object.put("description", it));
        ObjectNode properties = object.putObject("properties");
        for (RecordComponent field : record.getRecordComponents()) {
            properties.set(field.getName(), describe(schema(field.getGenericType()), field));
            if (isRequired(field)) {
                object.withArrayProperty("required").add(field.getName());
            }
        }
        return object;
    }

    private ObjectNode describe(ObjectNode owner, RecordComponent field) {
        javadoc.of(field.getDeclaringRecord(), field.getName()).ifPresent(it -> owner.put("description", it));
        return owner;
    }

    /** A nested type gets the subject of its enclosing type as a prefix, without repeating a word. */
    private static String nameOf(Class<?> type) {
        Class<?> enclosing = type.getEnclosingClass();
        String subject =
                enclosing == null ? "" : enclosing.getSimpleName().replaceAll("(View|Api|Entry|Document|Page|s)$", "");
        String name = type.getSimpleName();
        return name.contains(subject) ? name : (subject + name).replaceAll("([A-Z][a-z]+)\\1", "$1");
    }

    /** Sentences are no part of the contract. */
    private static boolean isRequired(RecordComponent field) {
        return !field.getAnnotatedType().isAnnotationPresent(Nullable.class)
                && !field.getName().equals("words");
    }
}
