package io.craton.hsm.formats.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.HttpMethod;
import java.util.Set;

/**
 * Formats a record as an Open Cybersecurity Schema Framework (OCSF) event. Logins and logouts are Authentication
 * (3002); everything else is API Activity (6003). Details without an OCSF field go into {@code unmapped}.
 */
final class OcsfEvent {
    static final String VERSION = "1.4.0";

    private static final int OTHER = 99;
    private static final int INFORMATIONAL = 1;
    private static final int UNKNOWN = 0;
    private static final int SUCCESS = 1;
    private static final int FAILURE = 2;

    private static final Set<String> LOGINS = Set.of("Login", "SignIn");
    private static final Set<String> CREATE = Set.of(
            "InitToken",
            "CreateObject",
            "CopyObject",
            "GenerateKey",
            "GenerateKeyPair",
            "UnwrapKey",
            "AdoptKey",
            "DeriveKey",
            "EncapsulateKey",
            "DecapsulateKey",
            "RotateKey",
            "AddKeyVersion");
    private static final Set<String> UPDATE = Set.of(
            "InitPIN",
            "SetPIN",
            "SetAttributeValue",
            "SetKeyState",
            "DisableKey",
            "EditKey",
            "ChangeSetting",
            "RepeatKeyEdit",
            "EnableKey",
            "RepeatKeyState",
            "SetKeyLimits",
            "RemoveKeyLimits",
            "AllocateKeyUses",
            "UseKeyCopy",
            "CompleteRotation",
            "UndoRotation",
            "RenameKey",
            "AssignAlias",
            "SetRotationSchedule",
            "RemoveRotationSchedule",
            "ScheduleKeyDeletion",
            "CancelKeyDeletion",
            "UndeleteKey",
            "ReplaceCertificates",
            "SetStatefulSigning");
    private static final Set<String> DELETE = Set.of("DestroyObject", "DestroyKey", "PurgeKey", "DeleteAuditRecords");

    /** The OCSF category, class and activity of an event. */
    private record Kind(int category, String categoryName, int type, String typeName, int activity, String name) {
        static Kind of(String operation) {
            if (LOGINS.contains(operation)) {
                return authentication(1, "Logon");
            }
            return operation.equals("Logout") ? authentication(2, "Logoff") : call(operation);
        }

        private static Kind authentication(int activity, String name) {
            return new Kind(3, "Identity & Access Management", 3002, "Authentication", activity, name);
        }

        /** The API's own routes are named by their method. */
        private static Kind call(String operation) {
            if (CREATE.contains(operation)) {
                return call(1, "Create");
            }
            HttpMethod method =
                    AdminOperation.named(operation).map(AdminOperation::method).orElse(null);
            if (method == HttpMethod.GET) {
                return call(2, "Read");
            }
            if (UPDATE.contains(operation) || method == HttpMethod.PUT) {
                return call(3, "Update");
            }
            return DELETE.contains(operation) || method == HttpMethod.DELETE
                    ? call(4, "Delete")
                    : call(OTHER, operation);
        }

        private static Kind call(int activity, String name) {
            return new Kind(6, "Application Activity", 6003, "API Activity", activity, name);
        }

        boolean isAuthentication() {
            return type == 3002;
        }
    }

    private OcsfEvent() {}

    /** Whether an operation of an application creates, changes or deletes something. */
    static boolean isChange(String operation) {
        return CREATE.contains(operation) || UPDATE.contains(operation) || DELETE.contains(operation);
    }

    static ObjectNode of(AuditRecord record) {
        Kind kind = Kind.of(record.operation());
        ObjectNode event = JsonNodeFactory.instance
                .objectNode()
                .put("category_uid", kind.category())
                .put("category_name", kind.categoryName())
                .put("class_uid", kind.type())
                .put("class_name", kind.typeName())
                .put("activity_id", kind.activity())
                .put("activity_name", kind.name())
                .put("type_uid", 100L * kind.type() + kind.activity())
                .put("type_name", kind.typeName() + ": " + (kind.activity() == OTHER ? "Other" : kind.name()))
                .put("severity_id", INFORMATIONAL)
                .put("time", record.time().toEpochMilli())
                .put("status_id", record.hasUnknownOutcome() ? UNKNOWN : record.succeeded() ? SUCCESS : FAILURE)
                .put("status_code", record.result());
        event.set("metadata", metadata(record));
        event.set("actor", actor(record.actor(), record.node()));
        event.set("src_endpoint", source(record));
        event.putObject("dst_endpoint").put("hostname", record.node());
        if (kind.isAuthentication()) {
            event.set("user", subject(record));
        } else {
            event.set("api", api(record));
            ArrayNode resources = event.putArray("resources");
            record.namedObjects()
                    .forEach(object -> putUnlessEmpty(
                            resources.addObject().put("uid", object.handle()).put("type", "object"),
                            "name",
                            object.label()));
        }
        event.set("unmapped", record.details());
        return event.put("raw_data", record.line());
    }

    private static ObjectNode metadata(AuditRecord record) {
        ObjectNode metadata = JsonNodeFactory.instance
                .objectNode()
                .put("version", VERSION)
                .put("uid", record.node() + "/" + record.sequence())
                .put("sequence", record.sequence())
                .put("log_name", "audit")
                .put("log_provider", record.node())
                .put("original_time", record.fields().path("time").asText());
        metadata.putObject("product").put("name", "Craton HSM").put("vendor_name", "Craton");
        return metadata;
    }

    private static ObjectNode actor(JsonNode actor, String node) {
        ObjectNode who = JsonNodeFactory.instance.objectNode();
        if (actor.has("application")) {
            who.putObject("process").put("uid", actor.path("application").asText());
            putUnlessEmpty(who, "app_name", actor.path("name").asText());
        } else if (actor.has("operator")) {
            who.set("user", user(actor.path("operator").asText()));
        } else {
            who.putObject("process").put("name", "craton-hsm").put("uid", node);
        }
        return who;
    }

    private static ObjectNode user(String name) {
        return JsonNodeFactory.instance.objectNode().put("name", name.isEmpty() ? "unknown" : name);
    }

    private static ObjectNode source(AuditRecord record) {
        ObjectNode source = JsonNodeFactory.instance.objectNode();
        String address = record.address();
        if (record.actor().has("application")) {
            source.put("uid", record.actor().path("application").asText());
        } else if (address.isEmpty()) {
            source.put("hostname", record.node());
        }
        putUnlessEmpty(source, "svc_name", record.interfaceName());
        putUnlessEmpty(source, address.isEmpty() ? "name" : "ip", record.source());
        return source;
    }

    private static void putUnlessEmpty(ObjectNode object, String name, String value) {
        if (!value.isEmpty()) {
            object.put(name, value);
        }
    }

    /** The user who logs in: an operator, or one of a token's two roles. */
    private static ObjectNode subject(AuditRecord record) {
        return record.actor().has("operator")
                ? user(record.actor().path("operator").asText())
                : user(record.details().path("role").asText("USER"));
    }

    private static ObjectNode api(AuditRecord record) {
        ObjectNode api = JsonNodeFactory.instance.objectNode().put("operation", record.operation());
        if (!record.request().isEmpty()) {
            api.putObject("request").put("uid", record.request());
        }
        api.putObject("response").put("message", record.result());
        return api;
    }
}
