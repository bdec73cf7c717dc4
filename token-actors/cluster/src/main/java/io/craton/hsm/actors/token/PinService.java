package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.PinScheduler.Pin;
import io.craton.hsm.actors.crypto.PinScheduler.Ticket;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.WrappedSecret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Checks and sets a token's PINs. Each request waits for its turn on this node ({@link
 * io.craton.hsm.actors.crypto.PinScheduler}) and for its owner's back-off. Only then is the attempt counted in the
 * replicated counter, so an attempt is never counted without being checked. Key derivation runs on the crypto
 * dispatcher, never on the actor's thread. A retry of a request in progress joins it. Owned by the token actor; not
 * thread-safe.
 */
final class PinService implements AutoCloseable {
    /** A node resends a waiting caller's request every second. After this much silence the caller has given up. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** What this service needs from the token actor. */
    interface Host {
        /** Whether this node can check PINs. If not, it is about to transfer its leadership. */
        boolean isOperational();

        /** The current {@link System#nanoTime}. */
        long nanoTime();

        /** Tells the sender to retry shortly. */
        void askAgain(ActorRef<TokenReply> replyTo);

        /** Decides and persists {@code command}, then continues on the actor's thread with the state after it. */
        void change(TokenCommand command, BiConsumer<TokenState, TokenActor.Decided> next);

        /** Continues on the actor's thread when {@code work} is done, or runs {@code failed} there. */
        <T> void continueWith(CompletionStage<T> work, BiConsumer<TokenState, T> next, Runnable failed);

        /** Continues on the actor's thread after a delay. */
        void later(Duration delay, Consumer<TokenState> next);

        /** Runs {@code answer}. If {@code mustSettle}, first waits until all revocations so far have taken effect. */
        void whenSafe(TokenState state, boolean mustSettle, Runnable answer);

        /** Requests a turn to work on a PIN. Empty if the owner has too many requests waiting. */
        Optional<Ticket> requestTurn(OwnerId owner, Pin pin);

        /** Runs work on the crypto dispatcher. The caller must hold a turn. */
        <T> CompletionStage<T> offload(Supplier<T> work);
    }

    /** Builds the command from the data key after a correct PIN. Runs off the actor's thread. */
    private interface OnCorrectPin {
        TokenCommand command(DataKey key);
    }

    /** @param sealedPin as received from the application's node */
    private record Check(Role role, Cause cause, PinUse use, Octets sealedPin, OnCorrectPin then) {}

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
    private final NewPins newPins;
    private final Host host;
    private final ObjectVault vault;
    private final PinVerifier verifier;
    private final Map<RequestId, Callers> underway = new HashMap<>();
    private final Set<Ticket> turns = new HashSet<>();
    private final PinBackOff backOff = new PinBackOff();

    /** @param iterations of PBKDF2 for PINs that are set from now on */
    PinService(SlotId slot, CryptoModule crypto, ClusterKey clusterKey, int iterations, ObjectVault vault, Host host) {
        this.slot = slot;
        this.crypto = crypto;
        this.newPins = new NewPins(slot, crypto, clusterKey.sealer(Purpose.LEASE), iterations);
        this.vault = vault;
        this.verifier = new PinVerifier(crypto.pinWrap(), clusterKey, vault);
        this.host = host;
    }

    void logIn(TokenMessage.LogIn it) {
        if (!begin(it.cause(), it.replyTo())) {
            return;
        }
        check(new Check(
                it.role(),
                it.cause(),
                new PinUse.ForLogin(it.session(), it.role()),
                it.pin(),
                key -> new TokenCommand.LogIn(
                        it.cause(), it.session(), it.role(), vault.loginKeys().seal(key, crypto))));
    }

    void logInForUse(TokenMessage.LogInForUse it) {
        if (!begin(it.cause(), it.replyTo())) {
            return;
        }
        check(new Check(
                Role.USER,
                it.cause(),
                new PinUse.ForUse(it.session()),
                it.pin(),
                _ -> new TokenCommand.LogInForUse(
                        it.cause(), it.session(), it.key(), it.use(), System.currentTimeMillis())));
    }

    void changePin(TokenState state, TokenMessage.ChangePin it) {
        if (!begin(it.cause(), it.replyTo()) || refuseShort(state, it.cause(), it.newPin())) {
            return;
        }
        Role role = state.login(application(it.cause())).orElse(Role.USER);
        check(new Check(
                role,
                it.cause(),
                new PinUse.ForChange(it.session(), role),
                it.oldPin(),
                key -> new TokenCommand.ChangePin(it.cause(), it.session(), role, newPins.wrap(key, it.newPin()))));
    }

    /** An initialised token requires its SO PIN. A blank token adopts the given PIN. */
    void initialize(TokenState before, TokenMessage.InitializeToken it) {
        if (!begin(it.cause(), it.replyTo()) || refuseShort(before, it.cause(), it.soPin())) {
            return;
        }
        Check check = new Check(
                Role.SECURITY_OFFICER,
                it.cause(),
                new PinUse.ForInitialization(),
                it.soPin(),
                _ -> newPins.initialization(it, false));
        inTurn(check.role(), it.cause(), (state, turn) -> {
            if (state.identity().isPresent()) {
                attempt(state, check, turn);
            } else {
                finishWith(it.cause(), turn, () -> newPins.initialization(it, true));
            }
        });
    }

    void create(TokenMessage.CreateToken it) {
        if (!begin(it.cause(), it.replyTo())) {
            return;
        }
        if (newPins.isShorter(it.soPin(), it.minPinBytes()) || newPins.isShorter(it.userPin(), it.minPinBytes())) {
            answer(it.cause(), new TokenReply.Refusal(Fault.PIN_LEN_RANGE));
            return;
        }
        inTurn(
                Role.SECURITY_OFFICER,
                it.cause(),
                (_, turn) -> finishWith(it.cause(), turn, () -> newPins.creation(it)));
    }

    /** Refuses a new PIN that is too short for this token, unless the request is a retry that has a result. */
    private boolean refuseShort(TokenState state, Cause cause, Octets sealedPin) {
        boolean refuse = state.resultOf(cause.request()).isEmpty() && newPins.isShorter(sealedPin, state.minPinBytes());
        if (refuse) {
            answer(cause, new TokenReply.Refusal(Fault.PIN_LEN_RANGE));
        }
        return refuse;
    }

    void setUserPin(TokenState before, TokenMessage.SetUserPin it) {
        if (!begin(it.cause(), it.replyTo()) || refuseShort(before, it.cause(), it.pin())) {
            return;
        }
        inTurn(Role.USER, it.cause(), (state, turn) -> {
            Optional<Octets> loginKey = state.login(application(it.cause()))
                    .filter(Role.SECURITY_OFFICER::equals)
                    .flatMap(_ -> state.loginKey());
            if (loginKey.isEmpty()) {
                // Not logged in as SO: the state machine either refuses or recognises a retry.
                WrappedSecret nothing = new WrappedSecret(Octets.EMPTY, 0, Octets.EMPTY);
                finish(it.cause(), turn, new TokenCommand.SetUserPin(it.cause(), it.session(), nothing));
                return;
            }
            finishWith(it.cause(), turn, () -> {
                try (DataKey key = vault.loginKeys().open(loginKey.get())) {
                    return new TokenCommand.SetUserPin(it.cause(), it.session(), newPins.wrap(key, it.pin()));
                }
            });
        });
    }

    /** Whether the request is new and can be handled here. A retry waits for the first attempt's reply. */
    private boolean begin(Cause cause, ActorRef<TokenReply> replyTo) {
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
        callers.heardNanos = host.nanoTime();
        return isNew;
    }

    private boolean isAwaited(Cause cause) {
        Callers callers = underway.get(cause.request());
        return callers != null && host.nanoTime() - callers.heardNanos <= TIMEOUT.toNanos();
    }

    /** Continues when the PIN is not in use and a thread is free. {@code work} must end the turn. */
    private void inTurn(Role role, Cause cause, BiConsumer<TokenState, Ticket> work) {
        Optional<Ticket> requested = host.requestTurn(owner(cause), new Pin(slot, role));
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

    private void end(Ticket turn) {
        turns.remove(turn);
        turn.end();
    }

    private void check(Check check) {
        inTurn(check.role(), check.cause(), (state, turn) -> attempt(state, check, turn));
    }

    private void attempt(TokenState state, Check check, Ticket turn) {
        Duration wait = backOff(state, check);
        if (!wait.isZero()) {
            // Let others take their turns meanwhile.
            end(turn);
            host.later(wait, _ -> check(check));
            return;
        }
        TokenCommand count = new TokenCommand.CountPinTry(check.cause(), check.use());
        host.change(count, (now, decided) -> {
            if (decided.decision() instanceof Decision.Accepted<TokenEvent>(var _, Result.TryCounted())) {
                verify(now, check, turn);
            } else {
                end(turn);
                // A locked PIN in a context-specific login also logs the application out.
                host.whenSafe(
                        now,
                        check.use() instanceof PinUse.ForUse,
                        () -> answer(check.cause(), TokenActor.replyOf(decided.decision())));
            }
        });
    }

    private void verify(TokenState state, Check check, Ticket turn) {
        host.continueWith(
                offload(() -> commandOf(state, check)),
                (now, command) -> {
                    // A PIN that was replaced during the check is no longer valid.
                    boolean stillThePin =
                            PinVerifier.wrapped(now, check.role()).equals(PinVerifier.wrapped(state, check.role()));
                    if (command.isEmpty()) {
                        backOff.failed(check.role(), owner(check.cause()), host.nanoTime());
                    } else if (!stillThePin) {
                        decided(command.get());
                    }
                    finish(
                            check.cause(),
                            turn,
                            command.filter(_ -> stillThePin)
                                    .orElseGet(() -> new TokenCommand.FailPinTry(check.cause())));
                },
                () -> {
                    end(turn);
                    failed(check.cause());
                });
    }

    /** The command that follows from a correct PIN, or empty if it is wrong. */
    private Optional<TokenCommand> commandOf(TokenState state, Check check) {
        try (Secret pin = newPins.open(check.sealedPin())) {
            return verifier.open(state, check.role(), pin).map(key -> {
                try (key) {
                    return check.then().command(key);
                }
            });
        }
    }

    /** Wrapping and unwrapping with a PIN count as services of the cryptographic module. */
    private <T> CompletionStage<T> offload(Supplier<T> work) {
        return host.offload(() -> crypto.pass(work));
    }

    private Duration backOff(TokenState state, Check check) {
        return state.identity()
                .flatMap(identity -> identity.pin(check.role()))
                .map(pin -> backOff.of(check.role(), owner(check.cause()), pin, host.nanoTime()))
                .orElse(Duration.ZERO);
    }

    private void finishWith(Cause cause, Ticket turn, Supplier<TokenCommand> work) {
        host.continueWith(offload(work), (_, done) -> finish(cause, turn, done), () -> {
            end(turn);
            failed(cause);
        });
    }

    /**
     * The caller has given up or the work threw an exception. The attempt is recorded under this request, so the next
     * leader does not count it again.
     */
    private void failed(Cause cause) {
        if (host.isOperational()) {
            answer(cause, new TokenReply.Refusal(Fault.DEVICE_ERROR));
        } else {
            takeWaiting(cause).forEach(host::askAgain);
        }
    }

    /** The turn ends only after the commit, so that the next turn sees the login. */
    private void finish(Cause cause, Ticket turn, TokenCommand command) {
        host.change(command, (state, decided) -> {
            end(turn);
            decided(command);
            host.whenSafe(state, decided.revoked(), () -> answer(cause, TokenActor.replyOf(decided.decision())));
        });
    }

    private void decided(TokenCommand command) {
        if (command instanceof TokenCommand.LogIn) {
            vault.loginKeys().decided();
        }
    }

    private void answer(Cause cause, TokenReply reply) {
        takeWaiting(cause).forEach(replyTo -> replyTo.tell(reply));
    }

    private List<ActorRef<TokenReply>> takeWaiting(Cause cause) {
        Callers callers = underway.remove(cause.request());
        return callers == null ? List.of() : callers.replyTo;
    }

    private static ApplicationId application(Cause cause) {
        return cause.request().application();
    }

    private static OwnerId owner(Cause cause) {
        return application(cause).owner();
    }

    PinBackOff backOff() {
        return backOff;
    }

    /** Call with the state after each change. */
    void happened(TokenState now) {
        if (now.loginKey().isEmpty()) {
            verifier.forget();
        }
    }

    /** Ends all running and waiting turns. */
    @Override
    public void close() {
        List.copyOf(turns).forEach(this::end);
    }
}
