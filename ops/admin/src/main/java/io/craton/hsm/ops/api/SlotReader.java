package io.craton.hsm.ops.api;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Asks the leaders of tokens for their current state. Thread-safe. */
final class SlotReader {
    /** The total time allowed for listing all slots. */
    private static final long LIST_NANOS = 3_000_000_000L;

    private final NodeAccess node;
    private final TokenApplications applications;

    SlotReader(NodeAccess node) {
        this.node = node;
        this.applications = new TokenApplications(node);
    }

    RouteResult<SlotView> one(SlotId slot, ApiCall<?> call) {
        return ServingNode.admin(
                node, admin -> RouteResult.of(read(admin, slot, call, call.deadlineNanos()), view -> view));
    }

    /** The token in the slot, which may not be initialised. */
    RouteResult<SlotView.Token> token(SlotId slot, ApiCall<?> call) {
        return one(slot, call).then(view -> RouteResult.of(Objects.requireNonNull(view.token())));
    }

    /** Says how to tell from the token whether the change that the call is about to send was made. */
    void expect(SlotId slot, ApiCall<?> call, Predicate<SlotView.Token> isMade) {
        UnknownOutcome.checkBy(call, later -> token(slot, later).then(token -> RouteResult.of(isMade.test(token))));
    }

    /** As {@link #expect}, for a change that puts a new token into the slot. */
    void expectNewToken(SlotId slot, ApiCall<?> call, @Nullable String formerSerial, String label) {
        expect(slot, call, token -> label.equals(token.label()) && !Objects.equals(token.serial(), formerSerial));
    }

    /** Queries all slots in parallel, so that unresponsive leaders cost only one timeout. */
    RouteResult<List<SlotView>> all(ApiCall<?> call) {
        return ServingNode.admin(
                node,
                admin -> ServingNode.hsm(node, hsm -> {
                    long deadline = Math.min(call.deadlineNanos(), System.nanoTime() + LIST_NANOS);
                    List<Future<SlotView>> responses = new ArrayList<>();
                    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                        for (int i = 0; i < hsm.slots(); i++) {
                            SlotId slot = new SlotId(i);
                            responses.add(threads.submit(
                                    () -> read(admin, slot, call, deadline) instanceof Outcome.Done<SlotView>(var view)
                                            ? view
                                            : SlotView.silent(slot.value())));
                        }
                    }
                    return RouteResult.of(
                            responses.stream().map(SlotReader::result).toList());
                }));
    }

    private Outcome<SlotView> read(AdminService admin, SlotId slot, ApiCall<?> call, long deadlineNanos) {
        SlotGrants grants = applications.grants(slot);
        var names = applications.ownerNames(call.caller().id());
        return admin.tokenManager().isAvailable()
                ? admin.tokenManager()
                        .inspect(slot, deadlineNanos)
                        .map(details -> SlotView.of(details.description(), Optional.of(details), grants, names))
                : admin.token(slot, deadlineNanos).map(token -> SlotView.of(token, Optional.empty(), grants, names));
    }

    private static SlotView result(Future<SlotView> done) {
        try {
            return done.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to query a slot", e.getCause());
        }
    }
}
