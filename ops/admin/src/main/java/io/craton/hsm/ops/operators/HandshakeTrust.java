package io.craton.hsm.ops.operators;

import io.craton.hsm.core.Printable;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides on a client certificate that no CA has accepted in a TLS handshake, and logs a refusal. Anyone can present
 * any certificate, so the log is limited and the name is escaped. Thread-safe.
 */
public final class HandshakeTrust implements Predicate<X509Certificate> {
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(HandshakeTrust.class);

    private final OperatorCertificateService certificates;
    private final LongSupplier nanos;
    private long loggedNanos;
    private long omitted;

    public HandshakeTrust(OperatorCertificateService certificates, LongSupplier nanos) {
        this.certificates = certificates;
        this.nanos = nanos;
        this.loggedNanos = nanos.getAsLong() - LOG_INTERVAL.toNanos();
    }

    @Override
    public boolean test(X509Certificate certificate) {
        if (certificates.isEnrolled(certificate)) {
            return true;
        }
        log(certificate, reason(certificate));
        return false;
    }

    private String reason(X509Certificate certificate) {
        return certificates
                .current()
                .find(certificate)
                .map(it -> it.revoked() ? "it is revoked" : "it has expired or is not valid yet")
                .orElse("it is not enrolled, and no operator CA accepts it");
    }

    private synchronized void log(X509Certificate certificate, String reason) {
        long now = nanos.getAsLong();
        if (now - loggedNanos < LOG_INTERVAL.toNanos()) {
            omitted++;
            return;
        }
        LOG.warn(
                "refused a TLS connection with the operator certificate {}: {}{}",
                Printable.of(Printable.shortened(
                        certificate.getSubjectX500Principal().getName())),
                reason,
                omitted == 0 ? "" : " (" + omitted + " earlier refusals not logged)");
        loggedNanos = now;
        omitted = 0;
    }
}
