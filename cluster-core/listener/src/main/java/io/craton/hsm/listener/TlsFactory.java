package io.craton.hsm.listener;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;

/** Creates TLS connections whose handshakes wait for their turn. Jetty would compute all of them at once. */
final class TlsFactory extends SslConnectionFactory {
    TlsFactory(ListenerTls tls, String nextProtocol) {
        super(tls, nextProtocol);
    }

    @Override
    protected SslConnection newSslConnection(Connector connector, EndPoint endPoint, SSLEngine engine) {
        return new SslConnection(
                connector.getByteBufferPool(), connector.getExecutor(), getSslContextFactory(), endPoint, engine) {
            @Override
            protected SSLEngineResult unwrap(SSLEngine tls, ByteBuffer input, ByteBuffer output) throws SSLException {
                SSLEngineResult result = tls.unwrap(input, output);
                if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                    continueHandshake((ClientEndPoint) endPoint, tls);
                }
                return result;
            }
        };
    }

    private static void continueHandshake(ClientEndPoint client, SSLEngine engine) throws SSLException {
        try {
            client.continueHandshake(engine);
        } catch (IOException e) {
            // With an open socket, Jetty would compute the step itself in order to send an alert.
            client.close();
            throw new SSLException("the connection was closed during the handshake", e);
        }
    }
}
