package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** The key of a CA, which signs certificates and revocation lists (RFC 5280). Bouncy Castle only encodes them. */
final class Signer {
    /** Everything is valid from this long ago, so that a machine whose clock is behind accepts it. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final int SERIAL_BITS = 158;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509Certificate certificate;
    private final PrivateKey key;

    Signer(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** @param levels how many issuers there may be below the new CA */
    static X509Certificate selfSigned(String name, int levels, KeyPair keys, Instant now, Instant end) {
        X500Name subject = new Subject(name, List.of()).encoded();
        try {
            X509v3CertificateBuilder builder = builder(subject, subject, keys.getPublic(), now, end)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(levels))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return Pem.certificate(builder.build(signer(keys.getPrivate())).getEncoded());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new SetupException("cannot create the certificate of " + name + ": " + e.getMessage(), e);
        }
    }

    /**
     * A certificate for a TLS client. If it has {@code hosts}, it is also valid for a TLS server.
     *
     * @param renewsItself whether its holder may issue certificates for these hosts, if this CA allows subordinates
     */
    X509Certificate issue(
            Subject subject, List<String> hosts, boolean renewsItself, PublicKey publicKey, Instant now, Instant end) {
        boolean isIssuer = renewsItself && certificate.getBasicConstraints() > 0;
        KeyPurposeId[] purposes = hosts.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        try {
            X509v3CertificateBuilder builder = builder(name(), subject.encoded(), publicKey, now, end)
                    .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier())
                    .addExtension(
                            Extension.basicConstraints,
                            true,
                            isIssuer ? new BasicConstraints(0) : new BasicConstraints(false))
                    .addExtension(
                            Extension.keyUsage,
                            true,
                            new KeyUsage(KeyUsage.digitalSignature | (isIssuer ? KeyUsage.keyCertSign : 0)))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            if (!hosts.isEmpty()) {
                GeneralName[] names =
                        hosts.stream().map(Signer::alternativeName).toArray(GeneralName[]::new);
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            }
            if (isIssuer) {
                // Not critical, because small TLS libraries would refuse the chain. The others enforce it anyway.
                builder.addExtension(Extension.nameConstraints, false, onlyFor(hosts));
            }
            return Pem.certificate(builder.build(signer(key)).getEncoded());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new SetupException("cannot create the certificate of " + subject.name() + ": " + e.getMessage(), e);
        }
    }

    /** A kind of name that is not listed would be unrestricted (RFC 5280, section 4.2.1.10). */
    private static NameConstraints onlyFor(List<String> hosts) {
        boolean hasAddress = hosts.stream().anyMatch(IPAddress::isValid);
        return new NameConstraints(
                hosts.stream()
                        .map(host -> IPAddress.isValid(host)
                                ? only(InetAddress.ofLiteral(host))
                                : new GeneralSubtree(alternativeName(host)))
                        .toArray(GeneralSubtree[]::new),
                hasAddress ? null : new GeneralSubtree[] {addresses(new byte[2 * 4]), addresses(new byte[2 * 16])});
    }

    private static GeneralSubtree only(InetAddress host) {
        byte[] address = host.getAddress();
        byte[] range = Arrays.copyOf(address, 2 * address.length);
        Arrays.fill(range, address.length, range.length, (byte) 0xff);
        return addresses(range);
    }

    /** @param range an address and its mask */
    private static GeneralSubtree addresses(byte[] range) {
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(range)));
    }

    /** A list, in DER, of those of the {@code records} that are revoked. It is valid as long as the CA. */
    byte[] revocationList(List<Issued> records, BigInteger number, Instant now) {
        X509v2CRLBuilder builder = new X509v2CRLBuilder(name(), Date.from(now.minus(CLOCK_SKEW)));
        builder.setNextUpdate(certificate.getNotAfter());
        for (Issued each : records) {
            Instant revoked = each.revoked();
            if (revoked != null) {
                builder.addCRLEntry(each.serial(), Date.from(revoked.minus(CLOCK_SKEW)), CRLReason.unspecified);
            }
        }
        try {
            return builder.addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier())
                    .addExtension(Extension.cRLNumber, false, new CRLNumber(number))
                    .build(signer(key))
                    .getEncoded();
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new SetupException("cannot create a revocation list: " + e.getMessage(), e);
        }
    }

    Instant expires() {
        return certificate.getNotAfter().toInstant();
    }

    private X500Name name() {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private AuthorityKeyIdentifier keyIdentifier() throws GeneralSecurityException {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        SubjectKeyIdentifier own = extension == null
                ? new JcaX509ExtensionUtils().createSubjectKeyIdentifier(certificate.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                        ASN1OctetString.getInstance(extension).getOctets());
        return new AuthorityKeyIdentifier(own.getKeyIdentifier());
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey publicKey, Instant now, Instant end)
            throws IOException, GeneralSecurityException {
        SubjectPublicKeyInfo encoded = SubjectPublicKeyInfo.getInstance(publicKey.getEncoded());
        BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS);
        return new X509v3CertificateBuilder(
                        issuer, serial, Date.from(now.minus(CLOCK_SKEW)), Date.from(end), subject, encoded)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(encoded));
    }

    private static GeneralName alternativeName(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
        return new JcaContentSignerBuilder(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA")
                .build(key);
    }
}
