package io.craton.hsm.actors.admin;

import io.craton.hsm.core.Octets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks other nodes about data that only they have, such as their audit logs. Thread-safe. */
public interface NodeQuestions {
    /** The members of the cluster, including this node. */
    List<String> nodes();

    /**
     * Does not block. The result fails with a {@link java.util.concurrent.TimeoutException} if the node does not
     * answer, and with another exception, whose message is for operators, if it cannot.
     */
    CompletableFuture<Octets> ask(String node, Octets question, Duration timeout);
}
