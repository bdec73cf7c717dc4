package io.craton.hsm.ops.api.download;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of one node in a support bundle. If one request fails, the others are still made. Methods throw {@link
 * UncheckedIOException} if the archive cannot be written. Not thread-safe.
 */
public final class NodeBundle {
    /** The uncompressed size of one node's files; about ten times the usual size. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    /** No further request is sent to a node after this time. */
    private static final Duration MAX_TIME = Duration.ofMinutes(1);

    public record Missing(String what, String reason) {}

    /** Makes a request without parameters. Metrics are returned as a text node. */
    @FunctionalInterface
    public interface Source {
        JsonNode call(AdminOperation operation) throws IOException;
    }

    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    private final BundleArchive archive;
    private final String directory;
    private final List<String> files = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private Optional<String> node = Optional.empty();
    private JsonNode status = MissingNode.getInstance();
    private int bytes;

    public NodeBundle(BundleArchive archive, String directory) {
        this.archive = archive;
        this.directory = directory;
    }

    public static boolean isHealthCheck(AdminOperation operation) {
        return operation.path().startsWith("/health/");
    }

    /** The node's name, if it has answered. */
    public Optional<String> node() {
        return node;
    }

    /** The status of the cluster, or a missing node. */
    public JsonNode cluster() {
        return status;
    }

    public List<String> files() {
        return List.copyOf(files);
    }

    public List<Missing> missing() {
        return List.copyOf(missing);
    }

    /** What the node knows by itself comes first, because requests that involve other nodes may time out. */
    public void collect(Source client) {
        attempt("configuration, process facts, log and threads", () -> diagnostics(client));
        attempt("health checks", () -> health(client));
        attempt("status", () -> status(client));
        attempt(
                "metrics",
                () -> add(
                        "metrics.txt",
                        withoutKeyLabels(
                                client.call(AdminOperation.METRICS_READ).asText())));
        attempt("self-tests", () -> add("self-tests.json", client.call(AdminOperation.SELF_TEST_LIST)));
        attempt("audit status", () -> add("audit-status.json", client.call(AdminOperation.AUDIT_STATUS)));
        attempt("key replacement status", () -> add("key-status.json", client.call(AdminOperation.CLUSTER_KEY_SHOW)));
    }

    /** A bundle is given to others, who should not learn the labels of private keys. */
    public static String withoutKeyLabels(String metrics) {
        return metrics.replaceAll("(?md)^craton_key_uses_total\\{.*\\n?", "");
    }

    public void attempt(String what, Step step) {
        if (System.nanoTime() - startNanos > MAX_TIME.toNanos()) {
            missing.add(new Missing(what, "not requested, because the node answers too slowly"));
            return;
        }
        try {
            step.run();
        } catch (IOException e) {
            missing.add(new Missing(what, String.valueOf(e.getMessage())));
        }
    }

    private void diagnostics(Source client) throws IOException {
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
    private void health(Source client) throws IOException {
        ObjectNode checks = JsonNodeFactory.instance.objectNode();
        for (AdminOperation operation : AdminOperation.values()) {
            if (isHealthCheck(operation)) {
                checks.set(operation.path(), client.call(operation));
            }
        }
        add("health.json", checks);
    }

    private void status(Source client) throws IOException {
        JsonNode cluster = client.call(AdminOperation.CLUSTER_SHOW);
        node = Optional.of(cluster.path("answeredBy").asText());
        status = cluster;
        add("status.json", cluster);
    }

    private void add(String name, JsonNode document) {
        add(name, document.toPrettyString() + "\n");
    }

    public void add(String name, String text) {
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
