package io.craton.hsm.listener;

import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * The listener's TLS settings: version 1.3 only, with an optional client certificate. New connections use the latest
 * certificate files.
 */
final class ListenerTls extends SslContextFactory.Server {
    private final Supplier<SSLContext> contexts;

    ListenerTls(Supplier<SSLContext> contexts) {
        this.contexts = contexts;
        setSslContext(contexts.get());
        setIncludeProtocols("TLSv1.3");
        setWantClientAuth(true);
        setSniRequired(false);
        setRenegotiationAllowed(false);
    }

    /** Called for each new connection. */
    @Override
    public SSLContext getSslContext() {
        return contexts.get();
    }
}
