package io.craton.hsm.formats.query;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The logs of all nodes: in a running cluster, or as copies. */
public interface NodeLogs {
    /** A node's answer, or the reason why there is none. */
    sealed interface Reply<A> {
        record Answered<A>(A answer) implements Reply<A> {}

        /** @param reason a phrase such as "did not answer" */
        record Failed<A>(String reason) implements Reply<A> {}
    }

    List<String> nodes();

    /** The result always completes, after at most ten seconds. */
    <A> CompletableFuture<A> ask(String node, LogQuestion<A> question);

    /** Asks the nodes in parallel, and returns the replies in the same order. Blocks. */
    default <A> Map<String, Reply<A>> askEach(List<String> nodes, Function<String, LogQuestion<A>> question) {
        Map<String, CompletableFuture<A>> asked = new LinkedHashMap<>();
        nodes.forEach(node -> asked.put(node, ask(node, question.apply(node))));
        Map<String, Reply<A>> replies = new LinkedHashMap<>();
        asked.forEach((node, answer) -> replies.put(node, await(answer)));
        return replies;
    }

    /** Blocks until a result of {@link #ask} is complete. */
    static <A> Reply<A> await(CompletableFuture<A> answer) {
        try {
            return new Reply.Answered<>(answer.join());
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return new Reply.Failed<>(
                    cause instanceof TimeoutException ? "did not answer" : "cannot answer: " + cause.getMessage());
        }
    }
}
