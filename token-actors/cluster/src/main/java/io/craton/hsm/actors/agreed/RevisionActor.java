package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.system.NodeSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Lets a node find out which nodes have put a revision of an agreed state into effect. Every node runs one actor of the
 * same name. Thread-safe.
 */
public final class RevisionActor {
    /** Asks for a reply as soon as this revision or a later one is in effect on the receiver. */
    public record Await(long revision, ActorRef<Reached> replyTo) implements ClusterMessage {}

    public record Reached() implements ClusterMessage {}

    private final NodeSystem system;
    private final String name;
    private final ActorRef<Await> own;

    /** @param reached returns a stage that completes when a revision is in effect on this node; must not block */
    public RevisionActor(NodeSystem system, String name, LongFunction<CompletionStage<Void>> reached) {
        this.system = system;
        this.name = name;
        this.own = system.spawn(name, Behaviors.receiveMessage(await -> {
            var _ = reached.apply(await.revision())
                    .thenRun(() -> await.replyTo().tell(new Reached()));
            return Behaviors.same();
        }));
    }

    /** Asks all members, and returns the names of those that have not confirmed within their timeouts. */
    public List<String> unconfirmed(long revision, Function<String, Duration> timeouts) {
        Map<String, CompletableFuture<Boolean>> confirmations = new TreeMap<>();
        for (String node : system.settings().names()) {
            Duration timeout = timeouts.apply(node);
            CompletionStage<Reached> reply =
                    Asks.ask(actor(node), replyTo -> new Await(revision, replyTo), timeout, system.system());
            confirmations.put(
                    node,
                    reply.handle((_, failure) -> failure == null)
                            .toCompletableFuture()
                            // The timeout of the ask does not fire if the actor system ends.
                            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS));
        }
        return confirmations.entrySet().stream()
                .filter(entry -> !entry.getValue().join())
                .map(Map.Entry::getKey)
                .toList();
    }

    private ActorRef<Await> actor(String node) {
        if (node.equals(system.settings().self())) {
            return own;
        }
        return system.settings()
                .addressOf(node)
                .map(address -> ActorRefResolver.get(system.system()).<Await>resolveActorRef(address + "/user/" + name))
                .orElseGet(() -> system.system().deadLetters());
    }
}
