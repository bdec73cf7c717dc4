package io.craton.hsm.core.tls;

import io.craton.hsm.core.time.TimeOfDay;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts for calls to servers that need no client certificate. */
public final class TrustedTls {
    private TrustedTls() {}

    /** @param authorities the trusted CAs; if empty, those of the Java platform */
    public static SSLContext of(Set<X509Certificate> authorities) {
        return of(authorities, null);
    }

    /** @param random null for the generator of the JDK */
    public static SSLContext of(Set<X509Certificate> authorities, @Nullable SecureRandom random) {
        try {
            TrustManager trust = new DatedTrust(
                    authorities.isEmpty() ? ofPlatform() : Set.copyOf(authorities), List.of(), TimeOfDay.CLOCK);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, random);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    private static List<X509Certificate> ofPlatform() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }
}
