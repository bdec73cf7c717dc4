package io.craton.hsm.core.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Keeps nodes in approved mode and nodes in standard mode from connecting to each other (ADR 49). A node in approved mode
 * repeats its own certificate at the end of its chain, which TLS allows (RFC 8446, section 4.4.2) and signs. The chain is
 * the only part of a handshake that all transports between nodes let both sides set and check. Thread-safe.
 */
public final class NodeProfile {
    /** Members dial each other far more often, so an older refusal is over. */
    static final Duration CONFLICT_LIFETIME = Duration.ofSeconds(30);

    private record Conflict(String reason, long nanos) {}

    private final LongSupplier nanos;
    private volatile boolean approved;
    private volatile @Nullable Conflict last;

    NodeProfile(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Call it before the first connection. */
    public void setApproved(boolean approvedMode) {
        approved = approvedMode;
    }

    /** One line for operators, if a node with the other profile was refused recently. */
    public Optional<String> conflict() {
        return Optional.ofNullable(last)
                .filter(it -> nanos.getAsLong() - it.nanos() < CONFLICT_LIFETIME.toNanos())
                .map(Conflict::reason);
    }

    /** The chain to present. A file that repeats the certificate is no valid chain, so it cannot pass as marked. */
    List<X509Certificate> marked(List<X509Certificate> chain) {
        return Stream.concat(chain.stream(), chain.stream().limit(approved ? 1 : 0))
                .toList();
    }

    /** Extends a trust manager so that it refuses peers with the other profile. */
    X509ExtendedTrustManager enforcedBy(X509ExtendedTrustManager authorities) {
        return new ExtendedTrust(authorities) {
            @Override
            void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities)
                    throws CertificateException {
                boolean isMarked = chain.length > 1 && chain[0].equals(chain[chain.length - 1]);
                // First, so that a stranger cannot cause a conflict.
                byAuthorities.run(isMarked ? Arrays.copyOf(chain, chain.length - 1) : chain);
                if (isMarked != approved) {
                    String reason = "this node has crypto.profile = " + word(approved) + ", but "
                            + chain[0].getSubjectX500Principal() + " has " + word(isMarked)
                            + "; all nodes need the same profile";
                    last = new Conflict(reason, nanos.getAsLong());
                    throw new MismatchException(reason);
                }
            }
        };
    }

    private static String word(boolean approvedMode) {
        return approvedMode ? "fips" : "default";
    }

    /** The peer is a genuine node with the other profile. */
    public static final class MismatchException extends CertificateException {
        private static final long serialVersionUID = 1L;

        private MismatchException(String reason) {
            super(reason);
        }
    }
}
