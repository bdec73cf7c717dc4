package io.craton.hsm.core.residency;

import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Presence.Absent;
import io.craton.hsm.core.residency.Residency.Copy;
import io.craton.hsm.core.residency.Residency.Elsewhere;
import io.craton.hsm.core.residency.Residency.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.pcollections.PMap;

/**
 * Decides what a node does when an application arrives, works and leaves. Only one node at a time can change a session:
 * a copy that takes over writes first, and the journal then fences the previous copy. An abandoned copy may still
 * answer, but only calls from before the move. A pure function.
 */
public final class ResidencyMachine {
    private final Supplier<List<SlotId>> slots;

    /** @param slots the slots in which an application can have sessions */
    public ResidencyMachine(List<SlotId> slots) {
        this(() -> slots);
    }

    /** @param slots supplies the slots that are known to have tokens; {@link Event.TokenFound} adds the others */
    public ResidencyMachine(Supplier<List<SlotId>> slots) {
        this.slots = slots;
    }

    /** An event for an application on this node. */
    public sealed interface Event {
        /** The application has just started on this node. {@code name} names its residency. */
        record Began(String name) implements Event {}

        /**
         * A request is about to be sent from which a token learns that the application is here. {@code name} is used if
         * a new residency begins.
         */
        record Asking(String name, SlotId slot) implements Event {}

        /** The session is about to be looked up at its token. */
        record Sought(SessionHandle session) implements Event {}

        /** The token in {@code slot} has answered a request sent under the name of a residency, or never will. */
        sealed interface Answered extends Event {
            String residency();

            SlotId slot();
        }

        /** The token opened the session for {@code request}, now or at an earlier attempt. */
        record Opened(String residency, SessionHandle session, RequestId request, boolean readWrite, long moves)
                implements Answered {
            @Override
            public SlotId slot() {
                return session.slot();
            }
        }

        /** The token confirmed that the application owns the session, and listed {@code all} its sessions. */
        record Confirmed(
                String residency, SessionHandle session, boolean readWrite, long moves, List<SessionHandle> all)
                implements Answered {
            @Override
            public SlotId slot() {
                return session.slot();
            }
        }

        /**
         * The token did not confirm the session. If {@code hasEnded} is true, the application definitely does not own
         * it.
         */
        record Unconfirmed(String residency, SessionHandle session, boolean hasEnded) implements Answered {
            @Override
            public SlotId slot() {
                return session.slot();
            }
        }

        /** The token knows that the application is here, and listed {@code all} its sessions. */
        record Listed(String residency, SlotId slot, long moves, List<SessionHandle> all) implements Answered {}

        /** The request was refused or not answered. */
        record Unanswered(String residency, SlotId slot) implements Answered {}

        /** A leader has named a slot with a token, after the application's move was announced to the known ones. */
        record TokenFound(String residency, SlotId slot, long moves) implements Event {}

        /** The application does not have the session any more. */
        record Ended(SessionHandle session) implements Event {}

        /** The copy will not write again: it was stopped, has failed, or was fenced by the journal. */
        record Stopped(SessionHandle session, Copy copy) implements Event {}

        /**
         * The application has left this node.
         *
         * @param forGood whether the application has ended, and therefore is on no other node either
         */
        record Left(boolean forGood) implements Event {}
    }

    /** An action that the node must perform. */
    public sealed interface Effect {
        /** Actions on session copies. They must run in the order of the transitions. */
        sealed interface OnCopy extends Effect {}

        /** Messages to tokens, which are retried until answered. Their order does not matter. */
        sealed interface OnToken extends Effect {}

        /** Start the copy of a session that has no journal entries yet. */
        record Start(SessionHandle session, Copy copy) implements OnCopy {}

        /**
         * Start a copy from the journal. It writes before it answers anything. An existing copy on this node first
         * finishes its writes and stops.
         */
        record TakeOver(SessionHandle session, Copy copy) implements OnCopy {}

        /** Stop the copy that is here. */
        record Stop(SessionHandle session) implements OnCopy {}

        /**
         * Notify the token that the application is here. The result is {@link Event.Listed}, or {@link
         * Event.Unanswered} if it has no session there.
         */
        record Announce(SlotId slot, String residency, long moves) implements OnToken {}

        /**
         * Notify the token that the residency has ended. With {@code forGood}, all other residencies of the application
         * end too.
         */
        record AnnounceEnd(SlotId slot, String residency, boolean forGood) implements OnToken {}
    }

    /** The next state and the actions to perform. */
    public record Transition(Presence presence, List<Effect> effects) {}

    public Transition next(Presence presence, Event event) {
        return switch (presence) {
            case Absent absent -> arrived(absent, event);
            case Residency here -> next(here, event);
        };
    }

    private static Transition arrived(Absent absent, Event event) {
        return switch (event) {
            case Event.Began(String name) -> unchanged(Residency.begin(name, true));
            case Event.Asking(String name, SlotId slot) ->
                unchanged(Residency.begin(name, false).knownIn(slot));
            case Event.Answered it -> tooLate(absent, it);
            case Event.Sought _, Event.TokenFound _, Event.Ended _, Event.Stopped _, Event.Left _ -> unchanged(absent);
        };
    }

    private Transition next(Residency here, Event event) {
        if (event instanceof Event.Answered it && !it.residency().equals(here.name())) {
            return tooLate(here, it);
        }
        return switch (event) {
            case Event.Began _ -> unchanged(here);
            case Event.Asking(String _, SlotId slot) -> unchanged(here.knownIn(slot));
            case Event.Sought(SessionHandle session) -> unchanged(here.seeking(session));
            case Event.Unconfirmed it ->
                it.hasEnded() ? ended(here, it.session()) : unchanged(here.withoutSought(it.session()));
            case Event.Opened it -> opened(here, it);
            case Event.Confirmed it -> confirmed(here, it);
            case Event.Listed it -> unchanged(listed(here, it.slot(), it.moves(), it.all()));
            case Event.TokenFound it -> found(here, it);
            case Event.Unanswered _ -> unchanged(here);
            case Event.Ended(SessionHandle session) -> ended(here, session);
            case Event.Stopped(SessionHandle session, Copy copy) ->
                // Another node may have taken the session over, or closed it, which the token knows.
                unchanged(
                        copy.equals(here.sessions().get(session))
                                ? here.with(here.sessions().plus(session, Elsewhere.ELSEWHERE))
                                : here);
            case Event.Left(boolean forGood) -> left(here, forGood);
        };
    }

    /**
     * The answer arrived after the residency ended. The token may have received the end before the request, so the end
     * must be sent again.
     */
    private static Transition tooLate(Presence presence, Event.Answered it) {
        return new Transition(presence, List.of(new Effect.AnnounceEnd(it.slot(), it.residency(), false)));
    }

    /** The answer may belong to a retry, so changes made in the session since the first answer must be kept. */
    private Transition opened(Residency here, Event.Opened it) {
        Place known = here.sessions().get(it.session());
        if (known instanceof Copy copy && !copy.isBehind(it.moves())) {
            return unchanged(here);
        }
        Copy copy = new Copy(here.name(), here.copies() + 1, Optional.of(it.request()), it.readWrite(), it.moves());
        Effect host = known == null ? new Effect.Start(it.session(), copy) : new Effect.TakeOver(it.session(), copy);
        return announced(here.with(it.session(), copy), it.moves(), host);
    }

    /** The new copy reads the journal now, so it has everything that the previous copy had. */
    private Transition confirmed(Residency here, Event.Confirmed it) {
        if (!here.sought().contains(it.session())) {
            return unchanged(here); // it has ended since the token was asked
        }
        long moves = here.sessions().get(it.session()) instanceof Copy former
                ? Math.max(former.moves(), it.moves())
                : it.moves();
        Copy copy = new Copy(here.name(), here.copies() + 1, Optional.empty(), it.readWrite(), moves);
        Residency listed = listed(here.withoutSought(it.session()), it.slot(), it.moves(), it.all());
        return announced(listed.with(it.session(), copy), it.moves(), new Effect.TakeOver(it.session(), copy));
    }

    /**
     * The previous node of an application that has moved will soon report it as gone. Before that, tokens that it has
     * not used here yet must learn that it is here, or they would end its sessions. They are notified after every move,
     * because a token without sessions may have opened one through the previous node in the meantime.
     */
    private Transition announced(Residency here, long moves, Effect first) {
        if (!here.hasComeFromElsewhere(moves) || here.announcedAt() >= moves) {
            return new Transition(here, List.of(first));
        }
        List<Effect> effects = new ArrayList<>(List.of(first));
        Residency next = here.announced(moves);
        for (SlotId slot : slots.get()) {
            if (!here.knowsAll(slot, moves)) {
                next = next.knownIn(slot);
                effects.add(new Effect.Announce(slot, here.name(), moves));
            }
        }
        return new Transition(next, List.copyOf(effects));
    }

    private static Transition found(Residency here, Event.TokenFound it) {
        return here.name().equals(it.residency()) && !here.knowsAll(it.slot(), it.moves())
                ? new Transition(
                        here.knownIn(it.slot()), List.of(new Effect.Announce(it.slot(), here.name(), it.moves())))
                : unchanged(here);
    }

    private static Residency listed(Residency here, SlotId slot, long moves, List<SessionHandle> all) {
        PMap<SessionHandle, Place> sessions = here.sessions();
        for (SessionHandle session : all) {
            if (!sessions.containsKey(session)) {
                sessions = sessions.plus(session, Elsewhere.ELSEWHERE);
            }
        }
        return here.with(sessions).listed(slot, moves);
    }

    private static Transition ended(Residency here, SessionHandle session) {
        Residency next = here.with(here.sessions().minus(session)).withoutSought(session);
        return here.sessions().get(session) instanceof Copy
                ? new Transition(next, List.of(new Effect.Stop(session)))
                : unchanged(next);
    }

    private static Transition left(Residency here, boolean forGood) {
        List<Effect> effects = new ArrayList<>();
        here.sessions().forEach((session, place) -> {
            if (place instanceof Copy) {
                effects.add(new Effect.Stop(session));
            }
        });
        here.tokens().keySet().forEach(slot -> effects.add(new Effect.AnnounceEnd(slot, here.name(), forGood)));
        return new Transition(Absent.ABSENT, List.copyOf(effects));
    }

    private static Transition unchanged(Presence presence) {
        return new Transition(presence, List.of());
    }
}
