package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.crypto.PinScheduler.Pin;
import io.craton.hsm.actors.crypto.PinScheduler.Ticket;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.leader.ChangeOutcome;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.Purpose;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** The PIN service alone, over an in-memory token machine. The test decides when slow work runs. */
class PinServiceTest {
    private static final SlotId SLOT = new SlotId(2);
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final ApplicationId OFFICER = new ApplicationId(Octets.ofHex("01".repeat(ApplicationId.BYTES)));
    private static final Pin ELSEWHERE = new Pin(new SlotId(9), Role.USER);
    private static final long USE = 7;
    private static final CryptoModule CRYPTO = CryptoModule.open(new CryptoSettings(Optional.of(Repository.BACKENDS)));
    private static final WrappedSecret USER_PIN = wrapped("right pin");

    private final ClusterKey clusterKey = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final ObjectVault vault =
            new ObjectVault(SLOT, clusterKey, new LoginKeys(SLOT, clusterKey, LoginSecrets.inMemory(), _ -> {}));
    private final FakeHost host = new FakeHost();
    private final PinService service = new PinService(SLOT, CRYPTO, clusterKey, PinWrap.MIN_ITERATIONS, vault, host);
    private final SessionHandle session = host.openSession();
    private long sequence = 10;

    @Test
    void logsInWithTheRightPin() {
        TestInbox<TokenReply> reply = logIn(next(), "right pin");
        assertThat(reply.hasMessages())
                .as("the check is not on the actor's thread")
                .isFalse();
        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Answer(Result.NOTHING));
        assertThat(host.state.login(APPLICATION)).contains(Role.USER);
        assertThat(vault.dataKey(host.state)).isPresent();
    }

    /** A derivation starts the minute again, so the time that is left shows whether there was one. */
    @Test
    void remembersAnOperatorsCheckForAMinuteAndOnlyForTheSamePin() {
        PinVerifier verifier = new PinVerifier(CRYPTO.pinWrap(), clusterKey, vault);
        long minute = PinVerifier.REMEMBERED.toNanos();

        assertThat(opens(verifier, "right pin", 0)).isTrue();
        verifier.forget();
        assertThat(opens(verifier, "wrong pin", 1)).isFalse();
        assertThat(opens(verifier, "right pin", minute - 1)).isTrue();
        assertThat(verifier.expire(minute - 1)).contains(Duration.ofNanos(1));
        assertThat(verifier.expire(minute)).isEmpty();

        assertThat(opens(verifier, "right pin", minute)).isTrue();
        host.happened(new TokenEvent.PinSet(next(), Role.USER, wrapped("another pin")));
        assertThat(opens(verifier, "right pin", minute)).isFalse();
        verifier.close();
        assertThat(verifier.expire(minute)).isEmpty();
    }

    private boolean opens(PinVerifier verifier, String pin, long nowNanos) {
        try (Secret secret = secret(pin)) {
            Optional<DataKey> key = verifier.openForOperator(host.state, APPLICATION.owner(), secret, nowNanos);
            key.ifPresent(DataKey::close);
            return key.isPresent();
        }
    }

    @Test
    void setsATimerForTheRememberedKeyOfAnOperatorOnly() {
        logIn(next(), "right pin");
        host.runLongWork();
        assertThat(host.waited).isZero();

        host.happened(new TokenEvent.SessionOpened(cause(5, 2), session(5), true, "n1"));
        service.logIn(new TokenMessage.LogIn(
                cause(5, 3),
                session(5),
                Role.USER,
                sealed("right pin"),
                true,
                TestInbox.<TokenReply>create().getRef()));
        host.runLongWork();

        assertThat(host.waited).isEqualTo(PinVerifier.REMEMBERED);
    }

    @Test
    void chargesATryBeforeThePinIsLookedAt() {
        TestInbox<TokenReply> reply = logIn(next(), "wrong pin");
        assertThat(tries()).isEqualTo(1);
        assertThat(reply.hasMessages()).isFalse();
        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        assertThat(tries()).isEqualTo(1);
    }

    @Test
    void letsRepeatsJoinTheFirstAndAnswersEachOnce() {
        Cause cause = next();
        TestInbox<TokenReply> first = logIn(cause, "wrong pin");
        TestInbox<TokenReply> second = logIn(cause, "wrong pin");
        assertThat(host.longWork).hasSize(1);
        host.runLongWork();
        TestInbox<TokenReply> late = logIn(cause, "wrong pin");
        assertThat(host.longWork)
                .as("a late repeat is answered from the record")
                .isEmpty();
        for (TestInbox<TokenReply> each : List.of(first, second, late)) {
            assertThat(each.getAllReceived()).containsExactly(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        }
        assertThat(tries()).isEqualTo(1);
    }

    @Test
    void keepsOnlyTheLatestAttemptsOfARequest() {
        Cause cause = next();
        List<TestInbox<TokenReply>> attempts = Stream.generate(() -> logIn(cause, "wrong pin"))
                .limit(PinRequests.MAX_ATTEMPTS + 1)
                .toList();

        host.failLongWorkAsWrongPin();

        assertThat(attempts).filteredOn(TestInbox::hasMessages).isEqualTo(attempts.subList(1, attempts.size()));
    }

    /** A gateway notices this only for requests that it has received itself. */
    @Test
    void refusesAnotherRequestUnderTheNumberOfOneInProgress() {
        RequestId request = next().request();
        TestInbox<TokenReply> first =
                logIn(new Cause(request, sequence, Optional.of(Octets.ofHex("01".repeat(16)))), "right pin");
        TestInbox<TokenReply> other =
                logIn(new Cause(request, sequence, Optional.of(Octets.ofHex("02".repeat(16)))), "wrong pin");
        host.runLongWork();

        assertThat(first.getAllReceived()).containsExactly(new TokenReply.Answer(Result.NOTHING));
        assertThat(other.getAllReceived()).containsExactly(new TokenReply.Refusal(Fault.REQUEST_NUMBER_REUSED));
    }

    @Test
    void makesEachTryAfterAFailureWaitTwiceAsLongUntilTheOwnerIsRefused() {
        for (long millis : List.of(0L, 100L, 200L, 400L, 800L)) {
            assertThat(waitOfNextFailure()).isEqualTo(Duration.ofMillis(millis));
        }
        assertLocked();
    }

    private Duration waitOfNextFailure() {
        host.waited = Duration.ZERO;
        TestInbox<TokenReply> reply = logIn(next(), "wrong pin");
        host.failLongWorkAsWrongPin();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        return host.waited;
    }

    private void assertLocked() {
        TestInbox<TokenReply> locked = logIn(next(), "right pin");
        assertThat(locked.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_LOCKED));
        assertThat(host.longWork).isEmpty();
    }

    @Test
    void doesNotDelayAnOwnerForTheFailuresOfOthers() {
        waitOfNextFailure();
        waitOfNextFailure();
        host.waited = Duration.ZERO;
        TestInbox<TokenReply> other = logInFrom(1, "right pin");
        host.runLongWork();

        assertThat(other.receiveMessage()).isInstanceOf(TokenReply.Answer.class);
        assertThat(host.waited).isZero();
    }

    @Test
    void clearsTheCountAndTheBackOffWithTheRightPin() {
        logIn(next(), "wrong pin");
        host.failLongWorkAsWrongPin();
        TestInbox<TokenReply> reply = logIn(next(), "right pin");
        host.runLongWork();
        assertThat(reply.receiveMessage()).isInstanceOf(TokenReply.Answer.class);
        assertThat(tries()).isZero();
        host.change(new TokenCommand.LogOut(next(), session), (_, _) -> {});
        host.waited = Duration.ZERO;
        logIn(next(), "right pin");
        assertThat(host.waited).isZero();
    }

    @Test
    void countsNothingIfTheOwnerHasTooManyRequestsWaiting() {
        while (host.dispatcher.requestPinTurn(APPLICATION.owner(), ELSEWHERE).isPresent()) {
            // One more that waits.
        }
        TestInbox<TokenReply> refused = logIn(next(), "right pin");
        assertThat(refused.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.DEVICE_MEMORY));
        assertThat(tries()).isZero();

        TestInbox<TokenReply> other = logInFrom(1, "right pin");
        host.runLongWork();
        assertThat(other.receiveMessage()).isInstanceOf(TokenReply.Answer.class);
    }

    @Test
    void countsNothingBeforeItsTurn() {
        List<Ticket> busy = occupyAllPlaces();
        logIn(next(), "wrong pin");
        assertThat(tries()).isZero();

        busy.getFirst().end();
        assertThat(tries()).isEqualTo(1);
        assertThat(host.longWork).hasSize(1);
    }

    @Test
    void countsNothingForACallerWhoHasGivenUpBeforeItsTurn() {
        List<Ticket> busy = occupyAllPlaces();
        logIn(next(), "right pin");
        Cause stillThere = next();
        TestInbox<TokenReply> reply = logIn(stillThere, "right pin");
        host.now += PinService.TIMEOUT.toNanos() + 1;
        logIn(stillThere, "right pin");
        busy.getFirst().end();

        assertThat(host.longWork).hasSize(1);
        host.runLongWork();
        assertThat(reply.receiveMessage()).isInstanceOf(TokenReply.Answer.class);
        assertThat(host.longWork).isEmpty();
        assertThat(tries()).isZero();
    }

    @Test
    void releasesItsTurnsWhenTheActorStops() {
        logIn(next(), "right pin");
        logInFrom(1, "right pin");
        service.close();

        assertThat(occupyAllPlaces()).hasSize(2);
    }

    /** Occupies all PIN threads with work for other tokens. */
    private List<Ticket> occupyAllPlaces() {
        List<Ticket> turns = new ArrayList<>();
        for (int slot = 3; slot < 5; slot++) {
            Ticket turn = host.dispatcher
                    .requestPinTurn(application(50).owner(), new Pin(new SlotId(slot), Role.USER))
                    .orElseThrow();
            assertThat(turn.begun().toCompletableFuture()).isDone();
            turns.add(turn);
        }
        return turns;
    }

    @Test
    void checksManyAttemptsOneAfterTheOtherSoThatOnlyWrongOnesCount() {
        List<TestInbox<TokenReply>> replies = new ArrayList<>();
        for (int i = 0; i < 3 * TokenLimits.MAX_PIN_TRIES; i++) {
            replies.add(logInFrom(i + 1, "right pin"));
        }
        TestInbox<TokenReply> wrong = logInFrom(99, "wrong pin");
        while (!host.longWork.isEmpty()) {
            assertThat(host.longWork).hasSize(1);
            assertThat(tries()).isEqualTo(1);
            host.runLongWork();
        }

        for (TestInbox<TokenReply> reply : replies) {
            assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Answer(Result.NOTHING));
        }
        assertThat(wrong.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        assertThat(tries()).isEqualTo(1);
    }

    @Test
    void letsOwnersTakeTurns() {
        logInFrom(1, "wrong pin");
        TestInbox<TokenReply> second = logIn(cause(1, 4), session(1), "wrong pin");
        TestInbox<TokenReply> other = logInFrom(2, "wrong pin");
        host.failLongWorkAsWrongPin();
        host.failLongWorkAsWrongPin();

        assertThat(other.hasMessages()).isTrue();
        assertThat(second.hasMessages()).isFalse();
    }

    @Test
    void comparesTheSoPinOfARequestThatCameSecondToABlankToken() {
        host.state = TokenState.blank(SLOT);
        TestInbox<TokenReply> first = initialize("first pin");
        TestInbox<TokenReply> second = initialize("second pin");
        host.runLongWork();
        assertThat(first.receiveMessage()).isEqualTo(new TokenReply.Answer(Result.NOTHING));
        assertThat(second.hasMessages()).isFalse();
        host.runLongWork();
        assertThat(second.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
    }

    private TestInbox<TokenReply> initialize(String pin) {
        TestInbox<TokenReply> reply = TestInbox.create();
        service.initialize(host.state, new TokenMessage.InitializeToken(next(), sealed(pin), "label", reply.getRef()));
        return reply;
    }

    private static ApplicationId application(int number) {
        return new ApplicationId(Octets.ofHex(String.format("%02x", number).repeat(ApplicationId.BYTES)));
    }

    private static Cause cause(int number, long sequence) {
        return new Cause(new RequestId(application(number), sequence), sequence);
    }

    private static SessionHandle session(int number) {
        return SessionHandle.of(SLOT, 100 + number);
    }

    /** Another application with a session of its own. */
    private TestInbox<TokenReply> logInFrom(int number, String pin) {
        host.happened(new TokenEvent.SessionOpened(cause(number, 2), session(number), true, "n1"));
        return logIn(cause(number, 3), session(number), pin);
    }

    private TestInbox<TokenReply> logIn(Cause cause, SessionHandle in, String pin) {
        TestInbox<TokenReply> reply = TestInbox.create();
        service.logIn(new TokenMessage.LogIn(cause, in, Role.USER, sealed(pin), false, reply.getRef()));
        return reply;
    }

    @Test
    void refusesAPinThatWasReplacedWhileItWasChecked() {
        TestInbox<TokenReply> reply = logIn(next(), "right pin");
        Cause officer = new Cause(new RequestId(OFFICER, 1), 1);
        host.happened(new TokenEvent.PinSet(officer, Role.USER, wrapped("another pin")));
        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        assertThat(host.state.login(APPLICATION)).isEmpty();
    }

    @Test
    void changesThePinThatWasSelectedAtRequestTime() {
        List<Ticket> busy = occupyAllPlaces();
        TestInbox<TokenReply> reply = TestInbox.create();
        service.changePin(
                host.state,
                new TokenMessage.ChangePin(
                        next(), session, sealed("right pin"), sealed("another pin"), true, reply.getRef()));
        Cause login = new Cause(new RequestId(APPLICATION, sequence + 1), 0);
        host.happened(new TokenEvent.LoggedIn(login, Role.SECURITY_OFFICER, Octets.ofHex("10c1"), false));
        busy.getFirst().end();

        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Answer(Result.NOTHING));
        assertThat(host.state.identity().orElseThrow().soPin().tries()).isZero();
    }

    @Test
    void answersADeviceErrorToAPinThatWasNotSealedByThisCluster() {
        TestInbox<TokenReply> reply = TestInbox.create();
        service.logIn(
                new TokenMessage.LogIn(next(), session, Role.USER, Octets.wrap(new byte[60]), false, reply.getRef()));
        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.DEVICE_ERROR));
    }

    @Test
    void opensNothingOnceTheModuleHasEnded() {
        CryptoModule ended = CryptoModule.open(new CryptoSettings(Optional.empty()));
        ended.close();
        TestInbox<TokenReply> reply = TestInbox.create();
        new PinService(SLOT, ended, clusterKey, PinWrap.MIN_ITERATIONS, vault, host)
                .logIn(new TokenMessage.LogIn(next(), session, Role.USER, sealed("right pin"), false, reply.getRef()));
        host.runLongWork();
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.DEVICE_ERROR));
        assertThat(host.state.login(APPLICATION)).isEmpty();
    }

    @Test
    void makesWaitingCallersRetryWhenTheNodeFailsDuringAPinCheck() {
        Cause cause = next();
        TestInbox<TokenReply> first = logIn(cause, "right pin");
        TestInbox<TokenReply> second = logIn(cause, "right pin");
        host.operational = false;
        host.breakLongWork();
        assertThat(host.toAskAgain).containsExactly(first.getRef(), second.getRef());
        assertThat(first.hasMessages() || second.hasMessages()).isFalse();

        // The next leader has the record of the try.
        host.operational = true;
        TestInbox<TokenReply> repeat = logIn(cause, "right pin");
        assertThat(tries()).isEqualTo(1);
        host.runLongWork();
        assertThat(repeat.receiveMessage()).isInstanceOf(TokenReply.Answer.class);
    }

    @Test
    void aFailedNodeChargesNoTry() {
        host.operational = false;
        TestInbox<TokenReply> reply = logIn(next(), "right pin");
        assertThat(host.toAskAgain).containsExactly(reply.getRef());
        assertThat(tries()).isZero();
        assertThat(host.longWork).isEmpty();
    }

    @Test
    void spendsNoTryOnARequestThatMayNotLogIn() {
        TestInbox<TokenReply> reply = TestInbox.create();
        SessionHandle foreign = SessionHandle.of(SLOT, 99);
        service.logIn(new TokenMessage.LogIn(next(), foreign, Role.USER, sealed("right pin"), false, reply.getRef()));
        assertThat(reply.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID));
        assertThat(tries()).isZero();
        assertThat(host.longWork).isEmpty();
    }

    @Test
    void aPinForOneUseLeavesTheLoginAsItIsAndEndsItOnceThePinIsLocked() {
        logIn(next(), "right pin");
        host.runLongWork();
        TestInbox<TokenReply> right = logInForUse("right pin");
        host.runLongWork();
        assertThat(right.receiveMessage()).isEqualTo(new TokenReply.Answer(Result.NOTHING));
        assertThat(host.state.application(APPLICATION).orElseThrow().contextLogins())
                .containsKey(USE);
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            TestInbox<TokenReply> wrong = logInForUse("wrong pin");
            host.failLongWorkAsWrongPin();
            assertThat(wrong.receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_INCORRECT));
        }
        assertThat(host.state.login(APPLICATION)).contains(Role.USER);
        assertThat(logInForUse("right pin").receiveMessage()).isEqualTo(new TokenReply.Refusal(Fault.PIN_LOCKED));
        assertThat(host.longWork).isEmpty();
        assertThat(host.state.login(APPLICATION)).isEmpty();
    }

    private TestInbox<TokenReply> logInForUse(String pin) {
        TestInbox<TokenReply> reply = TestInbox.create();
        service.logInForUse(new TokenMessage.LogInForUse(
                next(), session, ObjectHandle.ofToken(1), USE, sealed(pin), reply.getRef()));
        return reply;
    }

    private TestInbox<TokenReply> logIn(Cause cause, String pin) {
        return logIn(cause, session, pin);
    }

    private int tries() {
        return host.state.identity().orElseThrow().userPin().orElseThrow().tries();
    }

    private Cause next() {
        sequence++;
        return new Cause(new RequestId(APPLICATION, sequence), sequence);
    }

    private Octets sealed(String pin) {
        try (Secret secret = secret(pin)) {
            return clusterKey.sealer(Purpose.LEASE).seal(secret, SealContext.ofPin(SLOT));
        }
    }

    /** Always wraps the same data key, with the minimum number of iterations. */
    private static WrappedSecret wrapped(String pin) {
        try (Secret secret = secret(pin);
                DataKey key = DataKey.generate(CRYPTO::random)) {
            PinWrap.WrappedKey wrapped = CRYPTO.pinWrap().wrap(key, secret, PinWrap.MIN_ITERATIONS);
            return new WrappedSecret(wrapped.salt(), wrapped.iterations(), wrapped.blob());
        }
    }

    private static Secret secret(String text) {
        return CRYPTO.secrets().take(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decides and evolves at once; keeps long work until the test runs it. */
    private static final class FakeHost implements PinService.Host {
        private record Work(Runnable run, Runnable asWrongPin, Runnable breaks) {}

        private TokenState state = TokenState.blank(SLOT);
        private final List<Work> longWork = new ArrayList<>();
        private final CryptoDispatcher dispatcher = CryptoDispatcher.of(1);
        private final List<ActorRef<TokenReply>> toAskAgain = new ArrayList<>();
        private boolean operational = true;
        private long now;
        private Duration waited = Duration.ZERO;

        FakeHost() {
            Cause cause = new Cause(new RequestId(APPLICATION, 1), 1);
            happened(new TokenEvent.TokenInitialized(cause, "label", "serial", USER_PIN));
            happened(new TokenEvent.PinSet(cause, Role.USER, USER_PIN));
        }

        SessionHandle openSession() {
            SessionHandle handle = SessionHandle.of(SLOT, 1);
            happened(new TokenEvent.SessionOpened(new Cause(new RequestId(APPLICATION, 2), 2), handle, true, "n1"));
            return handle;
        }

        void happened(TokenEvent event) {
            state = TokenMachine.evolve(state, event);
        }

        void runLongWork() {
            List<Work> due = List.copyOf(longWork);
            longWork.clear();
            due.forEach(work -> work.run().run());
        }

        /** Spares the derivation. */
        void failLongWorkAsWrongPin() {
            List<Work> due = List.copyOf(longWork);
            longWork.clear();
            due.forEach(work -> work.asWrongPin().run());
        }

        /** As a module in its error state does. */
        void breakLongWork() {
            List<Work> due = List.copyOf(longWork);
            longWork.clear();
            due.forEach(work -> work.breaks().run());
        }

        @Override
        public boolean isOperational() {
            return operational;
        }

        @Override
        public int maxFailedLogins() {
            return TokenLimits.MAX_PIN_TRIES_OF_OWNER;
        }

        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public void askAgain(ActorRef<TokenReply> replyTo) {
            toAskAgain.add(replyTo);
        }

        @Override
        public void change(TokenCommand command, BiConsumer<TokenState, ChangeOutcome> next) {
            Decision<TokenEvent> decision = KeyMachine.decide(state, command, ObjectReader.NONE);
            if (decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)) {
                events.forEach(this::happened);
            }
            next.accept(state, new ChangeOutcome(decision, false));
        }

        @Override
        public <T> void continueWith(CompletionStage<T> work, BiConsumer<TokenState, T> next, Runnable failed) {
            var _ = work.whenComplete((done, failure) -> {
                if (failure == null) {
                    next.accept(state, done);
                } else {
                    failed.run();
                }
            });
        }

        @Override
        public void whenSafe(boolean mustSettle, Runnable answer) {
            answer.run();
        }

        /** Nothing else happens meanwhile. */
        @Override
        public void later(Duration delay, Consumer<TokenState> next) {
            now += delay.toNanos();
            waited = waited.plus(delay);
            next.accept(state);
        }

        @Override
        public Optional<Ticket> requestTurn(OwnerId owner, Pin pin) {
            return dispatcher.requestPinTurn(owner, pin);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> CompletionStage<T> offload(Supplier<T> work) {
            CompletableFuture<T> done = new CompletableFuture<>();
            longWork.add(new Work(
                    () -> done.completeAsync(work, Runnable::run),
                    () -> done.complete((T) Optional.empty()),
                    () -> done.completeExceptionally(new IllegalStateException("in its error state"))));
            return done;
        }
    }
}
