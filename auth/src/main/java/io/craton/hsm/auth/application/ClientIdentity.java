package io.craton.hsm.auth.application;

import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.tls.EnrolledClients;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;

/** What a connection proves about its process. The {@link AllowList} decides which application that is. */
public sealed interface ClientIdentity {
    /** @param isOwnUser whether the process could open the socket with mode 0660 */
    record Local(LocalUser user, boolean isOwnUser) implements ClientIdentity {}

    /**
     * The holder of a verified certificate.
     *
     * @param issued the slots that the certificate names
     */
    record Remote(String subject, String commonName, SlotSet issued, String address) implements ClientIdentity {}

    /** The holder of a self-signed certificate. Its subject proves nothing. */
    record Enrolled(String fingerprint, String address) implements ClientIdentity {}

    /**
     * The holder of a certificate that a TLS handshake has accepted.
     *
     * @throws SSLPeerUnverifiedException if its subject cannot name an application
     */
    static ClientIdentity of(X509Certificate certificate, String address) throws SSLPeerUnverifiedException {
        Optional<String> enrolled = EnrolledClients.applicationFingerprint(certificate);
        if (enrolled.isPresent()) {
            return new Enrolled(enrolled.get(), address);
        }
        return new Remote(
                certificate.getSubjectX500Principal().getName(),
                CommonName.of(certificate),
                IssuedSlots.of(certificate),
                address);
    }
}
