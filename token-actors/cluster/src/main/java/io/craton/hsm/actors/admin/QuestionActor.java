package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.WireLimits;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Carries {@link NodeQuestions} between nodes. Needs {@code NODE_QUESTIONS}. Thread-safe. */
public final class QuestionActor implements NodeQuestions {
    private static final String ACTOR_NAME = "questions";

    /** Leaves room for the rest of the message. */
    private static final int MAX_ANSWER_BYTES = WireLimits.MAX_MESSAGE_BYTES - 1024;

    /** An answer may take long. A probe, which needs no work, shows earlier that a node is down. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

    /** The same for a node that did not answer the latest request for its status. */
    private static final Duration SILENT_PROBE_TIMEOUT = Duration.ofMillis(1_500);

    /** @param content empty for a probe */
    public record Question(Octets content, ActorRef<Answer> replyTo) implements ClusterMessage {}

    /** @param failure why there is no content; empty if there is */
    public record Answer(Octets content, String failure) implements ClusterMessage {}

    private final NodeSystem system;
    private final Supplier<List<NodeAnswer>> lastKnown;

    private QuestionActor(NodeSystem system, Supplier<List<NodeAnswer>> lastKnown) {
        this.system = system;
        this.lastKnown = lastKnown;
    }

    /**
     * Starts this node's actor, which ends with the system.
     *
     * @param answers answers a question without blocking
     */
    public static NodeQuestions start(
            NodeSystem system,
            Supplier<List<NodeAnswer>> lastKnown,
            Function<Octets, CompletableFuture<Octets>> answers) {
        spawn(system, answers);
        return new QuestionActor(system, lastKnown);
    }

    private static void spawn(NodeSystem system, Function<Octets, CompletableFuture<Octets>> answers) {
        var _ = system.spawn(ACTOR_NAME, Behaviors.receiveMessage((Question question) -> {
            var _ = CompletableFuture.completedFuture(question.content())
                    .thenCompose(it -> it.isEmpty() ? CompletableFuture.completedFuture(it) : answers.apply(it))
                    .thenApply(QuestionActor::bounded)
                    .exceptionally(QuestionActor::failed)
                    .thenAccept(question.replyTo()::tell);
            return Behaviors.same();
        }));
    }

    private static Answer bounded(Octets content) {
        return content.length() <= MAX_ANSWER_BYTES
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

    private CompletableFuture<Octets> send(String node, Octets content, Duration timeout) {
        ActorRef<Question> actor = system.settings()
                .addressOf(node)
                .map(address -> ActorRefResolver.get(system.system())
                        .<Question>resolveActorRef(address + "/user/" + ACTOR_NAME))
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
