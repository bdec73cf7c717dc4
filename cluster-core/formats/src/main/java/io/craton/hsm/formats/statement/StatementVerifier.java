package io.craton.hsm.formats.statement;

import io.craton.hsm.core.Octets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Verifies the signature and the certificate chain of a statement, without contacting anyone. Stateless. */
public final class StatementVerifier {
    /** The attestation key's certificate and its CAs. */
    public static final int MAX_CHAIN = 6;

    private static final int KEY_CERT_SIGN = 5;

    /**
     * @param claims a JSON object
     * @param publicKey the SubjectPublicKeyInfo of the statement
     * @param signer the certificate of the attestation key
     */
    public record Verified(String claims, Octets publicKey, X509Certificate signer) {}

    private StatementVerifier() {}

    /**
     * @param certificates the statement, followed by its chain
     * @param trusted CAs, or the certificate of the attestation key itself
     * @param at when the chain must be valid
     */
    public static Verified verify(List<X509Certificate> certificates, List<X509Certificate> trusted, Instant at)
            throws AttestationException {
        if (certificates.isEmpty() || certificates.size() > 1 + MAX_CHAIN) {
            throw new AttestationException("expected a statement and up to " + MAX_CHAIN + " certificates");
        }
        X509Certificate statement = certificates.getFirst();
        String claims = StatementFormat.claims(statement)
                .filter(_ -> StatementFormat.hasPurpose(statement))
                .orElseThrow(() -> new AttestationException("the first certificate is not a statement"));
        List<X509Certificate> path = pathTo(trusted, certificates, at);
        // Otherwise, anyone whose requested extensions the CA copies could get a statement from the CA itself.
        if (!StatementFormat.hasPurpose(path.get(1))) {
            throw new AttestationException(name(path.get(1)) + " lacks the extended key usage "
                    + StatementFormat.PURPOSE + " of attestation keys");
        }
        for (int i = 1; i < path.size(); i++) {
            checkIssuer(path.get(i), i - 1, at);
        }
        validate(path, at);
        return new Verified(claims, Octets.wrap(statement.getPublicKey().getEncoded()), path.get(1));
    }

    /** The certificates up to the first one that a trusted certificate has issued, and that trusted certificate. */
    private static List<X509Certificate> pathTo(
            List<X509Certificate> trusted, List<X509Certificate> certificates, Instant at) throws AttestationException {
        List<X509Certificate> path = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            path.add(certificate);
            Optional<X509Certificate> anchor = trusted.stream()
                    .filter(candidate -> isIssuedBy(certificate, candidate))
                    .max(Comparator.comparing(candidate -> isValid(candidate, at)));
            if (anchor.isPresent()) {
                path.add(anchor.get());
                return path;
            }
        }
        throw new AttestationException("the statement was not signed under a trusted CA");
    }

    public static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The JDK checks none of this for a trust anchor, but OpenSSL does. */
    private static void checkIssuer(X509Certificate issuer, int authoritiesBelow, Instant at)
            throws AttestationException {
        boolean[] usage = issuer.getKeyUsage();
        if (issuer.getBasicConstraints() < 0 || (usage != null && !usage[KEY_CERT_SIGN])) {
            throw new AttestationException(
                    name(issuer) + " may not issue certificates: it needs CA:TRUE and the key usage keyCertSign");
        }
        if (issuer.getBasicConstraints() < authoritiesBelow) {
            throw new AttestationException(name(issuer) + " has a path length that does not allow this subordinate CA");
        }
        if (!isValid(issuer, at)) {
            throw new AttestationException(name(issuer) + " is valid only from "
                    + issuer.getNotBefore().toInstant() + " to "
                    + issuer.getNotAfter().toInstant());
        }
    }

    private static boolean isValid(X509Certificate certificate, Instant at) {
        return !at.isBefore(certificate.getNotBefore().toInstant())
                && !at.isAfter(certificate.getNotAfter().toInstant());
    }

    private static void validate(List<X509Certificate> path, Instant at) throws AttestationException {
        try {
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(path.getLast(), null)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(path.subList(0, path.size() - 1)),
                            parameters);
        } catch (GeneralSecurityException e) {
            throw new AttestationException("the certificate chain is invalid (" + e.getMessage() + ")", e);
        }
    }

    private static String name(X509Certificate certificate) {
        return "the certificate \"" + certificate.getSubjectX500Principal().getName() + "\"";
    }
}
