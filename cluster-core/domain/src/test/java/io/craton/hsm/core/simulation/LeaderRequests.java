package io.craton.hsm.core.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Sends a node's requests to the current leader, and retries each until it is answered or times out. */
final class LeaderRequests {
    /** Longer than any message is in flight, so a request that is unanswered by then never takes effect. */
    static final long PATIENCE = 10 * World.SECOND;

    private static final long AGAIN = 300 * World.MILLI;

    private final World world;
    private final Node node;
    private final Map<Long, Consumer<Optional<Message.Told>>> waiting = new HashMap<>();

    LeaderRequests(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    /** @param then receives the answer, or empty after a timeout */
    void ask(LongFunction<Message> question, Consumer<Optional<Message.Told>> then) {
        ask(question, world.now() + PATIENCE, then);
    }

    void insist(LongFunction<Message> question, Consumer<Message.Told> then) {
        ask(question, Long.MAX_VALUE, told -> then.accept(told.orElseThrow()));
    }

    private void ask(LongFunction<Message> question, long until, Consumer<Optional<Message.Told>> then) {
        long ask = world.nextUnique();
        waiting.put(ask, then);
        send(ask, question.apply(ask), until);
    }

    private void send(long ask, Message question, long until) {
        if (!waiting.containsKey(ask)) {
            return;
        }
        if (world.now() >= until) {
            waiting.remove(ask).accept(Optional.empty());
            return;
        }
        node.raft().leaderHint().ifPresent(leader -> node.send(leader, question));
        node.after(AGAIN, _ -> send(ask, question, until));
    }

    void told(Message.Told answer) {
        Consumer<Optional<Message.Told>> then = waiting.remove(answer.ask());
        if (then != null) {
            then.accept(Optional.of(answer));
        }
    }
}
