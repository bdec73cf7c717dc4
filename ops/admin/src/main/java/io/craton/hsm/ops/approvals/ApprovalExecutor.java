package io.craton.hsm.ops.approvals;

import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the changes that were requested on this node once they are approved, on whichever node.
 *
 * <p>The cluster stores only the requester's name and the text that approvers see. The parsed request and the
 * requester's certificate stay in the memory of the node that received them. So only that node can check the requester
 * again, stored text is never parsed, and an operation that concerns one node runs on the intended node. If the node
 * restarts, nothing is executed until the requester repeats the request.
 *
 * <p>Each registered change is attempted once. {@link ApprovalService#begin} excludes other nodes and a repeated
 * request. Thread-safe.
 */
public final class ApprovalExecutor {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(ApprovalExecutor.class);

    /** How long an approver waits for the result of an execution on another node or thread. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** The result of an attempt to execute a change. */
    public sealed interface Result {
        /** @param response of the operation, as JSON */
        record Succeeded(String response) implements Result {}

        /**
         * @param reason one or more sentences for operators
         * @param isOutdated whether the request needs a new approval
         */
        record Failed(String reason, boolean isOutdated) implements Result {
            public Failed(String reason) {
                this(reason, false);
            }
        }
    }

    private record Registration(
            ChangeRequest request,
            Function<StoredRequest, Result> change,
            AtomicBoolean attempted,
            CompletableFuture<Result> result) {}

    private final ApprovalState state;
    private final Clock clock;
    private final Runnable onRegistered;

    /** By request ID. Bounded like the stored requests: {@link #register} drops those that the cluster has dropped. */
    private final Map<String, Registration> registrations = new ConcurrentHashMap<>();

    /** @param onRegistered must arrange calls of {@link #poll} for as long as {@link #hasWaitingRequests} */
    ApprovalExecutor(ApprovalState state, Clock clock, Runnable onRegistered) {
        this.state = state;
        this.clock = clock;
        this.onRegistered = onRegistered;
    }

    /**
     * Arranges for {@code change} to be called with the stored request once that has all its approvals. Registering a
     * request again replaces the change, but does not allow a second attempt or discard the result of the first.
     */
    public void register(StoredRequest stored, Function<StoredRequest, Result> change) {
        Set<String> earlier = Set.copyOf(registrations.keySet());
        ChangeRequests current = state.current();
        earlier.stream().filter(id -> current.find(id).isEmpty()).forEach(registrations::remove);
        registrations.compute(
                stored.id(),
                (_, previous) -> previous == null
                        ? new Registration(stored.request(), change, new AtomicBoolean(), new CompletableFuture<>())
                        : new Registration(stored.request(), change, previous.attempted(), previous.result()));
        onRegistered.run();
    }

    boolean hasWaitingRequests() {
        return registrations.values().stream()
                .anyMatch(registration -> !registration.attempted().get());
    }

    /** The result of this node's attempt; empty if it has not completed one. Does not block. */
    public Optional<Result> result(String id) {
        return Optional.ofNullable(registrations.get(id))
                .filter(registration -> registration.result().isDone())
                .map(registration -> registration.result().join());
    }

    /**
     * Executes an approved request if it is registered here. Otherwise waits for the node that has it, for at most
     * {@link #MAX_WAIT}.
     *
     * @param deadlineNanos on the clock of {@link System#nanoTime}
     */
    public void executeOrAwait(StoredRequest approved, long deadlineNanos) {
        attempt(approved);
        long start = System.nanoTime();
        long waitNanos = Math.min(deadlineNanos - start, MAX_WAIT.toNanos());
        try {
            while (result(approved.id()).isEmpty()
                    && System.nanoTime() - start < waitNanos
                    && state.recent()
                            .find(approved.id())
                            .filter(ApprovalExecutor::hasEnded)
                            .isEmpty()) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean hasEnded(ChangeRequest request) {
        return !(request.progress() instanceof Progress.Open || request.progress() instanceof Progress.Begun);
    }

    /** Executes the registered requests that were approved on other nodes. */
    public synchronized void poll() {
        registrations.forEach((id, registration) -> {
            if (!registration.attempted().get()) {
                Optional<ChangeRequest> open = state.recent()
                        .find(id)
                        .or(() -> state.current().find(id))
                        .filter(request -> request.isOpen(clock.millis()));
                if (open.isPresent()) {
                    attempt(new StoredRequest(id, open.get()));
                } else if (!registration.attempted().get()) {
                    registrations.remove(id, registration);
                }
            }
        });
    }

    private void attempt(StoredRequest stored) {
        Registration registration = registrations.get(stored.id());
        if (registration != null
                && stored.request().isApproved()
                && registration.attempted().compareAndSet(false, true)) {
            Result result = execute(registration, stored);
            if (result instanceof Result.Failed(String reason, boolean _)) {
                LOG.warn("approved request {} failed: {}", stored.id(), reason);
            } else {
                LOG.info("executed approved request {}", stored.id());
            }
            registration.result().complete(result);
        }
    }

    private static Result execute(Registration registration, StoredRequest stored) {
        if (!isSame(registration.request(), stored.request())) {
            return new Result.Failed("The stored request differs from the one that this node received.");
        }
        try {
            return registration.change().apply(stored);
        } catch (RuntimeException e) {
            LOG.error("unexpected error while executing approved request {}", stored.id(), e);
            return new Result.Failed("Internal error. See the node's log.");
        }
    }

    private static boolean isSame(ChangeRequest received, ChangeRequest stored) {
        return received.requester().equals(stored.requester())
                && received.operation().equals(stored.operation())
                && received.text().equals(stored.text())
                && received.needed() == stored.needed();
    }
}
