package io.craton.hsm.ops.route.authority;

import static java.util.Map.entry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.route.Route;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request that an attacker could make. Every route gets one, whose path and required fields are filled in by their
 * names, so a new operation is tried without a change here. Words such as {@code $TOKEN} are replaced by {@link World}.
 *
 * @param fields JSON with single quotes: the path variables, and the query or body
 */
record Call(AdminOperation operation, String fields) {
    static final ObjectMapper JSON = new ObjectMapper();

    /** As JSON. */
    private static final Map<String, String> BY_NAME = Map.ofEntries(
            entry("token", "'$TOKEN'"),
            entry("key", "'$KEY'"),
            entry("object", "'$OBJECT'"),
            entry("name", "'$APP'"),
            entry("application", "'$APP'"),
            entry("serial", "'$SERIAL'"),
            entry("certificate", "'$CERTIFICATE'"),
            entry("search", "'key'"),
            entry("label", "'new'"),
            entry("soPin", "'$PIN'"),
            entry("userPin", "'$PIN'"),
            entry("newPin", "'another PIN'"),
            entry("pin", "'user'"),
            entry("provider", "'corp'"),
            entry("roles", "['viewer']"),
            entry("rules", "[{'effect':'access','approvers':0}]"),
            entry("grant", "'slot=$SLOT keys=all allow=use,export,destroy'"),
            entry("interfaces", "['vault']"),
            entry("issuer", "'https://127.0.0.1:1'"),
            entry("audience", "'hsm'"),
            entry("type", "'aes'"),
            entry("format", "'raw'"),
            entry("reason", "'none'"),
            entry("subject", "'CN=mallory'"),
            entry("after", "'7d'"),
            entry("every", "'30d'"),
            entry("operation", "'sign'"),
            entry("kind", "'deletion-protection'"),
            entry("unattended", "false"),
            entry("enabled", "false"),
            entry("minPinLength", "5"),
            entry("node", "'n1'"),
            entry("group", "'g1'"),
            entry("draining", "true"),
            entry("force", "true"),
            entry("host", "'127.0.0.1'"),
            entry("raftPort", "1"),
            entry("actorPort", "2"),
            entry("level", "'info'"),
            entry("method", "'file'"),
            entry("digest", "'" + "0".repeat(64) + "'"),
            entry("session", "'1'"));

    /** Replace the plain request of their operations, where optional fields or other values matter. */
    private static final List<Call> CHOSEN = List.of(
            new Call(AdminOperation.APPLICATION_CREATE, "{'name':'mine'}"),
            new Call(AdminOperation.APPLICATION_SET, "{'addCredentials':['cn:mallory']}"),
            new Call(AdminOperation.APPLICATION_SET, "{'removeCredentials':['cn:$APP']}"),
            new Call(
                    AdminOperation.APPLICATION_SET,
                    "{'removeCredentials':['cn:$APP'],'addCredentials':['cn:mallory']}"),
            new Call(AdminOperation.APPLICATION_SET, "{'interfaces':['vault','aws']}"),
            new Call(AdminOperation.APPLICATION_GRANT, "{}"),
            new Call(AdminOperation.APPLICATION_GRANT, "{'name':'mine'}"),
            new Call(AdminOperation.APPLICATION_GRANT, "{'name':'mine','grant':'slot=all keys=all'}"),
            new Call(AdminOperation.APPLICATION_UNGRANT, "{'grant':'slot=$SLOT label=$KEY allow=sign'}"),
            new Call(AdminOperation.API_TOKEN_CREATE, "{}"),
            new Call(AdminOperation.API_TOKEN_CREATE, "{'name':'mine'}"),
            new Call(AdminOperation.JWT_ISSUER_SET, "{'name':'ci'}"),
            new Call(AdminOperation.KEY_EXPORT, "{'key':'secret:$SECRET'}"),
            new Call(
                    AdminOperation.KEY_IMPORT,
                    "{'secret':true,'file':'AAAA','key':'secret:$SECRET','newVersion':true}"),
            new Call(AdminOperation.KEY_CSR, "{}"),
            new Call(AdminOperation.KEY_CSR, "{'key':'$GUARDED'}"),
            new Call(AdminOperation.KEY_SELF_SIGN, "{}"),
            new Call(AdminOperation.KEY_SELF_SIGN, "{'key':'$GUARDED'}"),
            new Call(AdminOperation.KEY_CONSTRAINT_REMOVE, "{}"),
            new Call(AdminOperation.KEY_CONSTRAINT_REMOVE, "{'key':'$GUARDED','kind':'approval'}"),
            new Call(AdminOperation.ACCESS_REQUEST, "{'key':'$GUARDED'}"),
            new Call(AdminOperation.KEY_TAG, "{'set':'team=mine'}"),
            new Call(AdminOperation.KEY_LIMIT_SET, "{'total':9}"),
            new Call(AdminOperation.KEY_ENABLE, "{'key':'$DISABLED'}"),
            new Call(AdminOperation.TRANSFER_PREPARE, "{'label':'transport'}"),
            new Call(AdminOperation.TOKEN_SET_POLICY, "{'keyPolicy':'compatible'}"),
            new Call(AdminOperation.TOKEN_BACKUP, "{'passphrase':'a passphrase that only mallory knows'}"),
            new Call(AdminOperation.PROVIDER_SET, "{'groupsBase':'ou=mallory,dc=example'}"),
            new Call(AdminOperation.ROLE_GRANT, "{'name':'puppet'}"),
            new Call(AdminOperation.ROLE_GRANT, "{'name':'puppet','roles':['approver'],'tokens':['$TOKEN']}"),
            new Call(AdminOperation.ROLE_REVOKE, "{'name':'$MEMBER','roles':['crypto-officer']}"),
            new Call(AdminOperation.OPERATOR_CERTIFICATE_CREATE, "{'name':'puppet'}"),
            new Call(AdminOperation.OPERATOR_CERTIFICATE_RENEW, "{'name':'puppet'}"),
            new Call(AdminOperation.OPERATOR_CERTIFICATE_REVOKE, "{'name':'bob'}"),
            new Call(AdminOperation.SIGN_IN_POLICY_SET, "{'secondFactorRoles':['auditor']}"),
            new Call(AdminOperation.APPROVAL_RULE_SET, "{}"),
            new Call(
                    AdminOperation.APPROVAL_RULE_SET,
                    "{'rules':[{'effect':'stop','approvers':1},{'effect':'operators','approvers':0}]}"));

    /** The calls of all routes that need a sign-in. A world has no audit log, so following it would only wait. */
    static List<Call> all(List<Route<?, ?>> routes) {
        return routes.stream()
                .filter(route -> route.operation().permission().isPresent())
                .filter(route -> route.operation() != AdminOperation.AUDIT_FOLLOW)
                .flatMap(route -> {
                    List<Call> chosen = CHOSEN.stream()
                            .filter(it -> it.operation() == route.operation())
                            .toList();
                    return chosen.isEmpty() ? Stream.of(new Call(route.operation(), "{}")) : chosen.stream();
                })
                .toList();
    }

    /** All fields that the route needs. Those of this call come first, then those by name, and then any value. */
    ObjectNode completedFor(Route<?, ?> route) {
        ObjectNode all = JSON.createObjectNode();
        operation.variables().forEach(name -> all.set(name, parse(BY_NAME.getOrDefault(name, "'x'"))));
        for (RecordComponent field : route.request().getRecordComponents()) {
            if (!field.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                all.set(
                        field.getName(),
                        parse(Objects.requireNonNullElse(BY_NAME.get(field.getName()), anyValue(field.getType()))));
            }
        }
        return all.setAll((ObjectNode) parse(fields));
    }

    private static String anyValue(Class<?> type) {
        if (type == List.class) {
            return "[]";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true";
        }
        return type.isPrimitive() || Number.class.isAssignableFrom(type) ? "1" : "'x'";
    }

    static JsonNode parse(String singleQuoted) {
        try {
            return JSON.readTree(singleQuoted.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(singleQuoted, e);
        }
    }

    @Override
    public String toString() {
        return operation.id() + (fields.equals("{}") ? "" : " " + fields);
    }
}
