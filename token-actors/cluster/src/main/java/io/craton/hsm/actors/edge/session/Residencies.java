package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Presence;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.core.residency.ResidencyMachine;
import io.craton.hsm.core.residency.ResidencyMachine.Effect;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.crypto.seal.Sealer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the applications on this node and the copies of their sessions. {@link ResidencyMachine} decides; this class
 * starts and stops the actors and notifies the tokens. Thread-safe.
 */
public final class Residencies implements EdgeSession.Host {
    /** The pause before a copy with open receipts tries the journal again. */
    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);

    private final TokenClient tokens;
    private final List<EdgeToken> edgeTokens;
    private final Sealer objectSealer;
    private final ReceiptKeys receiptKeys;
    private final String self;
    private final String incarnation;
    private final ResidencyMachine machine;
    private final CompletableFuture<ActorRef<EdgeMessage>> edge = new CompletableFuture<>();
    private final AtomicLong names = new AtomicLong();

    /** Written only in {@link #decide}. */
    private final Map<ApplicationId, Residency> residencies = new ConcurrentHashMap<>();

    /** The session copies that the residencies refer to, for lock-free lookup. */
    private final Map<SessionHandle, EdgeSession> sessions = new ConcurrentHashMap<>();

    /** The latest copy of each session that has not stopped yet, even if its application has left. */
    private final Map<SessionHandle, EdgeSession> writers = new ConcurrentHashMap<>();

    private final ObjectOwners owners = new ObjectOwners(residencies, sessions);

    /** The result of an event: the copy that was started, if any, the notifications to send, and a move that they announce. */
    private record Decided(Optional<EdgeSession> started, List<Effect.OnToken> notices, Optional<Residency> moved) {}

    public Residencies(
            TokenClient tokens,
            List<EdgeToken> edgeTokens,
            Sealer objectSealer,
            ReceiptKeys receiptKeys,
            String self,
            String incarnation) {
        this.tokens = tokens;
        this.edgeTokens = edgeTokens;
        this.objectSealer = objectSealer;
        this.receiptKeys = receiptKeys;
        this.self = self;
        this.incarnation = incarnation;
        this.machine = new ResidencyMachine(tokens::slotsKnownHere);
    }

    /** Sets the actor that starts session actors. Called once, before the first session. */
    public void hostOn(ActorRef<EdgeMessage> actor) {
        edge.complete(actor);
    }

    public @Nullable EdgeSession session(SessionHandle handle) {
        return sessions.get(handle);
    }

    ObjectOwners owners() {
        return owners;
    }

    /** All copies on this node. */
    public List<EdgeSession> sessions() {
        return List.copyOf(sessions.values());
    }

    public List<EdgeSession> sessionsOf(ApplicationId application, SlotId slot) {
        List<EdgeSession> found = new ArrayList<>();
        for (SessionHandle handle : sessionsKnownOf(application)) {
            EdgeSession session = handle.slot().equals(slot) ? sessions.get(handle) : null;
            if (session != null) {
                found.add(session);
            }
        }
        return found;
    }

    /** Also those that have no copy here. */
    Set<SessionHandle> sessionsKnownOf(ApplicationId application) {
        return of(application).map(residency -> residency.sessions().keySet()).orElse(Set.of());
    }

    public Optional<Residency> of(ApplicationId application) {
        return Optional.ofNullable(residencies.get(application));
    }

    /** The slots on which this node's applications have sessions. */
    public Set<SlotId> slotsInUse() {
        return residencies.values().stream()
                .flatMap(residency -> residency.sessions().keySet().stream())
                .map(SessionHandle::slot)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The sessions of this node's applications that have no copy here. */
    public Map<SessionHandle, ApplicationId> elsewhere() {
        Map<SessionHandle, ApplicationId> elsewhere = new HashMap<>();
        residencies.forEach((application, residency) -> residency.sessions().forEach((session, place) -> {
            if (place instanceof Residency.Elsewhere) {
                elsewhere.put(session, application);
            }
        }));
        return elsewhere;
    }

    /** Counts these applications' sessions on any node, except those opened by the given requests. */
    public int count(Set<ApplicationId> applications, Set<RequestId> besides) {
        List<Residency.Place> places = applications.stream()
                .flatMap(application -> of(application).stream())
                .flatMap(residency -> residency.sessions().values().stream())
                .toList();
        long opened = places.stream()
                .flatMap(place -> switch (place) {
                    case Residency.Copy copy -> copy.openedBy().stream();
                    case Residency.Elsewhere _ -> Stream.empty();
                })
                .filter(besides::contains)
                .distinct()
                .count();
        return (int) (places.size() - opened);
    }

    /**
     * Call before sending a token a request that reveals that the application is here. Returns the residency name to
     * send. Report the reply as an {@link Event.Answered}.
     */
    String asking(ApplicationId application, SlotId slot) {
        Residency here = residencies.get(application);
        if (here == null || !here.tokens().containsKey(slot)) {
            happened(application, new Event.Asking(nextName(), slot));
            here = residencies.get(application);
        }
        // If the application has just left, the token later gets a harmless notice that this residency has ended.
        return here == null ? nextName() : here.name();
    }

    public void began(ApplicationId application) {
        happened(application, new Event.Began(nextName()));
    }

    /**
     * Ends an application. If its goodbye is its first call here, its previous node may be dead, so every token is
     * notified.
     */
    void ended(ApplicationId application) {
        // A client can repeat its goodbye without waiting for the tokens. They notice a dead node by themselves, too.
        if (!residencies.containsKey(application) && !tokens.isBusy()) {
            tokens.slotsKnownHere().forEach(slot -> asking(application, slot));
        }
        happened(application, new Event.Left(true));
    }

    private String nextName() {
        return incarnation + "/" + names.incrementAndGet();
    }

    /** Applies an event. Returns the session copy that it started, if any. */
    public Optional<EdgeSession> happened(ApplicationId application, Event event) {
        Decided decided = decide(application, event);
        decided.notices().forEach(notice -> tell(application, notice));
        decided.moved().ifPresent(here -> announceToNewTokens(application, here, decided.notices()));
        return decided.started();
    }

    /** This node's replicas may not have the latest tokens yet, in which the application can have sessions too. */
    private void announceToNewTokens(ApplicationId application, Residency here, List<Effect.OnToken> sent) {
        tokens.findSlots(slot -> {
            if (!sent.contains(new Effect.Announce(slot, here.name(), here.announcedAt()))) {
                var _ = happened(application, new Event.TokenFound(here.name(), slot, here.announcedAt()));
            }
        });
    }

    /** Synchronized so that copies start and stop in the order of the decisions. */
    private synchronized Decided decide(ApplicationId application, Event event) {
        Presence before = residencies.get(application);
        ResidencyMachine.Transition next = machine.next(before == null ? Presence.Absent.ABSENT : before, event);
        switch (next.presence()) {
            case Presence.Absent _ -> {
                residencies.remove(application);
                owners.left(application);
            }
            case Residency here -> {
                if (before == null) {
                    owners.arrived(application);
                }
                residencies.put(application, here);
            }
        }
        Optional<EdgeSession> started = Optional.empty();
        List<Effect.OnToken> notices = new ArrayList<>();
        for (Effect effect : next.effects()) {
            switch (effect) {
                case Effect.Start(SessionHandle session, Residency.Copy copy) ->
                    started = Optional.of(host(application, session, copy, false));
                case Effect.TakeOver(SessionHandle session, Residency.Copy copy) ->
                    started = Optional.of(host(application, session, copy, true));
                case Effect.Stop(SessionHandle session) -> stop(session, event.equals(new Event.Left(false)));
                case Effect.OnToken notice -> notices.add(notice);
            }
        }
        Optional<Residency> moved = of(application)
                .filter(here -> before instanceof Residency earlier && here.announcedAt() > earlier.announcedAt());
        return new Decided(started, notices, moved);
    }

    private EdgeSession host(ApplicationId application, SessionHandle handle, Residency.Copy copy, boolean isTakeOver) {
        EdgeSession session = new EdgeSession(
                application,
                handle,
                copy,
                edgeTokens.get(handle.slot().value()),
                objectSealer,
                receiptKeys,
                isTakeOver ? Optional.of(self) : Optional.empty(),
                this);
        sessions.put(handle, session);
        owners.emptyOf(application).remove(handle);
        EdgeSession former = writers.put(handle, session);
        EdgeMessage.Host host = hosting(session, isTakeOver);
        if (former == null) {
            edge.resultNow().tell(host);
        } else {
            // The old copy must finish writing first, or the new one would fence it.
            var _ = former.over().thenAccept(_ -> edge.resultNow().tell(host));
            former.changes().leave();
        }
        return session;
    }

    private static EdgeMessage.Host hosting(EdgeSession session, boolean hasJournal) {
        return new EdgeMessage.Host(session.handle(), hasJournal, session.changes(), session.changes()::hostedBy);
    }

    /** @param livesOn whether the application may continue the session elsewhere */
    private void stop(SessionHandle handle, boolean livesOn) {
        EdgeSession session = sessions.remove(handle);
        if (session != null && livesOn) {
            session.changes().leave();
        } else if (session != null) {
            session.discard();
        }
    }

    @Override
    public void restart(EdgeSession session) {
        Background.after(RESTART_PAUSE).execute(() -> edge.resultNow().tell(hosting(session, true)));
    }

    @Override
    public void ownsObjects(EdgeSession session) {
        owners.add(session);
    }

    @Override
    public void destroyed(EdgeToken token, DeviceEntry key) {
        token.device().ifPresent(device -> tokens.release(token.slot(), device, key.label()));
    }

    @Override
    public void stopped(EdgeSession session) {
        happened(session.application(), new Event.Stopped(session.handle(), session.copy()));
        sessions.remove(session.handle(), session);
        owners.remove(session);
        writers.remove(session.handle(), session);
    }

    /** Commits the changes of all copies. */
    public CompletableFuture<?> commitAll() {
        return CompletableFuture.allOf(writers.values().stream()
                .map(session -> session.changes().commit())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Stops all copies. Clients present the receipts of the changes that were not committed. */
    public void close() {
        for (SessionChanges changes :
                writers.values().stream().map(EdgeSession::changes).toList()) {
            changes.discard();
            changes.stopped();
        }
    }

    private void tell(ApplicationId application, Effect.OnToken notice) {
        switch (notice) {
            case Effect.Announce(SlotId slot, String name, long moves) -> {
                CompletionStage<Outcome<TokenReply.Attached>> asked = tokens.askUntilAnswered(
                        slot, replyTo -> new TokenMessage.AttachApplication(application, name, replyTo));
                var _ = asked.thenAccept(reply -> {
                    Event event = reply instanceof Outcome.Done<TokenReply.Attached>(var attached)
                            ? new Event.Listed(name, slot, moves, attached.sessions())
                            : new Event.Unanswered(name, slot);
                    happened(application, event);
                });
            }
            case Effect.AnnounceEnd(SlotId slot, String name, boolean forGood) -> {
                TokenCommand end =
                        forGood ? new TokenCommand.End(application, name) : new TokenCommand.Detach(application, name);
                var _ = tokens.askUntilAnswered(slot, replyTo -> new TokenMessage.Change(end, replyTo));
            }
        }
    }

    /** The name of this run of the node. */
    public String incarnation() {
        return incarnation;
    }
}
