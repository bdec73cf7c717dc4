package io.craton.hsm.auth.application;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Extracts the application name from a certificate: the single common name of its subject. */
public final class CommonName {
    /** The upper bound of a common name (X.520, ub-common-name). */
    static final int MAX_CHARACTERS = 64;

    private CommonName() {}

    /** @throws SSLPeerUnverifiedException if there is not exactly one common name, or it is not safe to log */
    public static String of(X509Certificate certificate) throws SSLPeerUnverifiedException {
        return in(certificate.getSubjectX500Principal().getName())
                .orElseThrow(() -> new SSLPeerUnverifiedException(
                        "the certificate subject must have exactly one valid common name"));
    }

    /** Empty if {@link #of} would refuse a certificate with this subject (RFC 2253). */
    static Optional<String> in(String subject) {
        try {
            List<String> names = new LdapName(subject)
                    .getRdns().stream()
                            .filter(rdn -> rdn.size() == 1 && rdn.getType().equalsIgnoreCase("CN"))
                            .map(Rdn::getValue)
                            .map(String::valueOf)
                            .toList();
            return names.size() == 1 ? Optional.of(names.getFirst()).filter(CommonName::isUsable) : Optional.empty();
        } catch (InvalidNameException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean isUsable(String name) {
        return !name.isBlank()
                && name.length() <= MAX_CHARACTERS
                && name.chars().noneMatch(Character::isISOControl);
    }
}
