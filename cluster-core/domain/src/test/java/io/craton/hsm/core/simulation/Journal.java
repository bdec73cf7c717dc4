package io.craton.hsm.core.simulation;

import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionMachine;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.TokenEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** One node's replicated state machine. It applies committed writes in order, and rejects those of outdated copies. */
final class Journal {
    private final World world;
    private final Map<SlotId, TokenRecord> tokens = new HashMap<>();
    private int applied;
    private final Map<SessionHandle, SessionRecord> sessions = new HashMap<>();

    /** @param head the number of the last event */
    record TokenRecord(TokenHistory chronicle, long head) {}

    /**
     * The stored state of a session.
     *
     * @param writer the writer of the last write, whose first event had the number {@code from}
     */
    record SessionRecord(SessionState state, long head, long writer, long from) {}

    Journal(World world) {
        this.world = world;
        world.slots().forEach(slot -> tokens.put(slot, new TokenRecord(TokenHistory.of(world.initial(slot)), 0)));
    }

    TokenRecord token(SlotId slot) {
        return Objects.requireNonNull(tokens.get(slot));
    }

    int applied() {
        return applied;
    }

    SessionRecord session(SessionHandle session) {
        return sessions.getOrDefault(session, new SessionRecord(SessionState.fresh(session), 0, 0, 0));
    }

    /** Whether the entry's write took effect, now or when it was first sent. */
    boolean apply(LogEntry entry) {
        Optional<SessionHandle> session = entry.write().flatMap(LogEntry.Write::session);
        return session.isPresent() ? apply(session.get(), entry, entry.write().orElseThrow()) : applyToToken(entry);
    }

    private boolean apply(SessionHandle session, LogEntry entry, LogEntry.Write write) {
        SessionRecord before = session(session);
        boolean repeated = write.writer() == before.writer() && write.fromSequence() == before.from();
        boolean accepted =
                !repeated && (write.fromSequence() == before.head() + 1 || world.deviates(Deviation.SESSIONS_UNFENCED));
        world.invariants().applied(applied, entry, accepted);
        applied++;
        if (accepted) {
            SessionState state = before.state();
            long head = before.head();
            for (byte[] bytes : write.events()) {
                SessionEvent event = SessionEventCodec.decode(bytes);
                world.invariants().event(session, ++head, event);
                state = SessionMachine.evolve(state, event);
            }
            sessions.put(session, new SessionRecord(state, head, write.writer(), write.fromSequence()));
        }
        return accepted || repeated;
    }

    private boolean applyToToken(LogEntry entry) {
        boolean accepted = entry.write().filter(write -> fits(entry, write)).isPresent();
        world.invariants().applied(applied, entry, accepted);
        applied++;
        if (accepted) {
            LogEntry.Write write = entry.write().orElseThrow();
            TokenHistory chronicle = token(write.slot()).chronicle();
            long head = token(write.slot()).head();
            for (byte[] bytes : write.events()) {
                TokenEvent event = TokenEventCodec.decode(bytes);
                world.invariants().event(++head, event, chronicle);
                chronicle = chronicle.after(event);
            }
            tokens.put(write.slot(), new TokenRecord(chronicle, head));
        }
        return accepted;
    }

    private boolean fits(LogEntry entry, LogEntry.Write write) {
        boolean next = world.deviates(Deviation.NO_SEQUENCE_FENCE)
                || write.fromSequence() == token(write.slot()).head() + 1;
        boolean present = world.deviates(Deviation.NO_TERM_FENCE) || write.writerTerm() >= entry.term();
        return next && present;
    }
}
