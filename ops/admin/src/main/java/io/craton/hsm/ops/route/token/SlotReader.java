package io.craton.hsm.ops.route.token;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.ops.api.token.SlotGrants;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Periods;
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

    SlotView one(SlotId slot, ApiCall<?> call) {
        return Refusal.valueOf(read(node.serving().admin(), slot, call, call.deadlineNanos()));
    }

    /** The token in the slot, which may not be initialised. */
    public SlotView.Token token(SlotId slot, ApiCall<?> call) {
        return Objects.requireNonNull(one(slot, call).token());
    }

    /** Refuses to put a new token into the slot of a deleted one. */
    public void requireNoDeleted(SlotId slot, ApiCall<?> call) {
        if (one(slot, call).deleted() instanceof SlotView.Deleted token) {
            throw Refusal.conflict(
                    "Slot " + slot.value() + " is kept for the deleted token " + Wording.quote(token.label())
                            + " until " + Periods.time(token.erasedAt().toEpochMilli())
                            + ". Use another slot, or undelete or purge that token.");
        }
    }

    /** Says how to tell from the token whether the change that the call is about to send was made. */
    void expect(SlotId slot, ApiCall<?> call, Predicate<SlotView.Token> isMade) {
        UnknownOutcome.checkBy(call, later -> isMade.test(token(slot, later)));
    }

    /** As {@link #expect}, for a change that puts a new token into the slot. */
    void expectNewToken(SlotId slot, ApiCall<?> call, @Nullable String formerSerial, String label) {
        expect(slot, call, token -> label.equals(token.label()) && !Objects.equals(token.serial(), formerSerial));
    }

    /**
     * The slots with tokens and the first empty slot, in order. Queries them in parallel, so that unresponsive leaders
     * cost only one timeout.
     */
    public List<SlotView> all(ApiCall<?> call) {
        return withDeleted(call).stream().filter(view -> view.deleted() == null).toList();
    }

    /** The same with the slots of deleted tokens. */
    List<SlotView> withDeleted(ApiCall<?> call) {
        AdminService admin = node.serving().admin();
        int slots = node.serving().hsm().slots();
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
        return view.token() != null && !view.token().initialized() && view.deleted() == null;
    }

    private Outcome<SlotView> read(AdminService admin, SlotId slot, ApiCall<?> call, long deadlineNanos) {
        SlotGrants grants = applications.grants(slot);
        var names = applications.ownerNames(call.caller().id());
        return admin.tokenManager()
                .inspect(slot, deadlineNanos)
                .map(details -> SlotViews.of(
                        details,
                        grants,
                        names,
                        new DeviceViews(node),
                        details.deleted()
                                .map(it -> SlotViews.of(slot, it, applications.formerHolders(it.deletion())))
                                .orElse(null)));
    }
}
