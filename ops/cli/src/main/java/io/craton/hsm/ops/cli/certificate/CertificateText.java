package io.craton.hsm.ops.cli.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;

/** Formats the certificates of all nodes from the cluster status. */
public final class CertificateText {
    /** Enough to tell certificates apart. JSON and YAML output contain the full fingerprint. */
    private static final int FINGERPRINT_CHARS = 16;

    private CertificateText() {}

    /** The JSON and YAML output: only the nodes and their certificates. */
    public static JsonNode document(JsonNode cluster) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        ArrayNode nodes = document.putArray("nodes");
        for (JsonNode node : cluster.path("nodes")) {
            ObjectNode it = nodes.addObject();
            it.set("name", node.path("name"));
            it.set("answers", node.path("answers"));
            it.set("certificates", node.path("certificates"));
        }
        return document;
    }

    public static String table(JsonNode cluster) {
        TextTable table = new TextTable("NODE", "USE", "SUBJECT", "ISSUER", "FINGERPRINT", "EXPIRES", "LOADED AT");
        StringBuilder refused = new StringBuilder();
        for (JsonNode node : cluster.path("nodes")) {
            String name = node.path("name").asText();
            if (!node.path("answers").asBoolean()) {
                table.row(name, ClusterText.state(node), "", "", "", "", "");
            }
            for (JsonNode certificate : node.path("certificates")) {
                String fingerprint = certificate.path("fingerprint").asText();
                String use = certificate.path("use").asText();
                table.row(
                        name,
                        use,
                        certificate.path("subject").asText(),
                        certificate.path("issuer").asText(),
                        fingerprint.substring(0, Math.min(FINGERPRINT_CHARS, fingerprint.length())),
                        certificate.path("notAfter").asText(),
                        certificate.path("loadedAt").asText());
                if (certificate.has("refused")) {
                    refused.append(PlainText.of(name + " rejected its new certificate files for " + use + " ("
                                    + certificate.path("refused").path("at").asText() + "): "
                                    + certificate.path("refused").path("reason").asText() + "."))
                            .append(System.lineSeparator());
                }
            }
        }
        return table + refused.toString();
    }

    public static boolean anyRejected(JsonNode cluster) {
        return ClusterText.stream(cluster.path("nodes"))
                .flatMap(node -> ClusterText.stream(node.path("certificates")))
                .anyMatch(certificate -> certificate.has("refused"));
    }
}
