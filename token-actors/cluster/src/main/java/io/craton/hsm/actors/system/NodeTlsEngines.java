package io.craton.hsm.actors.system;

import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFailure;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Mutual TLS 1.3 between nodes, with certificates from the cluster's CA. The client checks that the certificate belongs
 * to the member that it dialled. The server checks that the certificate belongs to a current member, and for
 * every message that it still does and matches the claimed sender. Thread-safe.
 */
final class NodeTlsEngines implements SSLEngineProvider {
    private static final String[] PROTOCOLS = {"TLSv1.3"};
    private static final String[] CIPHER_SUITES = {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"};

    private static final Logger LOG = LoggerFactory.getLogger(NodeTlsEngines.class);

    private final RenewableTls tls;

    private final Roster roster;
    private final ActorPortAdmission admission = new ActorPortAdmission();
    private final Incarnations incarnations = new Incarnations();

    /** The last reason for rejecting a peer. Peers retry several times a second, so repeats are not logged. */
    private volatile String reported = "";

    NodeTlsEngines(RenewableTls tls, Roster roster) {
        this.tls = tls;
        this.roster = roster;
    }

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        SSLEngine engine = tls.context().createSSLEngine(hostname, port);
        engine.setUseClientMode(false);
        SSLParameters parameters = parameters(engine);
        parameters.setNeedClientAuth(true);
        engine.setSSLParameters(parameters);
        FrameOrigins origins = new FrameOrigins(roster, tls::memberKeys, incarnations);
        return admission.opened(engine, (session, decrypted) -> {
            try {
                origins.inspect(session, decrypted);
            } catch (SSLException e) {
                report(e);
                throw e;
            }
        });
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        SSLEngine engine = tls.context().createSSLEngine(hostname, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = parameters(engine);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    private void report(SSLException refusal) {
        String reason = TlsFailure.describe(refusal);
        if (!reason.equals(reported)) {
            reported = reason;
            LOG.warn("a connection on the actor port was refused: {}", reason);
        }
    }

    private static SSLParameters parameters(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setCipherSuites(CIPHER_SUITES);
        return parameters;
    }

    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return verify(
                session,
                roster.nodes().stream()
                        .filter(node -> node.host().equals(hostname) && node.actorPort() == session.getPeerPort())
                        .toList(),
                "the certificate at " + hostname + ":" + session.getPeerPort()
                        + " is not that of the member with this address, or its key was revoked");
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return verify(
                session,
                roster.nodes(),
                "the peer's certificate does not belong to a node of this cluster, or its key was revoked");
    }

    private Option<Throwable> verify(SSLSession session, List<NodeAddress> candidates, String refusal) {
        try {
            if (FrameOrigins.isOfMember(NodeCredential.ofPeer(session), candidates, tls.memberKeys())) {
                return Option.empty();
            }
            throw new SSLPeerUnverifiedException(refusal);
        } catch (SSLPeerUnverifiedException e) {
            report(e);
            return Option.apply(e);
        }
    }
}
