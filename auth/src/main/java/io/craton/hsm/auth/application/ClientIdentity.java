package io.craton.hsm.auth.application;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.tls.EnrolledClients;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The identity of a client process, as its connection proves it. The {@link AllowList} decides which application that
 * is.
 */
public sealed interface ClientIdentity {
    record Local(LocalUser user) implements ClientIdentity {}

    /** The holder of a certificate that a CA has issued. */
    record Remote(String subject, String commonName, String address) implements ClientIdentity {}

    /** The holder of a self-signed certificate. Its subject proves nothing. */
    record Enrolled(String fingerprint, String address, long notAfterMillis, long lifetimeMillis)
            implements ClientIdentity {}

    /** What the client has shown, for the audit log. */
    default String credential() {
        Credential shown = switch (this) {
            case Local it -> new Credential.UnixUser(it.user().name());
            case Remote it -> new Credential.Subject(Printable.shortened(it.subject()));
            case Enrolled it -> new Credential.Enrolled(it.fingerprint());
        };
        return shown.text();
    }

    /**
     * The holder of a certificate that a TLS handshake has accepted.
     *
     * @throws SSLPeerUnverifiedException if its subject cannot name an application
     */
    static ClientIdentity of(X509Certificate certificate, String address) throws SSLPeerUnverifiedException {
        Optional<String> enrolled = EnrolledClients.applicationFingerprint(certificate);
        if (enrolled.isPresent()) {
            long notAfterMillis = certificate.getNotAfter().getTime();
            return new Enrolled(
                    enrolled.get(),
                    address,
                    notAfterMillis,
                    notAfterMillis - certificate.getNotBefore().getTime());
        }
        return new Remote(certificate.getSubjectX500Principal().getName(), CommonName.of(certificate), address);
    }
}
