package io.craton.hsm.auth.application;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/**
 * Checks the chains of clients again after their handshake, because a connection can outlast the validity of its
 * certificate, or a new revocation list. Thread-safe.
 */
final class CheckedChains {
    /** A check costs about as much as a handshake, so it is not repeated for each request. */
    static final Duration VALIDITY = Duration.ofSeconds(1);

    /** Only valid chains are kept. */
    private static final int MAX_CHAINS = 1_024;

    private final X509TrustManager trust;

    /** Evicts on the caller's thread, because a node must not depend on the common pool. */
    private final Cache<List<X509Certificate>, Instant> checked = Caffeine.newBuilder()
            .maximumSize(MAX_CHAINS)
            .executor(Runnable::run)
            .build();

    CheckedChains(X509TrustManager trust) {
        this.trust = trust;
    }

    void check(List<X509Certificate> chain, Instant now) throws InvalidProof {
        Instant last = checked.getIfPresent(chain);
        if (last != null && !now.isBefore(last) && now.isBefore(last.plus(VALIDITY))) {
            return;
        }
        try {
            trust.checkClientTrusted(
                    chain.toArray(X509Certificate[]::new),
                    chain.getFirst().getPublicKey().getAlgorithm());
        } catch (CertificateException _) {
            throw new InvalidProof("the certificate with the serial number "
                    + chain.getFirst().getSerialNumber().toString(16) + " is revoked, expired or no longer trusted");
        }
        checked.put(chain, now);
    }
}
