package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.PinScheduler.Pin;
import io.craton.hsm.actors.crypto.PinScheduler.Ticket;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.RevokedAccess;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.CryptoModule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The requests that a {@link PinService} is working on: who waits for each, and its turn. A retry of a request in
 * progress joins it. Owned by the token actor; not thread-safe.
 */
final class PinRequests implements AutoCloseable {
    /** A node stops listening to an attempt after ten retries, so only the latest attempts are answered. */
    static final int MAX_ATTEMPTS = 32;

    /** The callers waiting for the reply to one request. */
    private static final class Callers {
        final List<ActorRef<TokenReply>> replyTo = new ArrayList<>();
        final Optional<Octets> content;
        long heardNanos;

        Callers(Cause first) {
            this.content = first.content();
        }
    }

    private final SlotId slot;
    private final CryptoModule crypto;
    private final LoginKeys loginKeys;
    private final PinService.Host host;
    private final Map<RequestId, Callers> underway = new HashMap<>();
    private final Set<Ticket> turns = new HashSet<>();

    PinRequests(SlotId slot, CryptoModule crypto, LoginKeys loginKeys, PinService.Host host) {
        this.slot = slot;
        this.crypto = crypto;
        this.loginKeys = loginKeys;
        this.host = host;
    }

    /** Whether the request is new and can be handled here. A retry waits for the first attempt's reply. */
    boolean begin(Cause cause, ActorRef<TokenReply> replyTo) {
        if (!host.isOperational()) {
            host.askAgain(replyTo);
            return false;
        }
        boolean isNew = !underway.containsKey(cause.request());
        Callers callers = underway.computeIfAbsent(cause.request(), _ -> new Callers(cause));
        if (RecordedResult.differ(callers.content, cause.content())) {
            replyTo.tell(new TokenReply.Refusal(Fault.REQUEST_NUMBER_REUSED));
            return false;
        }
        callers.replyTo.add(replyTo);
        if (callers.replyTo.size() > MAX_ATTEMPTS) {
            callers.replyTo.removeFirst();
        }
        callers.heardNanos = host.nanoTime();
        return isNew;
    }

    private boolean isAwaited(Cause cause) {
        Callers callers = underway.get(cause.request());
        return callers != null && host.nanoTime() - callers.heardNanos <= PinService.TIMEOUT.toNanos();
    }

    /** Continues when the PIN is not in use and a thread is free. {@code work} must end the turn. */
    void inTurn(Role role, Cause cause, BiConsumer<TokenState, Ticket> work) {
        Optional<Ticket> requested =
                host.requestTurn(cause.request().application().owner(), new Pin(slot, role));
        if (requested.isEmpty()) {
            answer(cause, new TokenReply.Refusal(Fault.DEVICE_MEMORY));
            return;
        }
        turns.add(requested.get());
        host.continueWith(
                requested.get().begun(),
                (state, turn) -> {
                    if (isAwaited(cause) && host.isOperational()) {
                        work.accept(state, turn);
                    } else {
                        end(turn);
                        failed(cause);
                    }
                },
                () -> {
                    end(requested.get());
                    failed(cause);
                });
    }

    void end(Ticket turn) {
        turns.remove(turn);
        turn.end();
    }

    /** Wrapping and unwrapping with a PIN count as services of the cryptographic module. */
    <T> CompletionStage<T> offload(Supplier<T> work) {
        return host.offload(() -> crypto.pass(work));
    }

    void finishWith(Cause cause, Ticket turn, Supplier<TokenCommand> work) {
        host.continueWith(offload(work), (_, done) -> finish(cause, turn, done), () -> {
            end(turn);
            failed(cause);
        });
    }

    /**
     * The caller has given up or the work threw an exception. The attempt is recorded under this request, so the next
     * leader does not count it again.
     */
    void failed(Cause cause) {
        if (host.isOperational()) {
            answer(cause, new TokenReply.Refusal(Fault.DEVICE_ERROR));
        } else {
            takeWaiting(cause).forEach(host::askAgain);
        }
    }

    /** The turn ends only after the commit, so that the next turn sees the login. */
    void finish(Cause cause, Ticket turn, TokenCommand command) {
        host.change(command, (_, decided) -> {
            end(turn);
            decided(command);

            host.whenSafe(
                    decided.mustSettle(RevokedAccess.mayRevoke(command)),
                    () -> answer(cause, TokenReplies.of(decided.decision())));
        });
    }

    void decided(TokenCommand command) {
        if (command instanceof TokenCommand.LogIn
                || command instanceof TokenCommand.LogInWithoutPin it
                        && !it.loginKey().isEmpty()) {
            loginKeys.decided();
        }
    }

    void answer(Cause cause, TokenReply reply) {
        takeWaiting(cause).forEach(replyTo -> replyTo.tell(reply));
    }

    private List<ActorRef<TokenReply>> takeWaiting(Cause cause) {
        Callers callers = underway.remove(cause.request());
        return callers == null ? List.of() : callers.replyTo;
    }

    /** Ends all running and waiting turns. */
    @Override
    public void close() {
        List.copyOf(turns).forEach(this::end);
    }
}
