package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.core.tls.TrustedTls;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * Delays the stop of a pod while the cluster needs its node for a majority. A node that does not answer, or that has no
 * majority anyway, is not held back: that would only delay the recovery.
 */
record StopGuard(Health health, Duration interval) {
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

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
    static Health https(URI url, Path ca, Duration timeout) {
        if (!"https".equals(url.getScheme())) {
            throw new SetupException(url + " is not an https URL");
        }
        SSLContext tls = trusting(ca);
        return check -> {
            try (BoundedHttp http = BoundedHttp.direct(tls, timeout, BoundedHttp.MAX_ANSWER_BYTES)) {
                return http.exchange(HttpRequest.newBuilder(url.resolve("/health/" + check))
                                        .build())
                                .statusCode()
                        == HttpURLConnection.HTTP_OK;
            }
        };
    }

    private static SSLContext trusting(Path ca) {
        try {
            return TrustedTls.of(Set.copyOf(PemFiles.certificates(ca)));
        } catch (TlsFilesException e) {
            throw new SetupException("cannot use the certificates in " + ca + ": " + e.getMessage(), e);
        }
    }
}
