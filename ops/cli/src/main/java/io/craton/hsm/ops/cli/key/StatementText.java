package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;

/** A verified statement for people. */
final class StatementText {
    private static final String UNKNOWN = "unknown, because it can differ between copies";

    private final StringBuilder text = new StringBuilder();

    private StatementText() {}

    static String of(VerifiedStatement statement) {
        JsonNode claims = statement.claims();
        JsonNode cluster = claims.path("cluster");
        StatementText lines = new StatementText();
        lines.add(
                "Statement",
                claims.path("type").asText() + " of " + claims.path("time").asText());
        lines.add("Signed by", statement.signer().getSubjectX500Principal().getName());
        lines.add(
                "Cluster",
                cluster.path("name").asText() + ", node " + cluster.path("node").asText() + ", version "
                        + cluster.path("softwareVersion").asText());
        lines.add(
                "Policy",
                (claims.has("token")
                                ? "key policy " + claims.at("/token/keyPolicy").asText() + ", "
                                : "") + "approved mode "
                        + (cluster.path("approvedMode").asBoolean() ? "on" : "off"));
        lines.add("Nonce", claims.path("nonce").asText());
        lines.add("Document", claims.at("/document/sha256").asText());
        if (claims.has("key")) {
            lines.add(
                    "Token",
                    claims.at("/token/label").asText() + ", serial "
                            + claims.at("/token/serial").asText());
            JsonNode device = claims.at("/token/device");
            lines.add(
                    "Device",
                    device.isObject()
                            ? device.path("name").asText() + " ("
                                    + device.path("arrangement").asText()
                                    + "), according to the cluster's configuration"
                            : "");
            lines.key(claims.path("key"));
        }
        statement
                .checkpoint()
                .ifPresent(it -> lines.add(
                        "Audit log",
                        "checkpoint " + it.checkpoint().size() + " of "
                                + it.checkpoint().origin()));
        return lines.text.toString();
    }

    private void key(JsonNode key) {
        add(
                "Key",
                key.path("label").asText() + " (" + key.path("algorithm").asText() + ", handle "
                        + key.path("handle").asText() + ")");
        add("Fingerprint", key.path("fingerprint").asText());
        add("Origin", key.path("origin").asText());
        protection(key);
        add("State", key.path("state").asText());
        limits(key);
        creation(key.path("created"));
    }

    private void protection(JsonNode key) {
        add(
                "Copies",
                key.path("isCopy").asBoolean()
                        ? "this is a copy"
                        : key.path("hasCopies").asBoolean() ? "it was copied" : "");
        add("Backup", key.path("inTokenBackup").asBoolean() ? "exported in a token backup" : "");
        if (key.path("neverExtractable").asBoolean()) {
            add("Extractable", "never");
        } else {
            add("Extractable", now(key.path("extractable"), "yes", "not now, but it may exist elsewhere"));
        }
        add("Sensitive", key.path("alwaysSensitive").asBoolean() ? "always" : now(key.path("sensitive"), "now", "no"));
        add(
                "Usages",
                key.has("usages")
                        ? ClusterText.joined(key.path("usages"))
                                + (key.path("modifiable").asBoolean() ? " (can be changed)" : "")
                        : "unknown, because it may have copies with other usages");
    }

    private static String now(JsonNode flag, String ifTrue, String ifFalse) {
        if (flag.isMissingNode()) {
            return UNKNOWN;
        }
        return flag.asBoolean() ? ifTrue : ifFalse;
    }

    private void limits(JsonNode key) {
        key.path("limits")
                .forEach(limit -> add(
                        "Limit",
                        limit.path("operation").asText() + " "
                                + limit.path("max").asText()
                                + (limit.path("period").asText().equals("day") ? " a day" : " in total")
                                + counts(limit)));
        if (key.has("oneTimeKeys")) {
            add("Limit", key.at("/oneTimeKeys/max").asText() + " one-time keys" + counts(key.path("oneTimeKeys")));
        }
    }

    private void creation(JsonNode created) {
        if (created.has("time")) {
            JsonNode record = created.path("auditRecord");
            add(
                    "Created",
                    created.path("time").asText() + " by " + created.path("by").asText()
                            + (record.isObject()
                                    ? ", audit record "
                                            + record.path("sequence").asText() + " of "
                                            + record.path("node").asText()
                                    : ""));
        }
    }

    private static String counts(JsonNode limit) {
        return (limit.has("used") ? "; " + limit.path("used").asText() + " used" : "")
                + (limit.path("reserved").asLong() > 0
                        ? ", and up to " + limit.path("reserved").asText() + " more"
                        : "")
                + (limit.path("blocked").asBoolean() ? "; blocked after a restore, so the count may be too low" : "");
    }

    private void add(String name, String value) {
        if (!value.isEmpty()) {
            text.append("%-13s%s%n".formatted(name + ":", PlainText.of(value)));
        }
    }
}
