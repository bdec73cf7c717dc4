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
 * Keeps nodes that must not work together from connecting to each other. A node marks its chain with further
 * certificates, which TLS allows (RFC 8446, section 4.4.2) and signs. The chain is the only part of a handshake that all
 * transports between nodes let both sides set and check. Thread-safe.
 *
 * <ol>
 * <li>Every node appends its own certificate and that of a CA. Version 1.0.0, which has other messages, does not.
 * <li>A node in approved mode then appends its own certificate once more (ADR 49).
 * </ol>
 */
public final class NodeProfile {
    /** Members dial each other far more often, so an older refusal is over. */
    static final Duration CONFLICT_LIFETIME = Duration.ofSeconds(30);

    private static final int VERSION_MARK_LENGTH = 2;

    private record Conflict(String reason, long nanos) {}

    private final TlsUse use;
    private final LongSupplier nanos;
    private volatile boolean approved;
    private volatile @Nullable Conflict last;

    NodeProfile(TlsUse use, LongSupplier nanos) {
        this.use = use;
        this.nanos = nanos;
    }

    /** Call it before the first connection. */
    public void setApproved(boolean approvedMode) {
        approved = approvedMode;
    }

    /** One line for operators, if a node with another profile or version was refused recently. */
    public Optional<String> conflict() {
        return Optional.ofNullable(last)
                .filter(it -> nanos.getAsLong() - it.nanos() < CONFLICT_LIFETIME.toNanos())
                .map(Conflict::reason);
    }

    /** The chain to present. A file that repeats the certificate is no valid chain, so it cannot pass as marked. */
    List<X509Certificate> marked(List<X509Certificate> chain, List<X509Certificate> authorities) {
        if (use != TlsUse.NODE) {
            return chain;
        }
        X509Certificate own = chain.getFirst();
        Stream<X509Certificate> marks =
                approved ? Stream.of(own, authorities.getFirst(), own) : Stream.of(own, authorities.getFirst());
        return Stream.concat(chain.stream(), marks).toList();
    }

    /** Extends a trust manager so that it refuses peers with another profile or version. */
    X509ExtendedTrustManager enforcedBy(X509ExtendedTrustManager authorities) {
        return new ExtendedTrust(authorities) {
            @Override
            void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities)
                    throws CertificateException {
                boolean isApproved = repeatsAt(chain, chain.length - 1);
                int length = isApproved ? chain.length - 1 : chain.length;
                boolean isCurrent = repeatsAt(chain, length - VERSION_MARK_LENGTH);
                // First, so that a stranger cannot cause a conflict.
                byAuthorities.run(Arrays.copyOf(chain, isCurrent ? length - VERSION_MARK_LENGTH : length));
                if (!isCurrent) {
                    throw noted(new OldVersionException(
                            chain[0].getSubjectX500Principal() + " runs version 1.0.0; stop it, and upgrade it"));
                }
                if (isApproved != approved) {
                    throw noted(new MismatchException("this node has crypto.profile = " + word(approved) + ", but "
                            + chain[0].getSubjectX500Principal() + " has " + word(isApproved)
                            + "; all nodes need the same profile"));
                }
            }
        };
    }

    private static boolean repeatsAt(X509Certificate[] chain, int index) {
        return index > 0 && chain[0].equals(chain[index]);
    }

    private MismatchException noted(MismatchException refusal) {
        last = new Conflict(String.valueOf(refusal.getMessage()), nanos.getAsLong());
        return refusal;
    }

    private static String word(boolean approvedMode) {
        return approvedMode ? "fips" : "default";
    }

    /** The peer is a genuine node with another profile or version. */
    public static sealed class MismatchException extends CertificateException {
        private static final long serialVersionUID = 1L;

        private MismatchException(String reason) {
            super(reason);
        }
    }

    /** The peer is a genuine node of version 1.0.0. */
    public static final class OldVersionException extends MismatchException {
        private static final long serialVersionUID = 1L;

        private OldVersionException(String reason) {
            super(reason);
        }
    }
}
