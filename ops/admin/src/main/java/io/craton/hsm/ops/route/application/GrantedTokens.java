package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The tokens that some grants name, since a grant stores only slot numbers.
 *
 * @param bySlot lacks the tokens that did not answer
 */
record GrantedTokens(Map<Integer, TokenView> bySlot) {
    /** Applications must stay manageable while a token is unavailable. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Asks the tokens in parallel, and waits only briefly. */
    static GrantedTokens read(NodeAccess node, List<Grant> grants) {
        return read(node, grants, System.nanoTime() + TIMEOUT.toNanos());
    }

    static GrantedTokens read(NodeAccess node, List<Grant> grants, long deadlineNanos) {
        return new GrantedTokens(grants.stream()
                .flatMap(grant -> listedSlots(grant).stream())
                .distinct()
                .gather(Gatherers.mapConcurrent(SlotId.MAX_SLOTS, slot -> view(node, new SlotId(slot), deadlineNanos)))
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(token -> token.slot().value(), token -> token)));
    }

    /** The initialised tokens in some slots, as far as they answer in a short time. Lazy. */
    static Stream<TokenDetails> details(NodeAccess node, Predicate<SlotId> slots) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        return node.ifServing(ServingServices::admin).stream()
                .flatMap(admin -> admin.tokenSlots(deadlineNanos).all().stream()
                        .filter(slots)
                        .takeWhile(_ -> deadlineNanos - System.nanoTime() > 0)
                        .map(slot -> admin.tokenManager().inspect(slot, deadlineNanos)))
                .flatMap(outcome -> outcome instanceof Outcome.Done<TokenDetails>(TokenDetails token)
                        ? Stream.of(token)
                        : Stream.empty())
                .filter(token -> token.description().view().initialized());
    }

    static List<Integer> listedSlots(Grant grant) {
        return grant.slots().isAll() ? List.of() : grant.slots().numbers();
    }

    private static Optional<TokenView> view(NodeAccess node, SlotId slot, long deadlineNanos) {
        return node.ifServing(ServingServices::admin)
                                .map(admin -> admin.token(slot, deadlineNanos))
                                .orElse(null)
                        instanceof Outcome.Done<TokenDescription>(TokenDescription token)
                ? Optional.of(token.view())
                : Optional.empty();
    }

    String describe(Grant grant) {
        return grant.describe(this::name);
    }

    private String name(int slot) {
        TokenView token = bySlot.get(slot);
        return token != null && !token.initialized()
                ? "the empty slot " + slot
                : Wording.token(token == null ? "" : token.label(), slot);
    }

    /** The serial numbers of the tokens that a grant names; empty unless all of them have answered. */
    Optional<List<String>> serials(Grant grant) {
        return Optional.of(listedSlots(grant))
                .filter(bySlot.keySet()::containsAll)
                .map(slots ->
                        slots.stream().map(bySlot::get).map(TokenView::serial).toList());
    }
}
