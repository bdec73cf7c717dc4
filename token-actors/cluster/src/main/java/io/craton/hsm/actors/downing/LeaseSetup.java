package io.craton.hsm.actors.downing;

import io.craton.hsm.actors.agreed.AgreedState;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.setup.Setup;

/**
 * Connects an actor system's leases to their agreed state, which exists only after the system has started. Thread-safe.
 */
public final class LeaseSetup extends Setup {
    private final CompletableFuture<AgreedState<DowningLeases, DowningLease>> holds = new CompletableFuture<>();

    /** No lease can be acquired before this is called. */
    public void agreeIn(AgreedState<DowningLeases, DowningLease> state) {
        holds.complete(state);
    }

    CompletableFuture<AgreedState<DowningLeases, DowningLease>> holds() {
        return holds;
    }
}
