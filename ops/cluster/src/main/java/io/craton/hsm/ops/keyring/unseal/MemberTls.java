package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.actors.system.Roster;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Mutual TLS between the members of a cluster, for {@link UnsealProtocol}. Thread-safe. */
record MemberTls(String self, Roster roster, RenewableTls tls) {
    /** For a whole connection. Nodes that start together are slow. */
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    List<NodeAddress> others() {
        return roster.nodes().stream().filter(node -> !node.name().equals(self)).toList();
    }

    SSLSocket handshake(Socket socket, boolean isClient) throws IOException {
        SSLSocket secured = secured(socket, isClient);
        secured.startHandshake();
        return secured;
    }

    /** Before its handshake. */
    SSLSocket secured(Socket socket, boolean isClient) throws IOException {
        SSLSocket secured =
                (SSLSocket) tls.context().getSocketFactory().createSocket(socket, null, socket.getPort(), true);
        secured.setUseClientMode(isClient);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setApplicationProtocols(new String[] {UnsealProtocol.NAME});
        parameters.setNeedClientAuth(true);
        secured.setSSLParameters(parameters);
        socket.setTcpNoDelay(true);
        return secured;
    }

    static boolean speaksProtocol(SSLSocket socket) {
        return UnsealProtocol.NAME.equals(socket.getApplicationProtocol());
    }

    /** The other members that the certificate of the other side belongs to. */
    List<String> membersAt(SSLSocket socket) throws IOException {
        NodeCredential shown = NodeCredential.ofPeer(socket.getSession());
        return others().stream()
                .map(NodeAddress::name)
                .filter(name -> tls.memberKeys().accepts(name, shown))
                .toList();
    }

    /** Whether the other side may be sent secrets for {@code node}. A new certificate from the CA is not enough. */
    boolean hasRecordedKey(String node, SSLSocket socket) throws IOException {
        return tls.memberKeys().standing(node, NodeCredential.ofPeer(socket.getSession()))
                == MemberKeys.Standing.RECORDED;
    }
}
