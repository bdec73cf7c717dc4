package io.craton.hsm.core.tls;

import io.craton.hsm.core.time.TimeOfDay;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** How a client checks the certificate of a node. Thread-safe. */
public final class NodeTrust extends ExtendedTrust {
    /** In {@link X509Certificate#getSubjectAlternativeNames}. */
    private static final Integer DNS_NAME = 2;

    /** Trusts these CAs, and no others. */
    public NodeTrust(List<X509Certificate> authorities) {
        super(new DatedTrust(authorities, List.of(), TimeOfDay.CLOCK));
    }

    /**
     * Without a DNS name in the certificate, the JDK would compare the host with the common name. The constraints on a
     * node's own certificates do not cover that, so a stolen key could pose as any other node.
     */
    @Override
    void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities) throws CertificateException {
        Collection<List<?>> names = Objects.requireNonNullElse(chain[0].getSubjectAlternativeNames(), List.of());
        if (Stream.of(chain).skip(1).anyMatch(SelfIssued::isIssuer)
                && names.stream().noneMatch(name -> DNS_NAME.equals(name.getFirst()))) {
            throw new CertificateException("the certificate was issued by a node, and has no DNS name");
        }
        byAuthorities.run(chain);
    }
}
