package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.WireLimits;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Carries {@link NodeQuestions} between nodes. Needs {@code NODE_QUESTIONS}. Thread-safe. */
public final class QuestionActor implements NodeQuestions {
    /** Each topic has its own actor on every node. */
    public enum Topic {
        AUDIT,
        DEVICES
    }

    /** Leaves room for the rest of the message. */
    private static final int MAX_CONTENT_BYTES = WireLimits.MAX_MESSAGE_BYTES - 1024;

    /** An answer may take long. A probe, which needs no work, shows earlier that a node is down. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

    /** The same for a node that did not answer the latest request for its status. */
    private static final Duration SILENT_PROBE_TIMEOUT = Duration.ofMillis(1_500);

    /** While an urgent question is open, the node is probed this often, and must answer each probe in time. */
    private static final Duration URGENT_PROBE_INTERVAL = Duration.ofMillis(250);

    private static final Duration URGENT_PROBE_TIMEOUT = Duration.ofSeconds(2);

    /** @param content empty for a probe */
    public record Question(Octets content, ActorRef<Answer> replyTo) implements ClusterMessage {}

    /** @param failure why there is no content; empty if there is */
    public record Answer(Octets content, String failure) implements ClusterMessage {}

    private final NodeSystem system;
    private final Topic topic;
    private final Supplier<List<NodeAnswer>> lastKnown;

    private QuestionActor(NodeSystem system, Topic topic, Supplier<List<NodeAnswer>> lastKnown) {
        this.system = system;
        this.topic = topic;
        this.lastKnown = lastKnown;
    }

    /**
     * Starts this node's actor, which ends with the system.
     *
     * @param answers answers a question without blocking
     */
    public static QuestionActor start(
            NodeSystem system,
            Topic topic,
            Supplier<List<NodeAnswer>> lastKnown,
            Function<Octets, CompletableFuture<Octets>> answers) {
        spawn(system, topic, answers);
        return new QuestionActor(system, topic, lastKnown);
    }

    private static void spawn(NodeSystem system, Topic topic, Function<Octets, CompletableFuture<Octets>> answers) {
        var _ = system.spawn(actorName(topic), Behaviors.receiveMessage((Question question) -> {
            var _ = CompletableFuture.completedFuture(question.content())
                    .thenCompose(it -> it.isEmpty() ? CompletableFuture.completedFuture(it) : answers.apply(it))
                    .thenApply(QuestionActor::bounded)
                    .exceptionally(QuestionActor::failed)
                    .thenAccept(question.replyTo()::tell);
            return Behaviors.same();
        }));
    }

    private static Answer bounded(Octets content) {
        return content.length() <= MAX_CONTENT_BYTES
                ? new Answer(content, "")
                : new Answer(Octets.EMPTY, "the answer is too large");
    }

    private static Answer failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String message = cause.getMessage();
        return new Answer(
                Octets.EMPTY,
                message == null || message.isEmpty() ? cause.getClass().getSimpleName() : Printable.shortened(message));
    }

    @Override
    public List<String> nodes() {
        return system.settings().names();
    }

    @Override
    public CompletableFuture<Octets> ask(String node, Octets question, Duration timeout) {
        boolean isSilent =
                lastKnown.get().stream().anyMatch(it -> it.node().equals(node) && it instanceof NodeAnswer.Silent);
        return send(node, Octets.EMPTY, isSilent ? SILENT_PROBE_TIMEOUT : PROBE_TIMEOUT)
                .thenCompose(_ -> send(node, question, timeout))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Asks in one round trip, and blocks. However long the timeout is, a node that is down is noticed in about two seconds.
     *
     * @throws IOException with a reason for operators
     */
    public Octets askUrgently(String node, Octets question, Duration timeout) throws IOException {
        if (question.length() > MAX_CONTENT_BYTES) {
            throw new IOException("the request is too large to be sent to node " + node);
        }
        try {
            // The timers of the actor system end with it.
            CompletableFuture<Octets> answer =
                    send(node, question, timeout).orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
            while (true) {
                try {
                    return answer.get(URGENT_PROBE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException _) {
                    var _ = CompletableFuture.anyOf(answer, send(node, Octets.EMPTY, URGENT_PROBE_TIMEOUT))
                            .get();
                }
            }
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() instanceof IllegalStateException refusal
                            ? refusal.getMessage()
                            : "node " + node + " does not answer",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for node " + node);
        }
    }

    private static String actorName(Topic topic) {
        return "questions-" + topic;
    }

    private CompletableFuture<Octets> send(String node, Octets content, Duration timeout) {
        ActorRef<Question> actor = system.settings()
                .addressOf(node)
                .map(address -> ActorRefResolver.get(system.system())
                        .<Question>resolveActorRef(address + "/user/" + actorName(topic)))
                .orElseGet(() -> system.system().deadLetters());
        return Asks.<Question, Answer>ask(actor, replyTo -> new Question(content, replyTo), timeout, system.system())
                .thenApply(answer -> {
                    if (!answer.failure().isEmpty()) {
                        throw new IllegalStateException(answer.failure());
                    }
                    return answer.content();
                });
    }
}
