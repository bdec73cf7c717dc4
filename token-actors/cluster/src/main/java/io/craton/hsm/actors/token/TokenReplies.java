package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;

/** Turns the decisions of a token into replies. */
final class TokenReplies {
    private TokenReplies() {}

    static TokenReply of(Decision<TokenEvent> decision) {
        return switch (decision) {
            case Decision.Accepted<TokenEvent>(List<TokenEvent> _, Result result) -> of(result);
            // Only senders that include the request content understand a Repeated reply.
            case Decision.Repeated<TokenEvent>(Result result, boolean isCertain) ->
                isCertain ? new TokenReply.Repeated(of(result)) : of(result);
            case Decision.Refused<TokenEvent> refused -> new TokenReply.Refusal(refused);
        };
    }

    private static TokenReply of(Result result) {
        return switch (result) {
            case Result.Failed(Fault fault) -> new TokenReply.Refusal(fault);
            case Result other -> new TokenReply.Answer(other);
        };
    }

    /** The reply to a new session also names the device that has the token's keys. */
    static TokenReply withDevice(TokenState state, TokenReply reply) {
        TokenReply first = reply instanceof TokenReply.Repeated it ? it.first() : reply;
        return state.device().isPresent() && first instanceof TokenReply.Answer(Result.Session _)
                ? new TokenReply.InDevice(state.device().get(), reply)
                : reply;
    }
}
