package io.craton.hsm.core.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Delegates to the trust manager of the current material. Thread-safe. */
final class CurrentTrustManager extends X509ExtendedTrustManager {
    private final Supplier<TlsMaterial> current;
    private final RenewableTls.ServerCheck servers;

    CurrentTrustManager(Supplier<TlsMaterial> current, RenewableTls.ServerCheck servers) {
        this.current = current;
        this.servers = servers;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current.get().trust().checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current.get().trust().checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current.get().trust().checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current.get().trust().checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        current.get().trust().checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        current.get().trust().checkServerTrusted(chain, authType, engine);
        String host = String.valueOf(engine.getPeerHost());
        if (!servers.accepts(host, engine.getPeerPort(), NodeCredential.of(chain[0]))) {
            throw new CertificateException("the certificate at " + host + ":" + engine.getPeerPort()
                    + " is not that of the member with this address, or its key was revoked");
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.get().trust().getAcceptedIssuers();
    }
}
