package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.BootstrapFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Decides when the node of a pod with an empty volume may start, so that a cluster is created exactly once.
 *
 * <p>Nothing in a chart can create the cluster, because it would do so again after the loss of a volume or a
 * reinstallation. Instead, an operator gives each pod the {@code founding} marker. This is refused unless all other pods
 * are waiting without data, and no node starts before all pods have the marker. Once a node runs, a pod without the
 * marker starts too: its node gets the data from the others, and has no vote until then.
 *
 * <p>The other pods' answers are not authenticated. They can hold a pod back or start it without a vote, but never
 * create the marker.
 *
 * @param dataDirectory {@code node.data-directory}
 * @param peers asks the other pods for their states; by name
 */
record Bootstrap(Path dataDirectory, Supplier<SortedMap<String, State>> peers) {
    /** The state of a pod. */
    enum State {
        /** It waits with an empty volume. */
        EMPTY,
        /** It waits with the marker. */
        MARKED,
        /** Its node has started. */
        STARTED,
        /** It does not answer. */
        UNKNOWN
    }

    State state() {
        if (Files.exists(raft().resolve("identity"))) {
            return State.STARTED;
        }
        return Files.exists(raft().resolve("founding")) ? State.MARKED : State.EMPTY;
    }

    /** What the node has to wait for; empty if it may start. */
    Optional<String> obstacle() {
        State own = state();
        if (own == State.STARTED) {
            return Optional.empty();
        }
        Map<String, State> others = peers.get();
        if (others.containsValue(State.STARTED)) {
            return Optional.empty();
        }
        if (own == State.EMPTY) {
            return Optional.of("The volume is empty and no other node is running. To create a new cluster,"
                    + " run \"craton-hsm pod create-cluster\" in this container of every pod.");
        }
        List<String> unmarked = others.keySet().stream()
                .filter(name -> others.get(name) != State.MARKED)
                .toList();
        return unmarked.isEmpty()
                ? Optional.empty()
                : Optional.of("Waiting for \"craton-hsm pod create-cluster\" in " + String.join(", ", unmarked) + ".");
    }

    /**
     * Writes the marker, unless a pod does not answer. It can be repeated.
     *
     * @return the pods that do not answer
     * @throws SetupException if the cluster exists
     */
    List<String> mark() {
        if (state() == State.STARTED) {
            throw new SetupException("the cluster already exists: this pod has data");
        }
        Map<String, State> others = peers.get();
        List<String> started = having(others, State.STARTED);
        if (!started.isEmpty()) {
            throw new SetupException("the cluster already exists: a node runs in " + String.join(", ", started));
        }
        List<String> unknown = having(others, State.UNKNOWN);
        if (unknown.isEmpty()) {
            SafeFiles.directory(dataDirectory, FileAccess.PRIVATE);
            BootstrapFile.write(dataDirectory, FileAccess.PRIVATE);
        }
        return unknown;
    }

    private static List<String> having(Map<String, State> pods, State state) {
        return pods.keySet().stream().filter(name -> pods.get(name) == state).toList();
    }

    private Path raft() {
        return dataDirectory.resolve("raft");
    }
}
