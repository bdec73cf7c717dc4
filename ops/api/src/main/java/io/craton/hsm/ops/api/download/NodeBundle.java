package io.craton.hsm.ops.api.download;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.api.cluster.NodeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Asks one node. */
    public interface Source {
        <R extends Record> R call(Endpoint<Empty, R> endpoint) throws IOException;

        String metrics() throws IOException;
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
    private Optional<ClusterView> status = Optional.empty();
    private int bytes;

    public NodeBundle(BundleArchive archive, String directory) {
        this.archive = archive;
        this.directory = directory;
    }

    /** The node's name, if it has answered. */
    public Optional<String> node() {
        return node;
    }

    /** The status of the cluster, if the node has answered. */
    public Optional<ClusterView> cluster() {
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
        attempt("metrics", () -> add("metrics.txt", withoutKeyLabels(client.metrics())));
        attempt("self-tests", () -> addJson("self-tests.json", client.call(ClusterApi.SELF_TESTS)));
        attempt("audit status", () -> addJson("audit-status.json", client.call(AuditApi.STATUS)));
        attempt("key replacement status", () -> addJson("key-status.json", client.call(ClusterKeyApi.SHOW)));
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
        NodeApi.Diagnostics diagnostics = client.call(NodeApi.DIAGNOSTICS_COLLECT);
        node = Optional.of(diagnostics.node());
        add("configuration.txt", diagnostics.configuration());
        add(
                "process.txt",
                "[Node]\nversion: " + diagnostics.version() + "\nclock of the node: "
                        + diagnostics.time() + "\nclock of the client: between " + sent + " and "
                        + Instant.now() + "\n\n" + diagnostics.process());
        add("log.txt", diagnostics.log());
        add("threads.txt", diagnostics.threads());
    }

    /** Health checks need no sign-in, and a failed one has a document too. */
    private void health(Source client) throws IOException {
        Map<String, Health> checks = new LinkedHashMap<>();
        for (AdminOperation operation : AdminOperation.values()) {
            if (operation.path().startsWith("/health/")) {
                checks.put(operation.path(), client.call(Health.endpoint(operation)));
            }
        }
        addJson("health.json", checks);
    }

    private void status(Source client) throws IOException {
        ClusterView cluster = client.call(ClusterApi.SHOW);
        node = Optional.of(cluster.answeredBy());
        status = Optional.of(cluster);
        addJson("status.json", cluster);
    }

    private void addJson(String name, Object document) {
        add(name, ApiJson.MAPPER.valueToTree(document).toPrettyString() + "\n");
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
