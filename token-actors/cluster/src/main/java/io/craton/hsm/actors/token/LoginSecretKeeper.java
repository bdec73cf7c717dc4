package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the login secret of a token for its leader: gets it from other nodes if this one lacks it, and hands it to
 * nodes that have joined or lost their disk. Owned by the token actor; not thread-safe.
 */
final class LoginSecretKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(LoginSecretKeeper.class);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final LoginSecretService service;
    private final LoginKeys keys;
    private final TokenLeader leader;
    private final Executor mailbox;
    private final Consumer<TokenCommand> writer;

    /** The secret of the logins that this leader has taken over, until it has the secret or they have ended. */
    private Optional<LoginSecrets.Id> missing = Optional.empty();

    LoginSecretKeeper(
            LoginSecretService service,
            LoginKeys keys,
            TokenLeader leader,
            Executor mailbox,
            Consumer<TokenCommand> writer) {
        this.service = service;
        this.keys = keys;
        this.leader = leader;
        this.mailbox = mailbox;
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
        var _ = service.fetch(id)
                .thenAcceptAsync(
                        search -> leader.execute(state -> {
                            if (!isWaiting(state)) {
                                return;
                            }
                            if (search == LoginSecretService.Search.LOST) {
                                evictLoggedIn(state);
                            } else {
                                leader.later(RETRY, _ -> fetch(id));
                            }
                        }),
                        mailbox);
    }

    private void evictLoggedIn(TokenState state) {
        LOG.warn(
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
