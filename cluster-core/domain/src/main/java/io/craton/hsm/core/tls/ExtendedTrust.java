package io.craton.hsm.core.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** A trust manager that adds a rule of its own to the decision of the CAs. */
abstract class ExtendedTrust extends X509ExtendedTrustManager {
    interface ChainCheck {
        void run(X509Certificate[] chain) throws CertificateException;
    }

    private final Supplier<X509ExtendedTrustManager> authorities;

    ExtendedTrust(X509ExtendedTrustManager authorities) {
        this(() -> authorities);
    }

    ExtendedTrust(Supplier<X509ExtendedTrustManager> authorities) {
        this.authorities = authorities;
    }

    /** @param isClient whether the chain is that of a client */
    abstract void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities)
            throws CertificateException;

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, true, it -> authorities.get().checkClientTrusted(it, authType));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, true, it -> authorities.get().checkClientTrusted(it, authType, socket));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, true, it -> authorities.get().checkClientTrusted(it, authType, engine));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, false, it -> authorities.get().checkServerTrusted(it, authType));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, false, it -> authorities.get().checkServerTrusted(it, authType, socket));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, false, it -> authorities.get().checkServerTrusted(it, authType, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.get().getAcceptedIssuers();
    }
}
