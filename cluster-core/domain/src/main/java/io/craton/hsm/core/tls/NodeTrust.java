package io.craton.hsm.core.tls;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.x509.AlternativeNames;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/** How a client checks the certificate of a node. Thread-safe. */
public final class NodeTrust extends ExtendedTrust {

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
        if (Stream.of(chain).skip(1).anyMatch(SelfIssued::isIssuer)
                && AlternativeNames.dnsNames(chain[0]).isEmpty()) {
            throw new CertificateException("the certificate was issued by a node, and has no DNS name");
        }
        byAuthorities.run(chain);
    }
}
