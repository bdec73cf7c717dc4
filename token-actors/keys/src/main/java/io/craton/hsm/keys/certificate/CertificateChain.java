package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.x509.Der;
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
import java.util.stream.Stream;

/** One or more X.509 certificates, each followed by its issuer. The caller decides whether it trusts the last one. */
public record CertificateChain(List<X509Certificate> chain) {
    /** Of all certificates together. Java compares every name with every name constraint, which takes quadratic time. */
    public static final int MAX_BYTES = 64 << 10;

    private static final int MAX_POLICY_PATHS = 100_000;
    private static final String POLICIES = "2.5.29.32";
    private static final String POLICY_MAPPINGS = "2.5.29.33";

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
     *
     * @throws Refusal if the chain has more than {@link #MAX_BYTES}
     */
    public boolean isValidAt(KeyService keys, Instant time) {
        if (parsed().mapToLong(it -> it.encoded().length()).sum() > MAX_BYTES) {
            throw Refusal.malformed("The certificates of a chain can have " + MAX_BYTES + " bytes together.");
        }
        return keys.token().computeSlowly(() -> isValidAt(Date.from(time)));
    }

    /** Whether the caller sees a stored copy of one of the certificates that is deactivated or compromised. */
    public boolean isRevoked(KeyService keys) {
        return parsed().anyMatch(new KeyCertificates(keys)::isRevoked);
    }

    private Stream<ParsedCertificate> parsed() {
        return chain.stream().map(it -> ParsedCertificate.of(it).orElseThrow());
    }

    /** Each policy and each mapping of a certificate can multiply the tree of RFC 5280, section 6.1.2 (RFC 9618). */
    private double policyPaths() throws Der.MalformedException {
        double paths = 1;
        for (X509Certificate certificate : chain) {
            paths *= 1 + entries(certificate, POLICIES) + entries(certificate, POLICY_MAPPINGS);
        }
        return paths;
    }

    private static int entries(X509Certificate certificate, String extension) throws Der.MalformedException {
        byte[] value = certificate.getExtensionValue(extension);
        int count = 0;
        if (value != null) {
            for (Der.Reader all = new Der.Reader(value).enter(Der.OCTET_STRING).enter(Der.SEQUENCE);
                    all.hasMore();
                    count++) {
                all.enter(Der.SEQUENCE);
            }
        }
        return count;
    }

    private boolean isValidAt(Date at) {
        try {
            if (policyPaths() > MAX_POLICY_PATHS) {
                return false;
            }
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
        } catch (GeneralSecurityException | Der.MalformedException _) {
            return false;
        }
    }
}
