package io.craton.hsm.ops.node;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Wires and starts a node's components. This is the only place that depends on every module. */
@FunctionalInterface
public interface NodeAssembly {
    /**
     * Starts all components. The process must already be hardened and hold the lock on its data directory. If a
     * component fails to start, those already started are stopped.
     */
    Running start(NodeConfiguration configuration) throws NodeStartException;

    /** Waits until the cluster key is available, or {@code stopped} completes. Called before each {@link #start}. */
    default void unseal(NodeConfiguration configuration, CompletableFuture<?> stopped) throws NodeStartException {}

    /** Called before the running components are closed for a restart, so that the next start needs no unsealing. */
    default void prepareRestart() {}

    /** What the node waits for, while it is sealed. Thread-safe. */
    default Optional<String> sealed() {
        return Optional.empty();
    }

    /** See {@link NodeMode#prepared}. Thread-safe. */
    default boolean isPrepared() {
        return true;
    }

    /** The running components. Thread-safe. */
    interface Running extends AutoCloseable {
        /**
         * Whether PKCS#11 requests are served: the self-tests passed, the gateway is open, every group has a leader,
         * every token responds and the node is healthy.
         */
        boolean isServing();

        /** False while a group has had no known leader for longer than an election takes. */
        boolean hasMajority();

        /** Whether a cryptographic self-test has failed. Nothing is served until the process restarts. */
        boolean hasFailedSelfTest();

        List<NodeReport.Group> groups();

        /** The names of the groups that this node leads and that are ready for writes. */
        List<String> groupsLed();

        /** Completes with a one-line reason when a component fails permanently and the process must restart. */
        CompletionStage<String> failure();

        /** Completes with a one-line reason when the components must be closed and started again in this process. */
        CompletionStage<String> restart();

        /** What is wrong with the node's disk, its files or its connections, in one line. Does not block. */
        Optional<String> fault();

        /** One line, if this node has recently refused a node with another profile. */
        default Optional<String> profileConflict() {
            return Optional.empty();
        }

        /** Stops all components in an order that loses no data. The caller enforces the timeout. Idempotent. */
        @Override
        void close();
    }
}
