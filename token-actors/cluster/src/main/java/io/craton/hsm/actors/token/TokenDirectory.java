package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.NotLeader;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which slots may hold a token without starting their actors, so that empty slots cost nothing. A slot is empty
 * if nothing was ever written for it, or if its actor says so in the current term. Thread-safe.
 */
public final class TokenDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(TokenDirectory.class);

    private final Consensus consensus;
    private final int slots;

    /** Only saves reads: a journal never becomes unwritten. */
    private final Set<SlotId> written = ConcurrentHashMap.newKeySet();

    /** The term in which a slot's actor found it empty. Removed before the actor writes anything. */
    private final Map<SlotId, Long> emptyInTerm = new ConcurrentHashMap<>();

    public TokenDirectory(Consensus consensus, int slots) {
        this.consensus = consensus;
        this.slots = slots;
    }

    /** All slots of a group, in ascending order. */
    public List<SlotId> slotsOf(int group) {
        return IntStream.range(0, slots)
                .mapToObj(SlotId::new)
                .filter(slot -> consensus.groupOf(slot) == group)
                .toList();
    }

    /** The slots of a group that have ever had a token, according to this node's replica. Blocks on disk I/O. */
    public List<SlotId> written(int group) {
        List<SlotId> all = slotsOf(group);
        for (SlotId slot : all) {
            if (!written.contains(slot) && consensus.isWritten(TokenJournal.persistenceId(consensus, slot, group))) {
                written.add(slot);
            }
        }
        return all.stream().filter(written::contains).toList();
    }

    /** Whether the slot has no token, no part of a restored one, no keys left in a device, and no applications. */
    static boolean isEmpty(TokenState state) {
        return state.occupant().isEmpty()
                && state.objects().isEmpty()
                && state.lifecycles().devices().pending().isEmpty()
                && state.applications().isEmpty();
    }

    /** The actor of {@code term} has this state, and is not writing. */
    void settled(TokenState state, long term) {
        if (isEmpty(state)) {
            emptyInTerm.put(state.slot(), term);
        }
    }

    void writing(SlotId slot) {
        written.add(slot);
        emptyInTerm.remove(slot);
    }

    /** Answers as the leader of {@code term}. The list has every token whose creation was acknowledged before. */
    void answer(int group, long term, ActorRef<TokenReply> replyTo) {
        var _ = consensus
                .confirmLeadership(group, term)
                .thenApplyAsync(
                        _ -> written(group).stream()
                                .filter(slot -> emptyInTerm.getOrDefault(slot, -1L) != term)
                                .toList(),
                        Thread::startVirtualThread)
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        replyTo.tell(new TokenReply.Slots(found));
                    } else {
                        LOG.debug("cannot list the tokens of group {}: {}", group, failure.toString());
                        replyTo.<NotLeader>unsafeUpcast().tell(new NotLeader(group, Optional.empty()));
                    }
                });
    }
}
