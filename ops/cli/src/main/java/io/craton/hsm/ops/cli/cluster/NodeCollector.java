package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.certificate.CertificateText;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.ConnectionReport;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the diagnostics of one endpoint to a support bundle. If one request fails, the others are still made. */
final class NodeCollector {
    /** The uncompressed size of one node's files; about ten times the usual size. */
    static final int MAX_BYTES = 4 * 1024 * 1024;

    /** No further request is sent to a node after this time. */
    private static final Duration MAX_TIME = Duration.ofMinutes(1);

    /**
     * @param node the node's name, if it has answered
     * @param members the members of the cluster as the node knows them
     */
    record Result(
            String endpoint,
            String directory,
            Optional<String> node,
            List<String> members,
            List<String> files,
            List<Missing> missing) {}

    record Missing(String what, String reason) {}

    @FunctionalInterface
    private interface Step {
        void run() throws CliException;
    }

    private final ConnectionSettings settings;
    private final Optional<String> token;
    private final BundleArchive archive;
    private final String endpoint;
    private final String directory;
    private final List<String> members = new ArrayList<>();
    private final List<String> files = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private Optional<String> node = Optional.empty();
    private long startNanos;
    private int bytes;

    /** @param settings with exactly one endpoint */
    NodeCollector(ConnectionSettings settings, Optional<String> token, BundleArchive archive) {
        this.settings = settings;
        this.token = token;
        this.archive = archive;
        this.endpoint = settings.endpoints().getFirst();
        this.directory =
                AdminCommand.encoded(endpoint.substring("https://".length())).replace("%3A", "_");
    }

    /** @throws UncheckedIOException if the archive cannot be written */
    Result collect() {
        startNanos = System.nanoTime();
        attempt("everything", () -> {
            ConnectionReport connection = ConnectionReport.ofEndpoint(settings);
            add("connection.txt", connection.text());
            if (connection.failure().isPresent()) {
                throw new CliException(
                        ExitCode.UNAVAILABLE, connection.failure().get());
            }
            collect(new AdminClient(settings, token));
        });
        return new Result(endpoint, directory, node, members, files, missing);
    }

    /** What the node knows by itself comes first, because requests that involve other nodes may time out. */
    private void collect(AdminClient client) {
        attempt("configuration, process facts, log and threads", () -> diagnostics(client));
        attempt("health checks", () -> health(client));
        attempt("status", () -> status(client));
        attempt(
                "metrics",
                () -> add(
                        "metrics.txt",
                        withoutKeyLabels(
                                client.fetch(AdminOperation.METRICS_READ).text())));
        attempt("self-tests", () -> add("self-tests.json", client.call(AdminOperation.SELF_TEST_LIST)));
        attempt("audit status", () -> add("audit-status.json", client.call(AdminOperation.AUDIT_STATUS)));
        attempt("key replacement status", () -> add("key-status.json", client.call(AdminOperation.CLUSTER_KEY_SHOW)));
    }

    /** A bundle is given to others, who should not learn the labels of private keys. */
    static String withoutKeyLabels(String metrics) {
        return metrics.replaceAll("(?md)^craton_key_uses_total\\{.*\\n?", "");
    }

    private void attempt(String what, Step step) {
        if (System.nanoTime() - startNanos > MAX_TIME.toNanos()) {
            missing.add(new Missing(what, "not requested, because the node answers too slowly"));
            return;
        }
        try {
            step.run();
        } catch (CliException e) {
            missing.add(new Missing(what, String.valueOf(e.getMessage())));
        }
    }

    private void diagnostics(AdminClient client) throws CliException {
        Instant sent = Instant.now();
        JsonNode diagnostics = client.call(AdminOperation.DIAGNOSTICS_COLLECT);
        node = Optional.of(diagnostics.path("node").asText());
        add("configuration.txt", diagnostics.path("configuration").asText());
        add(
                "process.txt",
                "[Node]\nversion: " + diagnostics.path("version").asText() + "\nclock of the node: "
                        + diagnostics.path("time").asText() + "\nclock of the client: between " + sent + " and "
                        + Instant.now() + "\n\n" + diagnostics.path("process").asText());
        add("log.txt", diagnostics.path("log").asText());
        add("threads.txt", diagnostics.path("threads").asText());
    }

    /** Health checks need no sign-in, and a failed one has a document too. */
    private void health(AdminClient client) throws CliException {
        ObjectNode checks = JsonNodeFactory.instance.objectNode();
        for (AdminOperation operation : AdminOperation.values()) {
            if (operation.path().startsWith("/health/")) {
                checks.set(operation.path(), client.fetch(operation).json());
            }
        }
        add("health.json", checks);
    }

    private void status(AdminClient client) throws CliException {
        JsonNode cluster = client.call(AdminOperation.CLUSTER_SHOW);
        node = Optional.of(cluster.path("answeredBy").asText());
        cluster.path("nodes").forEach(member -> members.add(member.path("name").asText()));
        add("status.json", cluster);
        add(
                "status.txt",
                String.join(
                        "\n",
                        ClusterText.overview(cluster),
                        AlertText.details(cluster),
                        MembersText.of(cluster),
                        CertificateText.table(cluster)));
    }

    private void add(String name, JsonNode document) {
        add(name, document.toPrettyString() + "\n");
    }

    void add(String name, String text) {
        int size = text.getBytes(StandardCharsets.UTF_8).length;
        if (size > MAX_BYTES - bytes) {
            missing.add(
                    new Missing(name, "its " + size + " bytes exceed the limit of " + MAX_BYTES + " bytes per node"));
            return;
        }
        try {
            archive.add(directory + "/" + name, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes += size;
        files.add(name);
    }
}
