package io.craton.hsm.actors.system;

import io.craton.hsm.core.tls.HandshakeBudget;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import java.net.InetAddress;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.impl.FanIn;
import org.apache.pekko.stream.impl.io.TLSActor;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Reports the connections of the actor port to {@link OpenConnections}. Artery shows neither a connection nor its
 * address, but it creates each TLS engine in the constructor of the actor that serves the connection. So all
 * connections count as one source, and the oldest anonymous one is closed. That actor cannot postpone a handshake, so one
 * that exceeds the {@link HandshakeBudget} fails, and a member tries again. Thread-safe.
 */
final class ActorPortAdmission {
    private final OpenConnections open = OpenConnections.ofMembers();
    private final RefusedHandshakes refusedHandshakes =
            new RefusedHandshakes(LoggerFactory.getLogger(ActorPortAdmission.class)::warn);
    private final HandshakeBudget budget = new HandshakeBudget(System.nanoTime());

    /**
     * Counts the connection whose TLS engine this thread is creating.
     *
     * @param watch its first success identifies the peer
     */
    SSLEngine opened(SSLEngine engine, WatchedEngine.Watch watch) {
        ActorRef connection = actorUnderConstruction();
        open.opened(connection, InetAddress.getLoopbackAddress(), () -> abort(connection));
        AtomicBoolean isAnonymous = new AtomicBoolean(true);
        WatchedEngine.Watch identifying = (session, decrypted) -> {
            watch.inspect(session, decrypted);
            if (isAnonymous.getAndSet(false)) {
                // Members have no limit, and the end of a connection is not reported, so it is forgotten now.
                open.closed(connection);
            }
        };
        AtomicBoolean hasFailed = new AtomicBoolean();
        AtomicBoolean hasBegun = new AtomicBoolean();
        return new WatchedEngine(
                engine, identifying, step -> runWithinBudget(step, hasBegun.getAndSet(true)), failure -> {
                    if (isAnonymous.get() && !hasFailed.getAndSet(true)) {
                        refusedHandshakes.note("the actor port", "", failure);
                    }
                });
    }

    private void runWithinBudget(Runnable step, boolean hasBegun) {
        long startNanos = System.nanoTime();
        if (!budget.allows(hasBegun, startNanos)) {
            throw new StreamTcpException("too many handshakes");
        }
        step.run();
        budget.spend(startNanos, System.nanoTime());
    }

    /** Reports a failed transport. Stopping the actor would leave the socket open. */
    private static void abort(ActorRef connection) {
        connection.tell(
                new FanIn.OnError(TLSActor.TransportIn(), new StreamTcpException("too many anonymous connections")),
                ActorRef.noSender());
    }

    private static ActorRef actorUnderConstruction() {
        return CollectionConverters.asJava(ActorCell.contextStack().get()).stream()
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Pekko no longer creates TLS engines in an actor"))
                .self();
    }
}
