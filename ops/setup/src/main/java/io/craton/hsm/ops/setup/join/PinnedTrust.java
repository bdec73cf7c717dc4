package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.setup.pki.Subject;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts only the join listener of the CA that a token is pinned to. Any other certificate of that CA is refused: its
 * holder, such as a removed node, could otherwise collect the secret and join with it.
 */
final class PinnedTrust extends X509ExtendedTrustManager {
    /** The server is not the listener of the token's cluster. */
    static final class UntrustedException extends CertificateException {
        private static final long serialVersionUID = 1;

        UntrustedException(String reason) {
            super(reason);
        }
    }

    private final String pin;

    PinnedTrust(String pin) {
        this.pin = pin;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws UntrustedException {
        if (chain.length != 2 || !Sha256.matches(chain[1].getPublicKey().getEncoded(), pin)) {
            throw new UntrustedException("it does not belong to the cluster that created this token");
        }
        try {
            chain[0].verify(chain[1].getPublicKey());
            chain[0].checkValidity();
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            throw new UntrustedException(
                    "its certificate is not valid at this time; check the clocks of both machines");
        } catch (GeneralSecurityException e) {
            throw new UntrustedException("its certificate was not issued by the cluster's CA");
        }
        if (!Subject.of(chain[0]).equals(ListenerCertificate.SUBJECT)) {
            throw new UntrustedException("it has a certificate of the cluster, but is not its join listener");
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws UntrustedException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws UntrustedException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws UntrustedException {
        throw new UntrustedException("clients are not trusted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws UntrustedException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws UntrustedException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
