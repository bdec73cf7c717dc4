package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.MessageSize;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.leader.RequestQueue;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenCommand;
import java.util.Optional;

/**
 * Decides whose share of a token's queue a request uses. All processes of an application have one share. A request that
 * names no caller, such as the renewal of a lease, uses the share of its kind.
 */
final class QueueShares {
    private QueueShares() {}

    static RequestQueue.Request of(TokenMessage.Question<?> message) {
        return new RequestQueue.Request(
                sender(message), MessageSize.bytesOf(message), message instanceof TokenMessage.Read<?>);
    }

    private static Object sender(TokenMessage.Question<?> message) {
        return switch (message) {
            case TokenMessage.Change(TokenCommand.Requested it, var _) ->
                it.application().owner();
            case TokenMessage.Change(TokenCommand.SpendLogin it, var _) ->
                it.application().owner();
            case TokenMessage.Change it -> it.command().getClass();
            case TokenMessage.ChangeKey it -> sender(it.command().by());
            case TokenMessage.AskAboutKeys it -> sender(it.by());
            case TokenMessage.LookUp it -> sender(it.by());
            case TokenMessage.View(Optional<ApplicationId> it, var _)
            when it.isPresent() -> it.get().owner();
            case TokenMessage.Requested it -> it.cause().request().application().owner();
            case TokenMessage.FromApplication it -> it.application().owner();
            case TokenMessage.Question<?> other -> other.getClass();
        };
    }

    private static Object sender(Requester by) {
        return by.session()
                .<Object>map(session -> session.application().owner())
                .orElse(by.user());
    }
}
