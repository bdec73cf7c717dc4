package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.TokenSelector;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.id.TokenSlots;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Finds the token that a path names, once for each request and before anything else looks at the request. The slot
 * becomes the parameter {@code slot}, so the permission check, approvals, the audit record and the handler all concern
 * the same token, whatever is renamed meanwhile. Callers in this process may pass that parameter instead. Thread-safe.
 */
public final class TokenResolver {
    /** The time allowed for finding the tokens, and again for reading their labels. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(3);

    private final NodeAccess node;

    public TokenResolver(NodeAccess node) {
        this.node = node;
    }

    /** Returns the route with this resolver, if its path names a token. */
    public <Q extends Record, R> Route<Q, R> before(Route<Q, R> route) {
        return route.operation().namesToken() ? route.resolvedBy(call -> resolve(route.operation(), call)) : route;
    }

    private <Q> ApiCall<Q> resolve(AdminOperation operation, ApiCall<Q> call) {
        SlotSet own = call.caller().tokensFor(operation);
        String text = call.parameters().get(AdminOperation.TOKEN);
        TokenSelector given =
                text == null ? new TokenSelector.InSlot(Parameters.slot(call).value()) : TokenSelector.parse(text);
        SlotId slot = switch (given) {
            case TokenSelector.Labelled(String label) -> labelled(label, own, call);
            case TokenSelector.InSlot(int number) ->
                Parameters.slot(Integer.toString(number)).orElseThrow(() -> Parameters.noSuch("slot"));
        };
        // Approvers and the audit log see the label of a change's token, however it was named.
        TokenSelector shown =
                given instanceof TokenSelector.InSlot && operation.method().changes() && own.has(slot)
                        ? TokenSelector.of(Refusal.valueOf(label(slot, call, call.deadlineNanos())), slot.value())
                        : given;
        Map<String, String> parameters = new LinkedHashMap<>(call.parameters());
        parameters.put(Parameters.SLOT, Integer.toString(slot.value()));
        parameters.remove(AdminOperation.TOKEN);
        if (shown instanceof TokenSelector.Labelled(String label)) {
            parameters.put(AdminOperation.TOKEN, label);
        }
        return call.withParameters(parameters);
    }

    /**
     * Looks only at the caller's own tokens, so those of other teams neither show nor interfere. A token stays usable
     * while others have no leader. Applications can give two tokens the same label.
     */
    SlotId labelled(String label, SlotSet own, ApiCall<?> call) {
        TokenSlots used = node.serving().admin().tokenSlots(deadline(call));
        long deadline = deadline(call);
        Map<SlotId, Outcome<String>> labels = used.found().stream()
                .filter(own::has)
                .gather(Gatherers.mapConcurrent(SlotId.MAX_SLOTS, slot -> Map.entry(slot, label(slot, call, deadline))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<SlotId> found = used.found().stream()
                .filter(slot -> !label.isEmpty() && Outcome.done(label).equals(labels.get(slot)))
                .toList();
        if (found.size() > 1) {
            throw Refusal.conflict("Several tokens have this label. Name one of them as slot:N, and rename it.");
        }
        if (found.isEmpty()) {
            throw used.isComplete() && labels.values().stream().allMatch(Outcome::isDone)
                    ? Parameters.noSuch("token")
                    : new Refusal(
                            ProblemKind.UNAVAILABLE,
                            "No reachable token has this label, but some tokens do not answer.");
        }
        return found.getFirst();
    }

    /** Empty for an empty slot. */
    Outcome<String> label(SlotId slot, ApiCall<?> call, long deadlineNanos) {
        return node.serving()
                .admin()
                .token(slot, deadlineNanos)
                .map(call.login()::noteToken)
                .map(token -> token.view().initialized() ? token.view().label() : "");
    }

    static long deadline(ApiCall<?> call) {
        long now = System.nanoTime();
        return now + Math.min(call.deadlineNanos() - now, LIST_TIMEOUT.toNanos());
    }
}
