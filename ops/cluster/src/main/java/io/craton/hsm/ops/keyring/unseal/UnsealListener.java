package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the requests of other members while this node is sealed. Thread-safe. */
public final class UnsealListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnsealListener.class);

    private final ServerSocket server;
    private final MemberTls members;
    private final SealedNode node;
    private final RefusedHandshakes refusedHandshakes = new RefusedHandshakes(LOG::warn);
    private final OpenConnections open = OpenConnections.ofMembers();
    private final Thread acceptor =
            Thread.ofPlatform().daemon().name("craton-unseal").unstarted(this::accept);

    private UnsealListener(ServerSocket server, MemberTls members, SealedNode node) {
        this.server = server;
        this.members = members;
        this.node = node;
    }

    /** @throws IOException with a one-line message if the address cannot be bound */
    public static UnsealListener start(InetSocketAddress address, SealedPeers peers, SealedNode node)
            throws IOException {
        ServerSocket server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(address, OpenConnections.MAX);
        } catch (IOException e) {
            server.close();
            throw new IOException(
                    "cannot listen on the actor port " + address.getHostString() + ":" + address.getPort() + ": "
                            + e.getMessage(),
                    e);
        }
        UnsealListener listener = new UnsealListener(server, peers.members(), node);
        listener.acceptor.start();
        return listener;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                open.opened(socket, socket.getInetAddress(), () -> Deadline.abort(socket));
                Thread.ofVirtual().name("craton-unseal-peer").start(() -> serve(socket));
            } catch (IOException e) {
                LOG.debug("cannot accept a connection: {}", e.toString());
            }
        }
    }

    private void serve(Socket accepted) {
        Optional<SealedNode.Handled> handled = Optional.empty();
        try (Deadline deadline = Deadline.after(MemberTls.TIMEOUT);
                Socket socket = deadline.guard(accepted);
                SSLSocket secured = members.secured(socket, false)) {
            refusedHandshakes.handshake(secured);
            var _ = open.identified(accepted);
            handled = handle(secured);
            if (handled.isPresent()) {
                UnsealProtocol.write(
                        new DataOutputStream(secured.getOutputStream()),
                        handled.get().reply());
            }
        } catch (IOException | ClusterKeyException e) {
            LOG.debug("a connection on the actor port failed: {}", e.toString());
        } finally {
            open.closed(accepted);
            handled.ifPresent(it -> it.afterReply().run());
        }
    }

    private Optional<SealedNode.Handled> handle(SSLSocket secured) throws IOException {
        if (!MemberTls.speaksProtocol(secured)) {
            return Optional.empty();
        }
        List<String> from = members.membersAt(secured);
        if (from.isEmpty()) {
            LOG.warn(
                    "a connection from {} was refused: its certificate is not that of a member",
                    secured.getInetAddress());
            return Optional.empty();
        }
        try (UnsealProtocol.Request request =
                UnsealProtocol.readRequest(new DataInputStream(secured.getInputStream()))) {
            return Optional.of(node.handle(from.getFirst(), request));
        }
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        Deadline.abort(server);
        try {
            var _ = acceptor.join(MemberTls.TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
