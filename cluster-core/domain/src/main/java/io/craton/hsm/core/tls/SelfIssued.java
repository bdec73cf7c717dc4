package io.craton.hsm.core.tls;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.core.x509.LocalIssuer;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * A short-lived server certificate that a node has issued to itself, with a key that exists only in memory ({@code
 * docs/adr/0037}). The cluster's CA allows this by making the node's own certificate an issuer for the node's names.
 *
 * @param chain the new certificate, followed by the node's own chain
 */
record SelfIssued(List<X509Certificate> chain, PrivateKey key, Instant issued) {

    /** It is replaced after half of this time. */
    static final Duration LIFETIME = Duration.ofDays(90);

    /** A node issues its first certificate before the others have confirmed its clock, which may be ahead. */
    private static final Duration BACKDATING = Duration.ofDays(30);

    private static final int SERIAL_BYTES = 16;

    private static final int DIGITAL_SIGNATURE = 0;

    private static final int CRL_SIGN = 6;
    private static final Pattern COMMON_NAME = Pattern.compile("[A-Za-z0-9.-]{1,64}");

    /** Whether this is the certificate of a node that may issue its own, as opposed to that of an ordinary CA. */
    static boolean isIssuer(X509Certificate certificate) {
        boolean[] usage = certificate.getKeyUsage();
        return certificate.getBasicConstraints() == 0
                && certificate.getExtensionValue(Extensions.NAME_CONSTRAINTS) != null
                && certificate.getExtensionValue(Extensions.SUBJECT_ALT_NAME) != null
                && usage != null
                && usage[DIGITAL_SIGNATURE]
                && !usage[CRL_SIGN];
    }

    /** It has the names of {@code own}, and ends no later. */
    static SelfIssued by(List<X509Certificate> own, PrivateKey signer, KeyPair keys, TlsUse use, Instant now)
            throws GeneralSecurityException {
        X509Certificate issuer = own.getFirst();
        byte[] publicKey = keys.getPublic().getEncoded();
        byte[] encoded = new LocalIssuer(
                        // The key is random, and is certified only once.
                        new BigInteger(1, Sha256.newDigest().digest(publicKey), 0, SERIAL_BYTES),
                        issuer.getSubjectX500Principal(),
                        Collections.max(List.of(
                                now.minus(BACKDATING), issuer.getNotBefore().toInstant())),
                        Collections.min(
                                List.of(now.plus(LIFETIME), issuer.getNotAfter().toInstant())))
                .sign(subject(issuer, use), keys.getPublic(), extensions(issuer, keys.getPublic()), signer);
        var certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        return new SelfIssued(
                Stream.concat(Stream.of(certificate), own.stream()).toList(), keys.getPrivate(), now);
    }

    /**
     * Some products, such as Veeam, look for the server's DNS name in the subject. A subject that equals the issuer would make
     * some clients take the certificate for a root.
     */
    private static X500Principal subject(X509Certificate issuer, TlsUse use) throws CertificateException {
        X500Principal own = issuer.getSubjectX500Principal();
        return AlternativeNames.dnsNames(issuer).stream()
                .filter(it -> COMMON_NAME.matcher(it).matches() && it.contains("."))
                .map(it -> new X500Principal("CN=" + it))
                .filter(it -> !it.equals(own))
                .findFirst()
                .orElseGet(() -> new X500Principal(own.getName() + ",OU=" + use.word()));
    }

    private static List<Octets> extensions(X509Certificate issuer, PublicKey key) throws CertificateException {
        try {
            return List.of(
                    Extensions.END_ENTITY,
                    key instanceof RSAKey ? Extensions.SIGNS_DATA_AND_RECEIVES_KEYS : Extensions.SIGNS_DATA,
                    Extensions.purposes(false, Extensions.SERVER_AUTH),
                    Extensions.subjectKey(key.getEncoded()),
                    Extensions.authorityKey(value(issuer, Extensions.SUBJECT_KEY_ID)
                            .enter(Der.OCTET_STRING)
                            .rest()),
                    Extensions.of(
                            Extensions.SUBJECT_ALT_NAME,
                            false,
                            value(issuer, Extensions.SUBJECT_ALT_NAME).rest()));
        } catch (Der.MalformedException e) {
            throw new CertificateException("the certificate has no key identifier", e);
        }
    }

    private static Der.Reader value(X509Certificate certificate, String extension) throws Der.MalformedException {
        return new Der.Reader(Objects.requireNonNullElse(certificate.getExtensionValue(extension), new byte[0]))
                .enter(Der.OCTET_STRING);
    }

    /** Also after the clock was set back, but never while the node's own certificate is invalid. */
    boolean isDue(Instant now) {
        X509Certificate issuer = chain.get(1);
        return (now.isBefore(issued.minus(BACKDATING)) || now.isAfter(issued.plus(LIFETIME.dividedBy(2))))
                && now.isAfter(issuer.getNotBefore().toInstant())
                && now.isBefore(issuer.getNotAfter().toInstant());
    }

    /**
     * Refuses such certificates from clients and from other nodes. Their issuer chooses their subject, key and dates,
     * so it could otherwise escape the revocation of its key, or pass as somebody else.
     */
    static X509ExtendedTrustManager refusedBy(X509ExtendedTrustManager authorities, TlsUse use) {
        return new ExtendedTrust(authorities) {
            @Override
            void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities)
                    throws CertificateException {
                if ((isClient || use == TlsUse.NODE) && Stream.of(chain).skip(1).anyMatch(SelfIssued::isIssuer)) {
                    throw new CertificateException("the certificate was issued by a node, and not by a CA");
                }
                byAuthorities.run(chain);
            }
        };
    }

    @Override
    public String toString() {
        return "a certificate issued at " + issued;
    }
}
