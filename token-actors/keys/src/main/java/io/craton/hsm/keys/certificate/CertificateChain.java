package io.craton.hsm.keys.certificate;

import io.craton.hsm.keys.KeyService;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;

/** One or more X.509 certificates, each followed by its issuer. The caller decides whether it trusts the last one. */
public record CertificateChain(List<X509Certificate> chain) {
    /** Sorts by name, without checking a signature. Certificates that form no chain come in any order, and are then invalid. */
    public static CertificateChain of(List<X509Certificate> all) {
        List<X509Certificate> rest = new ArrayList<>(all);
        List<X509Certificate> chain = new ArrayList<>();
        while (!rest.isEmpty()) {
            X509Certificate next = rest.stream()
                    .filter(one -> rest.stream()
                            .noneMatch(it -> !it.equals(one)
                                    && it.getIssuerX500Principal().equals(one.getSubjectX500Principal())))
                    .findFirst()
                    .orElse(rest.getFirst());
            rest.remove(next);
            chain.add(next);
        }
        return new CertificateChain(List.copyOf(chain));
    }

    /**
     * RFC 5280, section 6.1, and the dates and basic constraints of the last certificate. No revocation list is fetched. This
     * is a slow operation, because it verifies signatures with keys that the caller has chosen.
     */
    public boolean isValidAt(KeyService keys, Instant time) {
        return keys.token().computeSlowly(() -> isValidAt(Date.from(time)));
    }

    private boolean isValidAt(Date at) {
        try {
            chain.getLast().checkValidity(at);
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(chain.getLast(), null)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(at);
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertPath(chain.subList(0, chain.size() - 1)),
                            parameters);
            return chain.size() == 1 || chain.getLast().getBasicConstraints() >= chain.size() - 2;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
