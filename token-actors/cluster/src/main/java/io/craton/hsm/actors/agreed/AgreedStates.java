package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.shard.RouterLimits;
import io.craton.hsm.actors.shard.Shards;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.id.SlotId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;

/** Gives this node access to the agreed states, and hosts their actors while it leads the meta group. Thread-safe. */
public final class AgreedStates implements AutoCloseable {
    /** The meta group. */
    static final int GROUP = 0;

    private final Shards<AgreedMessage> shards;
    private final Consensus consensus;
    private final Map<Integer, AgreedState<?, ?>> states = new ConcurrentHashMap<>();

    private AgreedStates(Shards<AgreedMessage> shards, Consensus consensus) {
        this.shards = shards;
        this.consensus = consensus;
    }

    /**
     * Starts on a running system whose {@link io.craton.hsm.actors.journal.SealingSetup} knows the types of all kinds.
     *
     * @param kinds the same on every node, with distinct numbers
     */
    public static AgreedStates start(NodeSystem system, Consensus consensus, List<AgreedKind<?, ?>> kinds) {
        Map<Integer, AgreedKind<?, ?>> byNumber =
                kinds.stream().collect(Collectors.toUnmodifiableMap(AgreedKind::number, Function.identity()));
        return new AgreedStates(
                Shards.start(
                        system,
                        consensus,
                        Set.of(GROUP),
                        AgreedMessage.class,
                        (number, tenure, _) -> keeper(number, byNumber, consensus, tenure.term()),
                        RouterLimits.DEFAULT),
                consensus);
    }

    private static Behavior<AgreedMessage> keeper(
            SlotId number, Map<Integer, AgreedKind<?, ?>> kinds, Consensus consensus, long term) {
        AgreedKind<?, ?> kind = kinds.get(number.value());
        if (kind == null) {
            throw new IllegalArgumentException("unknown cluster state number " + number.value());
        }
        return AgreedKeeper.create(kind, consensus, term);
    }

    /**
     * The state of one of the kinds passed to {@link #start}. Always the same instance, because it caches what it has
     * read.
     */
    @SuppressWarnings("unchecked") // a number belongs to one kind
    public <S, E> AgreedState<S, E> state(AgreedKind<S, E> kind) {
        return (AgreedState<S, E>) states.computeIfAbsent(kind.number(), _ -> {
            String id = kind.persistenceId(consensus);
            return new AgreedState<>(kind, shards.router(), () -> consensus.lastChange(GROUP, id));
        });
    }

    /** Fails pending requests. */
    @Override
    public void close() {
        shards.close();
    }
}
