package io.craton.hsm.core.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks chains against CAs and revocation lists at the time of a given clock. A trust manager of the JDK takes either
 * the machine's clock or one fixed date, so each check gets a new one. Thread-safe.
 */
final class DatedTrust extends ExtendedTrust {
    private final List<X509Certificate> authorities;

    /** @param lists empty if revocation is not checked; the JDK accepts a list for 15 minutes after it expires */
    DatedTrust(Collection<X509Certificate> authorities, List<X509CRL> lists, InstantSource clock) {
        super(() -> at(clock.instant(), authorities, lists));
        this.authorities = List.copyOf(authorities);
    }

    private static X509ExtendedTrustManager at(
            Instant now, Collection<X509Certificate> authorities, List<X509CRL> lists) {
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                    authorities.stream().map(it -> new TrustAnchor(it, null)).collect(Collectors.toSet()), null);
            parameters.setDate(Date.from(now));
            parameters.setRevocationEnabled(false);
            if (!lists.isEmpty()) {
                RevocationList.require(parameters, lists);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(parameters));
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot check certificates: " + e.getMessage(), e);
        }
    }

    @Override
    void check(X509Certificate[] chain, boolean isClient, ExtendedTrust.ChainCheck byAuthorities)
            throws CertificateException {
        if (authorities.isEmpty()) {
            throw new CertificateException("the certificate is not enrolled, and no CA is configured");
        }
        byAuthorities.run(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.stream().distinct().toArray(X509Certificate[]::new);
    }
}
