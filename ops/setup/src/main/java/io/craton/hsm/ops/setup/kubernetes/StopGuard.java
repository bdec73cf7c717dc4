package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Delays the stop of a pod while the cluster needs its node for a majority. A node that does not answer, or that has no
 * majority anyway, is not held back: that would only delay the recovery.
 */
record StopGuard(Health health, Duration interval) {
    private static final int ANSWER_MILLIS = 10_000;

    /** A node that is busy or in an election must not pass for one that has failed. */
    static final int FAILURES_IN_A_ROW = 5;

    /** The health checks of a node. */
    interface Health {
        /** Whether {@code /health/CHECK} answers yes. */
        boolean passes(String check) throws IOException;
    }

    /**
     * @return the reason why the node may stop
     * @throws SetupException if the cluster still needs the node after the timeout
     */
    String await(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        int failures = 0;
        while (true) {
            String failure;
            try {
                if (health.passes("safe-to-stop")) {
                    return "The cluster can do without this node.";
                }
                failure = health.passes("quorum") ? "" : "This node has no majority.";
            } catch (IOException e) {
                failure = "This node does not answer: " + e.getMessage();
            }
            failures = failure.isEmpty() ? 0 : failures + 1;
            if (failures == FAILURES_IN_A_ROW) {
                return failure;
            }
            if (System.nanoTime() - start >= timeout.toNanos()) {
                throw new SetupException("the cluster still needs this node after " + timeout.toSeconds()
                        + " s: another node is down or has not caught up");
            }
            Thread.sleep(interval);
        }
    }

    /** The health checks at {@code url}, whose certificate is issued by an authority in the file {@code ca}. */
    static Health https(URI url, Path ca) {
        if (!"https".equals(url.getScheme())) {
            throw new SetupException(url + " is not an https URL");
        }
        SSLSocketFactory sockets = trusting(ca);
        return check -> {
            var connection =
                    (HttpsURLConnection) url.resolve("/health/" + check).toURL().openConnection(Proxy.NO_PROXY);
            connection.setSSLSocketFactory(sockets);
            connection.setConnectTimeout(ANSWER_MILLIS);
            connection.setReadTimeout(ANSWER_MILLIS);
            try {
                return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                connection.disconnect();
            }
        };
    }

    private static SSLSocketFactory trusting(Path ca) {
        try (InputStream pem = Files.newInputStream(ca)) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                authorities.setCertificateEntry("ca" + authorities.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new SetupException("cannot use the certificates in " + ca + ": " + e.getMessage(), e);
        }
    }
}
