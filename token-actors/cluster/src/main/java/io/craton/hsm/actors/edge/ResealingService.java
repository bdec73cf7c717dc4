package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.Resealer;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Reseals the tokens that this node leads, and its sessions, under the active cluster key. Idempotent. Thread-safe;
 * blocks for seconds.
 */
public final class ResealingService {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Consensus consensus;
    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final Resealer seals;

    ResealingService(Consensus consensus, TokenClient tokens, SessionRegistry registry, ClusterKey clusterKey) {
        this.consensus = consensus;
        this.tokens = tokens;
        this.registry = registry;
        this.seals = new Resealer(clusterKey);
    }

    /**
     * Reseals the tokens of a group that this node leads, and deletes ended sessions from the journal.
     *
     * @param journals the persistence ids that need a snapshot to get rid of old records
     * @return the number of items still under a former key, or empty if a token did not answer
     */
    public OptionalLong tokens(int group, Collection<String> journals) {
        List<SessionHandle> sessions = journals.stream()
                .flatMap(id -> SessionActor.sessionOf(id).stream())
                .toList();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        long left = 0;
        for (SlotId slot : tokens.directory().written(group)) {
            boolean needsSnapshot = journals.contains(TokenJournal.persistenceId(consensus, slot, group));
            List<SessionHandle> own = sessions.stream()
                    .filter(session -> session.slot().equals(slot))
                    .limit(TokenMessage.Reseal.MAX_SESSIONS)
                    .toList();
            Outcome<TokenReply.Resealed> reply =
                    tokens.ask(slot, deadline, replyTo -> new TokenMessage.Reseal(needsSnapshot, own, replyTo));
            if (!(reply instanceof Outcome.Done<TokenReply.Resealed>(var resealed))) {
                return OptionalLong.empty();
            }
            left += resealed.left();
        }
        return OptionalLong.of(left);
    }

    /**
     * Reseals this node's cached keys of a group's tokens, and the sessions of the applications connected here.
     *
     * @param journals as for {@link #tokens}
     * @return the number of objects still under a former key
     */
    public long sessions(int group, Collection<String> journals) {
        tokens.directory().slotsOf(group).forEach(slot -> registry.token(slot).reseal());
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (Map.Entry<SessionHandle, ApplicationId> left :
                registry.residencies().elsewhere().entrySet()) {
            if (journals.contains(SessionActor.persistenceId(consensus, left.getKey(), group))) {
                // If this fails, the next call tries again.
                long moves = registry.residencies()
                        .of(left.getValue())
                        .map(Residency::knownMoves)
                        .orElse(0L);
                var _ = registry.session(
                        new Call(Principal.NODE, left.getValue(), 1, 0, deadline, moves), left.getKey());
            }
        }
        long left = 0;
        for (EdgeSession session : registry.residencies().sessions()) {
            if (consensus.groupOf(session.handle().slot()) == group) {
                boolean thenSnapshot =
                        journals.contains(SessionActor.persistenceId(consensus, session.handle(), group));
                long objects = seals.count(session.state());
                if (thenSnapshot || objects > 0) {
                    session.changes().reseal(seals, thenSnapshot);
                }
                left += objects;
            }
        }
        return left;
    }
}
