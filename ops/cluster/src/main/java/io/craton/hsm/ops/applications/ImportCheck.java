package io.craton.hsm.ops.applications;

import io.craton.hsm.actors.admin.NodeQuestions;
import io.craton.hsm.actors.admin.QuestionActor;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.feature.Feature;
import io.craton.hsm.gateway.Application;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Prevents an upgrade that would import one of several different lists of applications. Any node can be the first to
 * import. Its list would lock out the applications of the other nodes, or give them more access. Thread-safe.
 */
public final class ImportCheck implements ClusterUpgrade.Precondition {
    private static final String ACTOR_NAME = "application-files";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final String self;
    private final Octets digest;
    private final NodeQuestions questions;

    /** Starts the actor that tells other nodes the digest of this node's list. It ends with the system. */
    public ImportCheck(NodeSystem system, List<Application> configured) {
        this.self = system.settings().self();
        this.digest = RegistrySource.of(configured).fileDigest();
        this.questions = QuestionActor.startForUpgrade(system, ACTOR_NAME, digest);
    }

    @Override
    public Optional<String> obstacle(ClusterLevel from, ClusterLevel to, List<String> nodes) {
        if (Feature.APPLICATION_REGISTRY.isIn(from) || !Feature.APPLICATION_REGISTRY.isIn(to)) {
            return Optional.empty();
        }
        Map<String, CompletableFuture<Octets>> digests = new TreeMap<>();
        nodes.stream()
                .filter(node -> !node.equals(self))
                .forEach(node ->
                        digests.put(node, questions.ask(node, digest, TIMEOUT).exceptionally(_ -> Octets.EMPTY)));
        List<String> silent = nodesWith(digests, Octets::isEmpty);
        List<String> different = nodesWith(digests, other -> !other.equals(digest));
        if (!silent.isEmpty()) {
            return Optional.of(
                    "Cannot compare gateway.applications: no response from " + String.join(", ", silent) + ".");
        }
        return different.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "gateway.applications on " + String.join(", ", different) + " differs from that on " + self
                                + ", and only one list is imported. Make the lists equal, and restart the changed nodes.");
    }

    private static List<String> nodesWith(Map<String, CompletableFuture<Octets>> digests, Predicate<Octets> wanted) {
        return digests.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue().join()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
