package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The certificate that the listener shows. Its key exists only in the listener's memory.
 *
 * @param authority the CA that issued it
 */
record ListenerCertificate(SSLContext context, X509Certificate authority, Instant issued) {
    /** No node can have this subject, because the names of nodes have neither spaces nor capitals. */
    static final Subject SUBJECT = new Subject("Craton HSM join listener", List.of());

    private static final Duration LIFETIME = Duration.ofDays(2);

    static ListenerCertificate issue(Installation installation) {
        try (Cluster cluster = Cluster.open(installation)) {
            Authority authority = cluster.authority(Purpose.NODES);
            KeyPair keys = Pem.newKeyPair();
            X509Certificate own =
                    authority.issue(SUBJECT, List.of("join-listener.invalid"), keys.getPublic(), LIFETIME);
            X509Certificate issuer = authority.trusted().getLast();
            return new ListenerCertificate(context(keys.getPrivate(), own, issuer), issuer, cluster.now());
        }
    }

    /** Whether it is still fresh, and from the CA that new tokens are pinned to. */
    boolean isCurrent(Installation installation) {
        InstantSource clock = InstantSource.system();
        return clock.instant().isBefore(issued.plus(LIFETIME.dividedBy(2)))
                && installation
                        .authority(Purpose.NODES, clock)
                        .trusted()
                        .getLast()
                        .equals(authority);
    }

    static SSLContext context(PrivateKey key, X509Certificate... chain) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("listener", key, new char[0], chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }
}
