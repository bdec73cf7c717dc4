package io.craton.hsm.core.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** How a client checks the certificate of a node. Thread-safe. */
public final class NodeTrust extends ExtendedTrust {
    /** In {@link X509Certificate#getSubjectAlternativeNames}. */
    private static final Integer DNS_NAME = 2;

    private NodeTrust(X509ExtendedTrustManager authorities) {
        super(authorities);
    }

    /** Trusts these CAs, and no others. */
    public static X509ExtendedTrustManager of(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("ca-" + i, authorities.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return new NodeTrust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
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
