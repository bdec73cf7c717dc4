package io.craton.hsm.ops.jmx;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client of the connection that the current thread serves. RMI reads and executes a call on the same thread, so
 * {@link PeerSocket} stores the client in a thread-local. A thread without one does not serve a remote call.
 *
 * @param chain the certificates from the TLS handshake, the client's own first; empty if it presented none
 * @param identified lifts the limits of an anonymous connection
 */
record Peer(List<X509Certificate> chain, InetAddress address, Runnable identified) {
    private static final ThreadLocal<@Nullable Peer> CURRENT = new ThreadLocal<>();

    Peer {
        chain = List.copyOf(chain);
    }

    /** Empty if this thread serves no connection. */
    static Optional<Peer> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    static void serve(Peer peer) {
        CURRENT.set(peer);
    }

    static void leave() {
        CURRENT.remove();
    }
}
