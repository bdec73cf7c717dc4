package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.DeletionDecisions;
import io.craton.hsm.core.key.rules.KeyDecision;
import io.craton.hsm.core.leader.ChangeOutcome;
import io.craton.hsm.core.leader.OutdatedKeys;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.leader.RevokedAccess;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.leader.WrittenObjects;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.DeviceDecisions;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.SessionNumbering;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Begins the requests that a token has admitted, and its own periodic work. Owned by the token actor; not thread-safe. */
final class TokenRequests implements AutoCloseable {
    private final TokenEnvironment environment;
    private final TokenLeader leader;
    private final Revocations revocations;
    private final ObjectVault vault;
    private final PinService pins;
    private final TokenReader reader;
    private final ReadHandler reads;
    private final LimitHandler limits;
    private final OrphanDetector orphans;
    private final LoginSecretKeeper loginSecret;
    private final TokenResealing resealing;
    private final SessionNumbering numbering;
    private final KeyUpkeep upkeep;
    private final TokenAdministration administration;

    /** The parts that the actor shares with the handlers of its requests. */
    record Parts(
            TokenLeader leader,
            Mailbox mailbox,
            Revocations revocations,
            ObjectVault vault,
            SearchLeases searches,
            SealedRecords records) {}

    TokenRequests(TokenEnvironment environment, SlotId slot, Tenure tenure, Parts parts) {
        this.environment = environment;
        this.leader = parts.leader();
        this.revocations = parts.revocations();
        this.vault = parts.vault();
        Consensus consensus = environment.consensus();
        int group = consensus.groupOf(slot);
        long epoch = consensus.epoch(group);
        this.numbering = new SessionNumbering(epoch, this::randomNumber);
        this.loginSecret = new LoginSecretKeeper(
                environment.loginSecrets(), vault.loginKeys(), leader, parts.mailbox(), this::change);
        this.pins = new PinService(
                slot,
                environment.crypto(),
                environment.clusterKey(),
                environment.pinIterations(),
                vault,
                new PinHost(environment, leader, parts.mailbox(), vault, parts.searches()));
        this.reader = new TokenReader(
                tenure.term(),
                vault,
                revocations,
                () -> KeyClock.of(environment.time(), epoch),
                environment.erasesAtOnce());
        this.administration =
                new TokenAdministration(leader, vault, reader, pins.backOff(), environment.maxFailedLogins());
        this.reads = new ReadHandler(leader, revocations, reader, administration, parts.searches());
        this.limits = new LimitHandler(environment, slot, group, vault, leader);
        this.resealing = new TokenResealing(
                environment.clusterKey(),
                parts.records(),
                (events, then) -> leader.change(
                        now -> new Decision.Accepted<>(events.apply(now), Result.NOTHING),
                        (now, _) -> then.accept(now)));
        this.upkeep = new KeyUpkeep(environment.conversion(), leader, vault, reader::clock);
        this.orphans = new OrphanDetector(tenure.sinceNanos(), environment.runs());
    }

    /** Call before any request. */
    void recovered(TokenState state) {
        loginSecret.begin(state);
        limits.begin(state);
        convert(state);
    }

    private void convert(TokenState state) {
        if (!loginSecret.isWaiting(state)) {
            upkeep.convert(state);
        }
    }

    /** See {@link TokenLeader.Host#complete}. */
    Decision<TokenEvent> complete(TokenState state, Decision<TokenEvent> decision) {
        Decision<TokenEvent> erasing =
                environment.erasesAtOnce() ? DeletionDecisions.erasingAtOnce(decision) : decision;
        return OutdatedKeys.completed(vault.keys(state), numbering.completed(limits.withLimitsMoved(state, erasing)));
    }

    private long randomNumber() {
        byte[] random = new byte[Long.BYTES];
        ModuleRandom.fill(random);
        return ByteBuffer.wrap(random).getLong();
    }

    void written(List<TokenEvent> events, TokenState now) {
        events.forEach(event -> resealing.written(WrittenObjects.of(event)));
        events.forEach(event -> administration.written(event, now));
        pins.happened(now);
        convert(now);
    }

    void begin(TokenState state, TokenMessage.Question<?> message) {
        if (mustWait(state, message)) {
            convert(state);
            Busy.tell(message.replyTo());
            return;
        }
        switch (message) {
            case TokenMessage.ListSlots _ -> throw new IllegalStateException("the guardian answers this message");
            case TokenMessage.NeedsLoginSecret it ->
                leader.whileLeading(now -> it.replyTo().tell(loginSecret.needs(now, it.digest())));
            case TokenMessage.ChangeLedger it ->
                leader.change(
                        now -> DeviceDecisions.decide(now, it.command(), reader.clock()),
                        answering(false, it.replyTo()));
            case TokenMessage.Change it ->
                change(it.command(), answering(RevokedAccess.mayRevoke(it.command()), it.replyTo()));
            case TokenMessage.InitializeToken it -> pins.initialize(state, it);
            case TokenMessage.CreateToken it -> pins.create(it);
            case TokenMessage.LogIn it -> pins.logIn(it);
            case TokenMessage.LogInForUse it -> pins.logInForUse(it);
            case TokenMessage.SetUserPin it -> pins.setUserPin(state, it);
            case TokenMessage.ChangePin it -> pins.changePin(state, it);
            case TokenMessage.UnattendedRequest it -> pins.handle(state, it);
            case TokenMessage.ChangeAttributes it ->
                leader.change(
                        now -> reader.changed(now, it, environment.time().millis()), answering(true, it.replyTo()));
            case TokenMessage.RestoreToken it -> restore(it);
            case TokenMessage.ChangeKey it -> changeKey(it);
            case TokenMessage.ReserveEncryptions it -> reserve(it);
            case TokenMessage.LimitRequest<?> it -> limits.handle(state, it);
            case TokenMessage.AttachSession it -> attach(it);
            case TokenMessage.AttachApplication it -> attach(it);
            case TokenMessage.Read<?> it -> answer(state, it);
            case TokenMessage.Reseal it -> reseal(state, it);
            case TokenMessage.GiveBackLease it -> giveBack(it);
        }
    }

    private boolean mustWait(TokenState state, TokenMessage.Question<?> message) {
        return loginSecret.isWaiting(state)
                || upkeep.holdsBack(state, message)
                || switch (message) {
                    case TokenMessage.Change(TokenCommand.Detach _, var _) -> orphans.awaitsArrivals(System.nanoTime());
                    case TokenMessage.ChangeKey it ->
                        it.command().needsTime() && !environment.time().isAgreed();
                    case TokenMessage.Question<?> _ -> false;
                };
    }

    private void answer(TokenState state, TokenMessage.Read<?> question) {
        if (question instanceof TokenMessage.RenewLease renewal) {
            orphans.heard(renewal.incarnation(), System.nanoTime());
        }
        reads.answer(state, question);
    }

    private void giveBack(TokenMessage.GiveBackLease it) {
        revocations.givenBack(it.node(), it.term(), it.grant());
        it.replyTo().tell(new TokenReply.Answer(Result.NOTHING));
    }

    private void restore(TokenMessage.RestoreToken it) {
        orphans.restoreContinued(System.nanoTime());
        leader.change(now -> TokenBackupAccess.decide(now, it), answering(true, it.replyTo()));
    }

    private void reserve(TokenMessage.ReserveEncryptions it) {
        change(
                new TokenCommand.ReserveEncryptions(it.key(), TokenLimits.MAX_ENCRYPTIONS),
                (now, decided) -> it.replyTo().tell(reader.reserved(now, decided.decision())));
    }

    private void changeKey(TokenMessage.ChangeKey it) {
        KeyClock clock = reader.clock();
        AtomicReference<KeyDecision> latest = new AtomicReference<>();
        leader.changeAndDescribe(
                now -> {
                    latest.set(vault.decide(now, it.command(), it.client(), clock));
                    return Objects.requireNonNull(latest.get()).decision();
                },
                (left, decided) -> {
                    TokenReply reply =
                            reader.keyChanged(left, Objects.requireNonNull(latest.get()), decided.decision());
                    return () ->
                            answer(it.command(), decided, () -> it.replyTo().tell(reply));
                });
    }

    /**
     * Even a change that is already recorded is answered only when no lease holder can ignore it. A new key or secret does
     * not wait for the revocations of others.
     */
    private void answer(KeyCommand command, ChangeOutcome decided, Runnable reply) {
        boolean isNew = decided.decision() instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, var _)
                && !events.isEmpty()
                && events.getFirst() instanceof TokenEvent.ObjectsCreated;
        if (isNew || command instanceof KeyCommand.Create) {
            leader.answer(decided, command.changes().findAny().isPresent(), reply);
        } else {
            leader.whenSafe(true, reply);
        }
    }

    private void reseal(TokenState state, TokenMessage.Reseal it) {
        resealing.request(state, it.thenSnapshot(), (now, left) -> {
            environment.endedSessions().forget(EndedSessions.among(it.sessions(), now));
            it.replyTo().tell(new TokenReply.Resealed(left));
        });
    }

    private void attach(TokenMessage.AttachSession it) {
        change(
                new TokenCommand.Attach(it.application(), it.session(), it.node()),
                (now, decided) -> reply(it.replyTo(), reader.attached(now, it, decided.decision())));
    }

    /** Attaches the application through any one of its sessions. */
    private void attach(TokenMessage.AttachApplication it) {
        leader.change(
                now -> throughAnySession(now, it)
                        .map(one ->
                                vault.decide(now, new TokenCommand.Attach(it.application(), one.session(), it.node())))
                        .orElseGet(() -> Decision.refused(Fault.SESSION_HANDLE_INVALID)),
                (now, decided) -> reply(
                        it.replyTo(),
                        throughAnySession(now, it)
                                .map(one -> reader.attached(now, one, decided.decision()))
                                .orElseGet(() -> new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID))));
    }

    private static Optional<TokenMessage.AttachSession> throughAnySession(
            TokenState state, TokenMessage.AttachApplication it) {
        return state.application(it.application())
                .flatMap(application -> application.sessions().keySet().stream().findAny())
                .map(session ->
                        new TokenMessage.AttachSession(it.application(), session, it.node(), true, it.replyTo()));
    }

    private void reply(ActorRef<TokenReply> replyTo, TokenReply reply) {
        if (reply instanceof TokenReply.Refusal) {
            leader.refuse(() -> replyTo.tell(reply));
        } else {
            replyTo.tell(reply);
        }
    }

    private void change(TokenCommand command) {
        change(command, (_, _) -> {});
    }

    private void change(TokenCommand command, BiConsumer<TokenState, ChangeOutcome> next) {
        Function<TokenState, Decision<TokenEvent>> decide = now -> vault.decide(now, command);
        leader.change(command instanceof TokenCommand.OpenSession ? now -> numbering.open(now, decide) : decide, next);
    }

    private BiConsumer<TokenState, ChangeOutcome> answering(boolean mayRevoke, ActorRef<TokenReply> replyTo) {
        return (state, decided) -> {
            TokenReply reply = TokenReplies.withDevice(state, TokenReplies.of(decided.decision()));
            leader.answer(decided, mayRevoke, () -> replyTo.tell(reply));
        };
    }

    /** Call regularly. Ends what nodes that are gone have left behind, and hands the login secret to new nodes. */
    void maintain(TokenState state) {
        orphans.detachments(state, System.nanoTime()).forEach(this::change);
        if (!orphans.cancellations(state, System.nanoTime()).isEmpty()) {
            leader.change(
                    now -> new Decision.Accepted<>(orphans.cancellations(now, System.nanoTime()), Result.NOTHING),
                    (_, _) -> {});
        }
        loginSecret.shareAgain(state);
        upkeep.eraseDue(state);
    }

    @Override
    public void close() {
        pins.close();
    }
}
