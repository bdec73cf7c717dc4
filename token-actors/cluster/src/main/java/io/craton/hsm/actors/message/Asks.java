package io.craton.hsm.actors.message;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Sends requests to actors. The stage that {@link AskPattern} returns runs every dependent action in the common pool,
 * even those without {@code Async} in their name, so a busy pool would hold up all replies. Thread-safe.
 */
public final class Asks {
    private Asks() {}

    /** Completes on the default dispatcher, with the reply or with a {@link java.util.concurrent.TimeoutException}. */
    public static <M, R> CompletableFuture<R> ask(
            ActorRef<M> actor, Function<ActorRef<R>, M> message, Duration timeout, ActorSystem<?> system) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        var _ = AskPattern.<M, R>ask(actor, message::apply, timeout, system.scheduler())
                .handleAsync(
                        (reply, failure) ->
                                failure == null ? answer.complete(reply) : answer.completeExceptionally(failure),
                        system.executionContext());
        return answer;
    }

    /**
     * Narrows a reply to the type that its request calls for.
     *
     * @throws IllegalStateException for any other reply, which is a bug of the actor that sent it
     */
    public static <R> R expect(Class<R> type, Object reply) {
        if (!type.isInstance(reply)) {
            throw new IllegalStateException(
                    "unexpected reply: " + reply.getClass().getSimpleName());
        }
        return type.cast(reply);
    }
}
