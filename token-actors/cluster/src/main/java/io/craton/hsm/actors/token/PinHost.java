package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.PinScheduler;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.leader.ChangeOutcome;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link PinService} to its token. A request leaves the token's queue while it waits for its turn at a PIN,
 * which can take long. The {@link PinScheduler} bounds these requests.
 */
record PinHost(
        TokenEnvironment environment, TokenLeader leader, Mailbox mailbox, ObjectVault vault, SearchLeases searches)
        implements PinService.Host {
    private static final Logger LOG = LoggerFactory.getLogger(PinHost.class);

    @Override
    public boolean isOperational() {
        return environment.isOperational().getAsBoolean();
    }

    @Override
    public int maxFailedLogins() {
        return environment.maxFailedLogins();
    }

    @Override
    public long nanoTime() {
        return mailbox.nanoTime();
    }

    @Override
    public void askAgain(ActorRef<TokenReply> replyTo) {
        Busy.tell(replyTo);
    }

    /** The sessions that prevent an initialisation may belong to an application whose end is being held back. */
    @Override
    public void change(TokenCommand command, BiConsumer<TokenState, ChangeOutcome> next) {
        leader.change(now -> vault.decide(now, command), (state, decided) -> {
            if (decided.decision().equals(Decision.refused(Fault.SESSION_EXISTS))) {
                searches.afterHeldChanges(() -> leader.change(now -> vault.decide(now, command), next));
            } else {
                next.accept(state, decided);
            }
        });
    }

    @Override
    public <T> void continueWith(CompletionStage<T> work, BiConsumer<TokenState, T> next, Runnable failed) {
        var _ = work.whenComplete((done, failure) -> mailbox.execute(() -> leader.execute(state -> {
            if (failure != null) {
                LOG.error("a PIN operation failed: {}", failure.toString());
                failed.run();
            } else {
                next.accept(state, done);
            }
        })));
    }

    @Override
    public void whenSafe(boolean mustSettle, Runnable answer) {
        leader.whenSafe(mustSettle, answer);
    }

    @Override
    public void later(Duration delay, Consumer<TokenState> next) {
        leader.later(delay, next);
    }

    @Override
    public Optional<PinScheduler.Ticket> requestTurn(OwnerId owner, PinScheduler.Pin pin) {
        return environment.dispatcher().requestPinTurn(owner, pin);
    }

    @Override
    public <T> CompletionStage<T> offload(Supplier<T> work) {
        return environment.dispatcher().submit(work);
    }
}
