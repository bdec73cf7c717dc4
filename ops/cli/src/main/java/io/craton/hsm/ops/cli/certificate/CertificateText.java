package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.List;
import java.util.Map;

/** Formats the certificates of nodes and clients. */
public final class CertificateText {
    /** Enough to tell certificates apart. JSON and YAML output contain the full fingerprint. */
    private static final int FINGERPRINT_CHARS = 16;

    private CertificateText() {}

    public record NodeCertificates(String name, boolean answers, List<ClusterView.Certificate> certificates) {}

    /** The JSON and YAML output: only the nodes and their certificates. */
    public static Map<String, List<NodeCertificates>> document(ClusterView cluster) {
        return Map.of(
                "nodes",
                cluster.nodes().stream()
                        .map(it -> new NodeCertificates(it.name(), it.answers(), it.certificates()))
                        .toList());
    }

    public static String table(ClusterView cluster) {
        TextTable table = new TextTable("NODE", "USE", "SUBJECT", "ISSUER", "FINGERPRINT", "EXPIRES", "LOADED AT");
        StringBuilder refused = new StringBuilder();
        for (ClusterView.Node node : cluster.nodes()) {
            String name = node.name();
            if (!node.answers()) {
                table.row(name, ClusterText.state(node), "", "", "", "", "");
            }
            for (ClusterView.Certificate certificate : node.certificates()) {
                String fingerprint = certificate.fingerprint();
                String use = certificate.use();
                table.row(
                        name,
                        use,
                        certificate.subject(),
                        certificate.issuer(),
                        fingerprint.substring(0, Math.min(FINGERPRINT_CHARS, fingerprint.length())),
                        certificate.notAfter(),
                        certificate.loadedAt());
                if (certificate.refused() != null) {
                    refused.append(PlainText.of(name + " rejected its new certificate files for " + use + " ("
                                    + certificate.refused().at() + "): "
                                    + certificate.refused().reason() + "."))
                            .append(System.lineSeparator());
                }
            }
        }
        return table + refused.toString();
    }

    public static boolean anyRejected(ClusterView cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.certificates().stream())
                .anyMatch(certificate -> certificate.refused() != null);
    }

    public static String clients(CertificateApi.ClientCertificates found) {
        TextTable table = new TextTable("TYPE", "NAME", "SERIAL", "STATE", "EXPIRES");
        found.certificates().forEach(it -> table.row(it.type(), it.name(), it.serial(), it.state(), it.expires()));
        return table.toString();
    }
}
