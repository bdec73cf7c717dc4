package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.OperatorId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;

/**
 * The settings for sign-in with client certificates.
 *
 * @param provider the provider name in operator ids
 * @param authorities the trust anchors: CAs that issue the certificates of operators
 * @param revocationLists DER files, one for each root and intermediate CA; their publisher keeps them up to date
 * @param checksRevocation false for CAs that publish no lists; {@code revocationLists} is then not used
 */
public record CertificateSettings(
        String provider, Set<X509Certificate> authorities, List<Path> revocationLists, boolean checksRevocation) {
    public static final int MAX_AUTHORITIES = 32;
    public static final int MAX_REVOCATION_LISTS = 64;

    /** @throws IllegalArgumentException names the invalid setting and the problem */
    public CertificateSettings {
        OperatorId.requireProvider(provider);
        authorities = Set.copyOf(authorities);
        revocationLists = List.copyOf(revocationLists);
        if (authorities.isEmpty() || authorities.size() > MAX_AUTHORITIES) {
            throw new IllegalArgumentException(
                    "authorities: expected 1 to " + MAX_AUTHORITIES + " certificates, found " + authorities.size());
        }
        for (X509Certificate authority : authorities) {
            if (authority.getBasicConstraints() < 0) {
                throw new IllegalArgumentException("authorities: not a certification authority: "
                        + authority.getSubjectX500Principal().getName());
            }
        }
        if ((checksRevocation && revocationLists.isEmpty()) || revocationLists.size() > MAX_REVOCATION_LISTS) {
            throw new IllegalArgumentException("revocation-lists: expected 1 to " + MAX_REVOCATION_LISTS
                    + " DER files, found " + revocationLists.size());
        }
    }

    /** Whether the CA is no longer trusted, or has revoked the certificate. */
    public boolean hasWithdrawn(EnrolledCertificate.Origin origin) throws GeneralSecurityException, IOException {
        return authorities.stream()
                        .noneMatch(it -> it.getSubjectX500Principal().getName().equals(origin.issuer()))
                || new RevocationLists(revocationLists).serials().contains(origin.serial());
    }

    /** Settings that check revocation. */
    public CertificateSettings(String provider, Set<X509Certificate> authorities, List<Path> revocationLists) {
        this(provider, authorities, revocationLists, true);
    }
}
