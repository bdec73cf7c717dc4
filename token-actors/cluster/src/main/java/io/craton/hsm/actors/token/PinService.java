package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.PinScheduler.Pin;
import io.craton.hsm.actors.crypto.PinScheduler.Ticket;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.ChangeOutcome;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Checks and sets a token's PINs. Each request waits for its turn on this node ({@link
 * io.craton.hsm.actors.crypto.PinScheduler}) and for its owner's back-off. Only then is the attempt counted in the
 * replicated counter, so an attempt is never counted without being checked. Key derivation runs on the crypto
 * dispatcher, never on the actor's thread. Owned by the token actor; not thread-safe.
 *
 * <p>The PINs of applications share the turn of the user PIN, and so does every change of an unattended token. A PIN
 * therefore cannot be revoked or replaced between its check and the commit that follows from it.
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

        /** This node's setting. It is recorded with each attempt. */
        int maxFailedLogins();

        /** Tells the sender to retry shortly. */
        void askAgain(ActorRef<TokenReply> replyTo);

        /** Decides and persists {@code command}, then continues on the actor's thread with the state after it. */
        void change(TokenCommand command, BiConsumer<TokenState, ChangeOutcome> next);

        /** Continues on the actor's thread when {@code work} is done, or runs {@code failed} there. */
        <T> void continueWith(CompletionStage<T> work, BiConsumer<TokenState, T> next, Runnable failed);

        /** Continues on the actor's thread after a delay. */
        void later(Duration delay, Consumer<TokenState> next);

        /** Runs {@code answer}. If {@code mustSettle}, first waits until all revocations so far have taken effect. */
        void whenSafe(boolean mustSettle, Runnable answer);

        /** Requests a turn to work on a PIN. Empty if the owner has too many requests waiting. */
        Optional<Ticket> requestTurn(OwnerId owner, Pin pin);

        /** Runs work on the crypto dispatcher. The caller must hold a turn. */
        <T> CompletionStage<T> offload(Supplier<T> work);
    }

    /** Builds the command from the data key after a correct PIN. Runs off the actor's thread. */
    private interface OnCorrectPin {
        TokenCommand command(DataKey key);
    }

    /**
     * @param sealedPin as received from the application's node
     * @param isOwnPinOnly whether the request is prohibited unless it concerns the application's own PIN
     * @param isRemembered see {@link PinVerifier#openForOperator}
     */
    private record Check(
            Role role,
            Cause cause,
            PinUse use,
            Octets sealedPin,
            boolean isOwnPinOnly,
            boolean isRemembered,
            OnCorrectPin then) {
        Check(Role role, Cause cause, PinUse use, Octets sealedPin, OnCorrectPin then) {
            this(role, cause, use, sealedPin, false, false, then);
        }

        OwnerId owner() {
            return application(cause).owner();
        }
    }

    private final CryptoModule crypto;
    private final NewPins newPins;
    private final Host host;
    private final ObjectVault vault;
    private final PinVerifier verifier;
    private final PinRequests requests;
    private final PinBackOff backOff = new PinBackOff();
    private boolean isExpiryScheduled;

    /** @param iterations of PBKDF2 for PINs that are set from now on */
    PinService(SlotId slot, CryptoModule crypto, ClusterKey clusterKey, int iterations, ObjectVault vault, Host host) {
        this.requests = new PinRequests(slot, crypto, vault.loginKeys(), host);
        this.crypto = crypto;
        this.newPins = new NewPins(slot, crypto, clusterKey.sealer(Purpose.LEASE), iterations);
        this.vault = vault;
        this.verifier = new PinVerifier(crypto.pinWrap(), clusterKey, vault);
        this.host = host;
    }

    void logIn(TokenMessage.LogIn it) {
        if (!requests.begin(it.cause(), it.replyTo())) {
            return;
        }
        check(new Check(
                it.role(),
                it.cause(),
                new PinUse.ForLogin(it.session(), it.role()),
                it.pin(),
                false,
                it.isOperator() && it.role() == Role.USER,
                key -> new TokenCommand.LogIn(
                        it.cause(), it.session(), it.role(), vault.loginKeys().seal(key, crypto))));
    }

    void logInForUse(TokenMessage.LogInForUse it) {
        if (!requests.begin(it.cause(), it.replyTo())) {
            return;
        }
        check(new Check(
                Role.USER,
                it.cause(),
                new PinUse.ForUse(it.session()),
                it.pin(),
                _ -> new TokenCommand.LogInForUse(
                        it.cause(), it.session(), it.key(), it.use(), TimeOfDay.CLOCK.millis())));
    }

    void changePin(TokenState state, TokenMessage.ChangePin it) {
        if (!requests.begin(it.cause(), it.replyTo()) || refuseShort(state, it.cause(), it.newPin())) {
            return;
        }
        Role role = state.login(application(it.cause())).orElse(Role.USER);
        check(new Check(
                role,
                it.cause(),
                new PinUse.ForChange(it.session(), role),
                it.oldPin(),
                !it.mayChangeShared(),
                false,
                key -> new TokenCommand.ChangePin(it.cause(), it.session(), role, newPins.wrap(key, it.newPin()))));
    }

    /** An initialised token requires its SO PIN. A blank token adopts the given PIN. */
    void initialize(TokenState before, TokenMessage.InitializeToken it) {
        if (!requests.begin(it.cause(), it.replyTo()) || refuseShort(before, it.cause(), it.soPin())) {
            return;
        }
        Check check = new Check(
                Role.SECURITY_OFFICER,
                it.cause(),
                new PinUse.ForInitialization(),
                it.soPin(),
                _ -> newPins.initialization(it, false));
        requests.inTurn(check.role(), it.cause(), (state, turn) -> {
            if (state.identity().isPresent()) {
                attempt(state, check, turn);
            } else {
                requests.finishWith(it.cause(), turn, () -> newPins.initialization(it, true));
            }
        });
    }

    void create(TokenMessage.CreateToken it) {
        if (!requests.begin(it.cause(), it.replyTo())) {
            return;
        }
        if (newPins.isShorter(it.soPin(), it.minPinBytes()) || newPins.isShorter(it.userPin(), it.minPinBytes())) {
            requests.answer(it.cause(), new TokenReply.Refusal(Fault.PIN_LEN_RANGE));
            return;
        }
        requests.inTurn(
                Role.SECURITY_OFFICER,
                it.cause(),
                (_, turn) -> requests.finishWith(it.cause(), turn, () -> newPins.creation(it, vault.loginKeys())));
    }

    /** Refuses a new PIN that is too short for this token, unless the request is a retry that has a result. */
    private boolean refuseShort(TokenState state, Cause cause, Octets sealedPin) {
        boolean refuse = state.resultOf(cause.request()).isEmpty() && newPins.isShorter(sealedPin, state.minPinBytes());
        if (refuse) {
            requests.answer(cause, new TokenReply.Refusal(Fault.PIN_LEN_RANGE));
        }
        return refuse;
    }

    void setUserPin(TokenState before, TokenMessage.SetUserPin it) {
        if (!requests.begin(it.cause(), it.replyTo()) || refuseShort(before, it.cause(), it.pin())) {
            return;
        }
        requests.inTurn(Role.USER, it.cause(), (state, turn) -> {
            Optional<Octets> loginKey = state.login(application(it.cause()))
                    .filter(Role.SECURITY_OFFICER::equals)
                    .flatMap(_ -> state.loginKey());
            if (loginKey.isEmpty()) {
                // Not logged in as SO: the state machine either refuses or recognises a retry.
                WrappedSecret nothing = new WrappedSecret(Octets.EMPTY, 0, Octets.EMPTY);
                requests.finish(it.cause(), turn, new TokenCommand.SetUserPin(it.cause(), it.session(), nothing));
                return;
            }
            requests.finishWith(it.cause(), turn, () -> {
                try (DataKey key = vault.loginKeys().open(loginKey.get())) {
                    return new TokenCommand.SetUserPin(it.cause(), it.session(), newPins.wrap(key, it.pin()));
                }
            });
        });
    }

    void handle(TokenState state, TokenMessage.UnattendedRequest message) {
        if (!requests.begin(message.cause(), message.replyTo())) {
            return;
        }
        switch (message) {
            case TokenMessage.LogInWithoutPin it ->
                requests.inTurn(Role.USER, it.cause(), (now, turn) -> logInWithoutPin(now, it, turn));
            case TokenMessage.SetUnattended it ->
                changeUnattended(
                        it.cause(),
                        it.serial(),
                        it.userPin(),
                        key -> it.isUnattended()
                                ? new UnattendedChange.Enabled(vault.loginKeys().sealUnattended(key))
                                : new UnattendedChange.Disabled());
            case TokenMessage.SetApplicationPin it -> {
                if (!refuseShort(state, it.cause(), it.newPin())) {
                    changeUnattended(
                            it.cause(),
                            it.serial(),
                            it.userPin(),
                            key -> new UnattendedChange.PinSet(
                                    it.owner(), it.application(), newPins.wrap(key, it.newPin())));
                }
            }
            case TokenMessage.RestrictUnattended it ->
                requests.inTurn(
                        Role.USER,
                        it.cause(),
                        (_, turn) -> requests.finish(
                                it.cause(),
                                turn,
                                new TokenCommand.RestrictUnattended(
                                        it.change(), it.cause().request())));
        }
    }

    private void logInWithoutPin(TokenState state, TokenMessage.LogInWithoutPin it, Ticket turn) {
        Optional<UnattendedState> unattended = state.unattended();
        if (unattended.isEmpty()) {
            // The state machine refuses, and the reply waits for a leadership check.
            requests.finish(it.cause(), turn, new TokenCommand.LogInWithoutPin(it.cause(), it.session(), Octets.EMPTY));
            return;
        }
        requests.finishWith(it.cause(), turn, () -> {
            try (DataKey key = vault.loginKeys().openUnattended(unattended.get().dataKey())) {
                return new TokenCommand.LogInWithoutPin(
                        it.cause(), it.session(), vault.loginKeys().seal(key, crypto));
            }
        });
    }

    private void changeUnattended(
            Cause cause, String serial, Octets userPin, Function<DataKey, UnattendedChange> change) {
        check(new Check(
                Role.USER,
                cause,
                new PinUse.ForUnattended(),
                userPin,
                key -> new TokenCommand.ChangeUnattended(cause, serial, change.apply(key))));
    }

    private void check(Check check) {
        requests.inTurn(check.role(), check.cause(), (state, turn) -> attempt(state, check, turn));
    }

    private void attempt(TokenState state, Check check, Ticket turn) {
        if (check.isOwnPinOnly()
                && (check.role() != Role.USER
                        || state.applicationPin(check.owner()).isEmpty())) {
            requests.end(turn);
            requests.answer(check.cause(), new TokenReply.Refusal(Fault.ACTION_PROHIBITED));
            return;
        }
        Duration wait = backOff(state, check);
        if (!wait.isZero()) {
            // Let others take their turns meanwhile.
            requests.end(turn);
            host.later(wait, _ -> check(check));
            return;
        }
        TokenCommand count = new TokenCommand.CountPinTry(check.cause(), check.use(), host.maxFailedLogins());
        host.change(count, (now, decided) -> {
            if (decided.decision() instanceof Decision.Accepted<TokenEvent>(var _, Result.TryCounted())) {
                verify(now, check, turn);
            } else {
                requests.end(turn);
                // Logins may have ended: by a locked PIN in a context-specific login, or by a retry's first attempt.
                host.whenSafe(
                        check.use() instanceof PinUse.ForUse || check.use() instanceof PinUse.ForUnattended,
                        () -> requests.answer(check.cause(), TokenReplies.of(decided.decision())));
            }
        });
    }

    private void verify(TokenState state, Check check, Ticket turn) {
        long nowNanos = host.nanoTime();
        host.continueWith(
                requests.offload(() -> commandOf(state, check, nowNanos)),
                (now, command) -> {
                    expireRemembered();
                    // A PIN that was replaced during the check is no longer valid.
                    boolean stillThePin = PinVerifier.wrapped(now, check.role(), check.owner())
                            .equals(PinVerifier.wrapped(state, check.role(), check.owner()));
                    if (command.isEmpty()) {
                        backOff.failed(check.role(), check.owner(), host.nanoTime());
                    } else if (!stillThePin) {
                        requests.decided(command.get());
                    }
                    requests.finish(
                            check.cause(),
                            turn,
                            command.filter(_ -> stillThePin)
                                    .orElseGet(() -> new TokenCommand.FailPinTry(check.cause())));
                },
                () -> {
                    expireRemembered();
                    requests.end(turn);
                    requests.failed(check.cause());
                });
    }

    /** Keeps one timer running while the verifier remembers a key. */
    private void expireRemembered() {
        if (!isExpiryScheduled) {
            verifier.expire(host.nanoTime()).ifPresent(left -> {
                isExpiryScheduled = true;
                host.later(left, _ -> {
                    isExpiryScheduled = false;
                    expireRemembered();
                });
            });
        }
    }

    /** The command that follows from a correct PIN, or empty if it is wrong. */
    private Optional<TokenCommand> commandOf(TokenState state, Check check, long nowNanos) {
        try (Secret pin = newPins.open(check.sealedPin())) {
            Optional<DataKey> opened = check.isRemembered()
                    ? verifier.openForOperator(state, check.owner(), pin, nowNanos)
                    : verifier.open(state, check.role(), check.owner(), pin);
            return opened.map(key -> {
                try (key) {
                    return check.then().command(key);
                }
            });
        }
    }

    private Duration backOff(TokenState state, Check check) {
        return state.pin(check.role(), check.owner())
                .map(pin -> backOff.of(check.role(), check.owner(), pin, host.nanoTime()))
                .orElse(Duration.ZERO);
    }

    private static ApplicationId application(Cause cause) {
        return cause.request().application();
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
        requests.close();
        verifier.close();
    }
}
