package io.craton.hsm.core.tls;

import io.craton.hsm.core.Sha256;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * What a certificate of the nodes' CA says about its holder. {@link MemberKeys} decides which node that is.
 *
 * @param names the subject alternative names; empty if they cannot be read
 * @param key the SHA-256 digest of the SubjectPublicKeyInfo, in lower-case hexadecimal
 * @param issuedSeconds the start of the certificate's validity, in seconds since the epoch
 */
public record NodeCredential(Set<String> names, String key, long issuedSeconds) {
    public NodeCredential {
        names = Set.copyOf(names);
    }

    public static NodeCredential of(X509Certificate certificate) {
        return new NodeCredential(
                names(certificate),
                Sha256.hex(certificate.getPublicKey().getEncoded()),
                certificate.getNotBefore().toInstant().getEpochSecond());
    }

    /** The credential of the other side of a connection. */
    public static NodeCredential ofPeer(SSLSession session) throws SSLPeerUnverifiedException {
        return of((X509Certificate) session.getPeerCertificates()[0]);
    }

    private static Set<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            return alternatives == null
                    ? Set.of()
                    : alternatives.stream()
                            .map(entry -> entry.get(1))
                            .filter(String.class::isInstance)
                            .map(String.class::cast)
                            .collect(Collectors.toSet());
        } catch (CertificateParsingException e) {
            return Set.of(); // belongs to no node
        }
    }
}
