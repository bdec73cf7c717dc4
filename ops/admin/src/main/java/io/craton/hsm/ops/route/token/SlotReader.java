package io.craton.hsm.ops.route.token;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.TokenSlots;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.UnknownOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the leaders of tokens for their current state. Thread-safe. */
public final class SlotReader {
    /** The time allowed for finding the tokens, and again for reading them. */
    private static final long LIST_NANOS = 3_000_000_000L;

    private final NodeAccess node;
    private final TokenApplications applications;

    public SlotReader(NodeAccess node) {
        this.node = node;
        this.applications = new TokenApplications(node);
    }

    RouteResult<SlotView> one(SlotId slot, ApiCall<?> call) {
        return ServingNode.admin(
                node, admin -> RouteResult.of(read(admin, slot, call, call.deadlineNanos()), view -> view));
    }

    /** The token in the slot, which may not be initialised. */
    public RouteResult<SlotView.Token> token(SlotId slot, ApiCall<?> call) {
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

    /**
     * The slots with tokens and the first empty slot, in order. Queries them in parallel, so that unresponsive leaders
     * cost only one timeout.
     */
    public RouteResult<List<SlotView>> all(ApiCall<?> call) {
        return ServingNode.admin(
                node, admin -> ServingNode.hsm(node, hsm -> RouteResult.of(all(admin, hsm.slots(), call))));
    }

    private List<SlotView> all(AdminService admin, int slots, ApiCall<?> call) {
        TokenSlots used = admin.tokenSlots(deadline(call));
        long deadline = deadline(call);
        Stream<SlotId> firstEmpty = used.others(slots).limit(used.isComplete() ? 1 : 0);
        Stream<SlotView> asked = Stream.concat(used.found().stream(), firstEmpty)
                .gather(Gatherers.mapConcurrent(
                        slots,
                        slot -> read(admin, slot, call, deadline) instanceof Outcome.Done<SlotView>(var view)
                                ? view
                                : SlotView.silent(slot.value())));
        List<SlotView> views = Stream.concat(asked, used.silent().stream().map(slot -> SlotView.silent(slot.value())))
                .sorted(Comparator.comparingInt(SlotView::slot))
                .toList();
        Optional<SlotView> empty = views.stream().filter(SlotReader::isEmpty).findFirst();
        return views.stream()
                .filter(view -> !isEmpty(view) || empty.equals(Optional.of(view)))
                .toList();
    }

    private static long deadline(ApiCall<?> call) {
        return Math.min(call.deadlineNanos(), System.nanoTime() + LIST_NANOS);
    }

    private static boolean isEmpty(SlotView view) {
        return view.token() != null && !view.token().initialized();
    }

    private Outcome<SlotView> read(AdminService admin, SlotId slot, ApiCall<?> call, long deadlineNanos) {
        SlotGrants grants = applications.grants(slot);
        var names = applications.ownerNames(call.caller().id());
        return admin.tokenManager().inspect(slot, deadlineNanos).map(details -> SlotView.of(details, grants, names));
    }
}
