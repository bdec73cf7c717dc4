package io.craton.hsm.ops.api;

import static io.craton.hsm.ops.api.ChangeSummary.count;
import static io.craton.hsm.ops.api.ChangeSummary.quote;

import io.craton.hsm.actors.admin.TokenDescription;
import io.craton.hsm.core.id.SlotId;
import java.util.function.Function;

/** Describes changes of a token for approvers. The approval is valid only for the token that is in the slot now. */
record TokenWords(TokenDescription token) {
    /** For a route with the path variable {@code slot}. */
    static RouteResult<ChangeSummary> describe(NodeAccess node, ApiCall<?> call, Function<TokenWords, String> words) {
        return SlotResource.inSlot(call, slot -> describe(node, slot, call, words));
    }

    /** For a route with the path variable {@code token-session}. */
    static RouteResult<ChangeSummary> describe(
            NodeAccess node, TokenSessions sessions, ApiCall<?> call, Function<TokenWords, String> words) {
        return sessions.find(call.parameter("token-session"), call.caller().id())
                .map(session -> describe(node, session.handle().slot(), call, words))
                .orElseGet(() -> Parameters.noSuch("token session on this node, or it belongs to another operator"));
    }

    static RouteResult<ChangeSummary> describe(
            NodeAccess node, SlotId slot, ApiCall<?> call, Function<TokenWords, String> words) {
        return ServingNode.admin(
                node,
                admin -> RouteResult.of(
                        admin.token(slot, call.deadlineNanos()),
                        token -> ChangeSummary.of(words.apply(new TokenWords(token)))
                                .basedOn(token.view().serial())));
    }

    /** For example {@code token "payments" (slot 1)}. */
    String name() {
        int slot = token.view().slot().value();
        return token.view().initialized()
                ? "token " + quote(token.view().label()) + " (slot " + slot + ")"
                : "the empty slot " + slot;
    }

    /** What is lost with the token. */
    String loss() {
        return token.objects() == 0 ? "it has no objects" : "destroys " + count(token.objects(), "object");
    }
}
