package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.system.WatchedMailbox;
import io.craton.hsm.core.id.SlotId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The parent of a group's token actors on one node. It serves while the node is the group's ready leader, and starts a
 * token's actor on demand, also after a failure. When leadership or the term changes, it stops all of them. It starts
 * no new actor for a slot until the old one has terminated.
 */
final class ShardGuardian<T extends ClusterMessage> extends AbstractBehavior<ShardMessage> {
    /** This node is the leader and has applied all earlier entries. */
    record LeaderReady(long term, long readyNanos) implements ShardMessage {}

    record LeadershipLost() implements ShardMessage {}

    /** The actor of {@code slot} has terminated, for any reason. */
    record TokenStopped(int slot, ActorRef<?> token) implements ShardMessage {}

    private final int group;
    private final Consensus consensus;
    private final Class<T> messageType;
    private final SlotBehavior<T> behavior;

    /** The running actors. Empty unless {@link #leadership} is set. */
    private final Map<Integer, ActorRef<T>> tokens = new HashMap<>();

    /** Actors that were told to stop and have not terminated yet, at most one per slot. */
    private final Set<ActorRef<?>> leaving = new HashSet<>();

    private final Set<Integer> leavingSlots = new HashSet<>();
    private Optional<LeaderReady> leadership = Optional.empty();

    /** When each token's actor last failed in this term. Its successor does not know which leases it granted. */
    private final Map<Integer, Long> endedNanos = new HashMap<>();

    /** Makes actor names unique, because a stopping actor keeps its name until it has terminated. */
    private long started;

    private ShardGuardian(
            ActorContext<ShardMessage> context,
            int group,
            Consensus consensus,
            Class<T> messageType,
            SlotBehavior<T> behavior) {
        super(context);
        this.group = group;
        this.consensus = consensus;
        this.messageType = messageType;
        this.behavior = behavior;
    }

    static <T extends ClusterMessage> Behavior<ShardMessage> of(
            int group, Consensus consensus, Class<T> messageType, SlotBehavior<T> behavior) {
        return Behaviors.setup(context -> new ShardGuardian<>(context, group, consensus, messageType, behavior));
    }

    /** The guardian's name under {@code /user}, the same on every node. */
    static String nameOf(int group) {
        return "shard-" + group;
    }

    @Override
    public Receive<ShardMessage> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::on).build();
    }

    private Behavior<ShardMessage> on(ShardMessage message) {
        switch (message) {
            case ToSlot(int slot, ClusterMessage payload) -> deliver(slot, payload);
            case LeaderReady ready -> begin(ready);
            case LeadershipLost() -> end();
            case TokenStopped(int slot, ActorRef<?> token) -> forget(slot, token);
        }
        return this;
    }

    private void begin(LeaderReady ready) {
        if (leadership.isPresent() && leadership.get().term() == ready.term()) {
            return;
        }
        end();
        leadership = Optional.of(ready);
    }

    private void end() {
        leadership = Optional.empty();
        endedNanos.clear();
        tokens.forEach((slot, token) -> {
            leaving.add(token);
            leavingSlots.add(slot);
            getContext().stop(token);
        });
        tokens.clear();
    }

    private void forget(int slot, ActorRef<?> token) {
        if (leaving.remove(token)) {
            leavingSlots.remove(slot);
        } else if (tokens.remove(slot, token)) {
            endedNanos.put(slot, System.nanoTime());
        }
    }

    private void deliver(int slot, ClusterMessage payload) {
        if (!messageType.isInstance(payload) || slot < 0 || slot >= SlotId.MAX_SLOTS) {
            getContext().getLog().warn("group {}: message for slot {} refused: {}", group, slot, payload.getClass());
            return;
        }
        if (leadership.isEmpty()) {
            refuse(payload, consensus.leader(group));
        } else if (behavior.answerForGroup(
                messageType.cast(payload), group, leadership.get().term())) {
            return;
        } else if (leavingSlots.contains(slot)) {
            refuse(payload, Optional.empty());
        } else {
            tokens.computeIfAbsent(slot, absent -> startToken(absent, leadership.get()))
                    .tell(messageType.cast(payload));
        }
    }

    private ActorRef<T> startToken(int slot, LeaderReady ready) {
        long sinceNanos = endedNanos.getOrDefault(slot, ready.readyNanos());
        Tenure tenure = new Tenure(ready.term(), sinceNanos, endedNanos.containsKey(slot));
        Behavior<T> token = behavior.create(new SlotId(slot), tenure, getContext());
        started++;
        ActorRef<T> started = getContext()
                .spawn(token, "slot-" + slot + "-" + ready.term() + "-" + this.started, WatchedMailbox.PROPS);
        getContext().watchWith(started, new TokenStopped(slot, started));
        return started;
    }

    private void refuse(ClusterMessage payload, Optional<String> leader) {
        if (payload instanceof Askable askable) {
            askable.replyTo().<NotLeader>unsafeUpcast().tell(new NotLeader(group, leader));
        }
    }
}
