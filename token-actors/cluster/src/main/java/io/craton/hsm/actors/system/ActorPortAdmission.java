package io.craton.hsm.actors.system;

import io.craton.hsm.core.tls.AcceptQueue;
import io.craton.hsm.core.tls.OpenConnections;
import java.net.InetAddress;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.impl.FanIn;
import org.apache.pekko.stream.impl.io.TLSActor;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Limits the anonymous connections of the actor port in two stages, because Artery shows a connection's address and its
 * TLS engine in different places. First, {@link AcceptMailbox} holds each socket in an {@link AcceptQueue}. Then Artery
 * creates the engine, in the constructor of the actor that serves the connection. From there on, all connections count
 * as one source, and the oldest anonymous one is closed. Thread-safe.
 */
final class ActorPortAdmission extends Setup {
    /** They can all send their ClientHello at once. The queue takes more than two seconds to pass on as many new ones. */
    private static final int MAX_HANDSHAKES = 64;

    private final AcceptQueue accepted = new AcceptQueue();
    private final OpenConnections handshaking = OpenConnections.of(MAX_HANDSHAKES, 0);

    AcceptQueue accepted() {
        return accepted;
    }

    /**
     * Counts the connection whose TLS engine this thread is creating.
     *
     * @param watch its first success identifies the peer
     */
    SSLEngine opened(SSLEngine engine, WatchedEngine.Watch watch) {
        ActorRef connection = actorUnderConstruction();
        handshaking.opened(connection, InetAddress.getLoopbackAddress(), () -> abort(connection));
        AtomicBoolean isAnonymous = new AtomicBoolean(true);
        WatchedEngine.Watch identifying = (session, decrypted) -> {
            watch.inspect(session, decrypted);
            if (isAnonymous.getAndSet(false)) {
                // Members have no limit, and the end of a connection is not reported, so it is forgotten now.
                handshaking.closed(connection);
            }
        };
        return new WatchedEngine(engine, identifying, accepted::runHandshakeStep);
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
