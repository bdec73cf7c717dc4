package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Looks after the login secret of a token for its leader: gets it from other nodes if this one lacks it, and hands it to
 * nodes that have joined or lost their disk. Owned by the token actor; not thread-safe.
 */
final class LoginSecretKeeper {
    private static final Duration RETRY = Duration.ofMillis(500);

    private final LoginSecretService service;
    private final LoginKeys keys;
    private final ActorContext<TokenMessage> context;
    private final Consumer<TokenCommand> writer;

    /** The secret of the logins that this leader has taken over, until it has the secret or they have ended. */
    private Optional<LoginSecrets.Id> missing = Optional.empty();

    LoginSecretKeeper(
            LoginSecretService service,
            LoginKeys keys,
            ActorContext<TokenMessage> context,
            Consumer<TokenCommand> writer) {
        this.service = service;
        this.keys = keys;
        this.context = context;
        this.writer = writer;
    }

    /** Call when the token has been recovered. */
    void begin(TokenState state) {
        keys.continueFrom(state);
        missing = keys.needed(state).filter(id -> !service.has(id));
        missing.ifPresent(this::fetch);
    }

    /** Whether requests must wait, because the data key cannot be opened although somebody is logged in. */
    boolean isWaiting(TokenState state) {
        if (missing.isPresent() && (state.loginKey().isEmpty() || service.has(missing.get()))) {
            missing = Optional.empty();
            keys.continueFrom(state);
        }
        return missing.isPresent();
    }

    private void fetch(LoginSecrets.Id id) {
        context.pipeToSelf(
                service.fetch(id),
                (search, _) -> new TokenMessage.Internal.Continue(state -> {
                    if (!isWaiting(state)) {
                        return;
                    }
                    if (search == LoginSecretService.Search.LOST) {
                        evictLoggedIn(state);
                    } else {
                        var _ = context.scheduleOnce(
                                RETRY, context.getSelf(), new TokenMessage.Internal.Continue(_ -> fetch(id)));
                    }
                }));
    }

    private void evictLoggedIn(TokenState state) {
        context.getLog()
                .warn(
                        "{} has logins whose secret no node has, as after a restore; their applications must log in again",
                        state.name());
        state.applications().forEach((id, application) -> {
            if (application.login().isPresent()) {
                writer.accept(new TokenCommand.EvictApplication(id, new RequestId(id, 1)));
            }
        });
    }

    /** Call regularly. */
    void shareAgain(TokenState state) {
        if (state.loginKey().isPresent()) {
            var _ = keys.needed(state).map(service::share);
        }
    }

    /** The reply to {@link TokenMessage.NeedsLoginSecret}. Call only after a leadership check. */
    TokenReply needs(TokenState state, Octets digest) {
        return keys.needed(state).filter(id -> id.digest().equals(digest)).isPresent()
                ? new TokenReply.Answer(Result.NOTHING)
                : new TokenReply.Refusal(Fault.USER_NOT_LOGGED_IN);
    }
}
