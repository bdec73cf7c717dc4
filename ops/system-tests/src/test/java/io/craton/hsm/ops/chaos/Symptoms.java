package io.craton.hsm.ops.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Watches whether the cluster says what is wrong while a fault lasts: in health checks and in alerts. */
final class Symptoms implements AutoCloseable {
    /** Twice {@code alerts.delay-seconds}. */
    static final Duration LIMIT = Duration.ofSeconds(20);

    /** How long the alerts about the previous fault may take to end. */
    private static final Duration CLEARING = Duration.ofSeconds(60);

    /** Covers a scrub, a second start, the copying of all replicas, and another scrub. */
    private static final Duration SCRUBBING = Duration.ofMinutes(3);

    private static final Duration INTERVAL = Duration.ofMillis(700);

    @FunctionalInterface
    private interface Sign {
        /** What was seen; empty if the sign is absent. */
        String look() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private final Probes probes;
    private final List<Thread> watchers = new ArrayList<>();

    /** For each expected sign, what was seen; empty until then. */
    private final Map<String, String> signs = new ConcurrentSkipListMap<>();

    private final long start = System.nanoTime();

    Symptoms(Probes probes) {
        this.probes = probes;
    }

    /** Waits until the nodes pass their health checks and no alert about a node is left from an earlier fault. */
    static void awaitNone(Probes probes, List<Integer> nodes) {
        List<String> left = new ArrayList<>();
        long end = System.nanoTime() + CLEARING.toNanos();
        for (int node : nodes) {
            do {
                left.clear();
                left.addAll(remaining(probes, node));
                ChaosCluster.sleep(left.isEmpty() ? Duration.ZERO : INTERVAL);
            } while (!left.isEmpty() && System.nanoTime() < end);
            if (!left.isEmpty()) {
                throw new AssertionError("without a fault, n" + node + " still has " + left);
            }
        }
    }

    /** A node that has started with a damaged file may serve for a while, until its first scrub makes it start again. */
    static void awaitScrubbed(Probes probes, int node) {
        await(SCRUBBING, () -> isScrubbed(probes, node), "n" + node + " does not repair its files");
    }

    private static boolean isScrubbed(Probes probes, int node) throws IOException, InterruptedException {
        Thread.sleep(INTERVAL);
        String metrics = probes.admin(node).get("/metrics").requireSuccess().body();
        return storage(metrics, "scrub_passes_total") > 0
                && storage(metrics, "failed_replicas") == 0
                && storage(metrics, "rebuilding_replicas") == 0;
    }

    /** NaN while the node does not have this metric. */
    private static double storage(String metrics, String name) {
        return Pattern.compile("(?m)^craton_storage_" + name + "(?:\\{.*})? (\\S+)$")
                .matcher(metrics)
                .results()
                .mapToDouble(it -> Double.parseDouble(it.group(1)))
                .findFirst()
                .orElse(Double.NaN);
    }

    /** Waits until no node rebuilds a replica. Until then, the loss of a disk is not repaired. */
    static void awaitRebuilt(Probes probes, int asked) {
        await(CLEARING, () -> isRebuilt(probes, asked), "a node does not rebuild its replicas");
    }

    private static boolean isRebuilt(Probes probes, int asked) throws IOException, InterruptedException {
        JsonNode cluster =
                probes.admin(asked).get("/api/v1/cluster").requireSuccess().json();
        return cluster.required("nodes")
                .valueStream()
                .noneMatch(node -> node.required("recovering").asBoolean());
    }

    private static void await(Duration limit, Condition condition, String failure) {
        ChaosCluster.await(limit, () -> holds(condition), failure);
    }

    private static boolean holds(Condition condition) {
        try {
            return condition.holds();
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static List<String> remaining(Probes probes, int node) {
        try {
            return isHealthy(probes, node)
                    ? alerts(probes, node).stream()
                            .filter(Symptoms::isAboutHealth)
                            .map(Symptoms::text)
                            .toList()
                    : List.of("a failed health check");
        } catch (IOException e) {
            return List.of(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** A load balancer must find that the sick node fails its check at a moment when the healthy ones pass. */
    void expectFailedHealthCheck(int sick, List<Integer> healthy) {
        watch("failed health check of only n" + sick, () -> {
            if (isHealthy(probes, sick)) {
                return "";
            }
            for (int node : healthy) {
                if (!isHealthy(probes, node)) {
                    return "";
                }
            }
            return "seen";
        });
    }

    /** Each of these nodes must have an alert that names one of the suspects. */
    void expectAlert(List<Integer> at, List<Integer> suspects) {
        String names = suspects.stream().map(node -> "n" + node).collect(Collectors.joining("|"));
        Pattern named = Pattern.compile("\\b(" + names + ")\\b");
        for (int node : at) {
            watch(
                    "alert at n" + node + " about " + names,
                    () -> alerts(probes, node).stream()
                            .filter(Symptoms::isAboutHealth)
                            // What an earlier fault has left about another node can mention a suspect too.
                            .filter(alert -> !alert.path("id").asText().equals("node-unhealthy")
                                    || named.matcher(alert.path("subject").asText())
                                            .find())
                            .map(Symptoms::text)
                            .filter(named.asPredicate())
                            .collect(Collectors.joining("; ")));
        }
    }

    /** Other alerts also name nodes, and can outlast a fault, for example the one about repaired storage. */
    private static boolean isAboutHealth(JsonNode alert) {
        return alert.path("id").asText().matches("node-.*|link-.*|clock-.*");
    }

    private static String text(JsonNode alert) {
        return alert.path("id").asText() + " " + alert.path("subject").asText() + ": "
                + alert.path("detail").asText();
    }

    private static boolean isHealthy(Probes probes, int node) throws InterruptedException {
        try {
            return probes.kms(node).get("/healthz").status() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<JsonNode> alerts(Probes probes, int node) throws IOException, InterruptedException {
        JsonNode reply =
                probes.admin(node).get("/api/v1/alerts").requireSuccess().json();
        return reply.required("alerts").valueStream().toList();
    }

    private void watch(String name, Sign sign) {
        signs.put(name, "");
        watchers.add(Thread.ofVirtual().start(() -> {
            try {
                String seen = "";
                while (seen.isEmpty()) {
                    Thread.sleep(INTERVAL);
                    seen = look(sign);
                }
                signs.put(name, "after " + elapsed().toSeconds() + " s: " + seen);
            } catch (InterruptedException e) {
                // The fault has ended.
            }
        }));
    }

    private static String look(Sign sign) throws InterruptedException {
        try {
            return sign.look();
        } catch (IOException e) {
            return "";
        }
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Whether the fault must go on, because a sign is missing and still has time to appear. */
    boolean arePending() {
        return signs.containsValue("") && elapsed().compareTo(LIMIT) < 0;
    }

    /** Prints the signs that were seen, and returns the others. */
    List<String> misses() {
        List<String> misses = new ArrayList<>();
        signs.forEach((name, seen) -> {
            if (seen.isEmpty()) {
                misses.add("no " + name);
            } else {
                System.out.println("  " + name + ", " + seen);
            }
        });
        return misses;
    }

    @Override
    public void close() {
        watchers.forEach(Thread::interrupt);
    }
}
