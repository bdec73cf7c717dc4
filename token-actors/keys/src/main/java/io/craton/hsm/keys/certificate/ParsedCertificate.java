package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PSSParameterSpec;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Date;
import java.util.Optional;

/**
 * An X.509 certificate (RFC 5280). Nothing in it is trusted.
 *
 * @param attributes those of its certificate object, without a label and an ID
 */
public record ParsedCertificate(Attributes attributes, X509Certificate x509) {
    private static final String SUBJECT_KEY_IDENTIFIER = "2.5.29.14";
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

    private static final int MAX_DSA_BITS = 4_096;

    /** That of FIPS 186 for the order of a DSA group and for a public exponent of RSA. */
    private static final int MAX_EXPONENT_BITS = 256;

    private static final int PRIME_CERTAINTY = 100;

    /** Empty if the bytes are not a certificate, or if its key is unfit to verify with. */
    public static Optional<ParsedCertificate> parse(Octets encoded) {
        try {
            X509Certificate x509 = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(encoded.toByteArray()));
            Attributes attributes = KeyTemplates.certificate(encoded.toByteArray()).toBuilder()
                    .put(AttributeType.START_DATE, date(x509.getNotBefore()))
                    .put(AttributeType.END_DATE, date(x509.getNotAfter()))
                    .build();
            return Optional.of(new ParsedCertificate(attributes, x509)).filter(_ -> isUsable(x509.getPublicKey()));
        } catch (CertificateException | Der.MalformedException e) {
            return Optional.empty();
        }
    }

    /**
     * Java verifies with any numbers as a DSA key. A few kilobytes take minutes, and nothing can interrupt that. A modulus
     * that is not positive, or an order that is not prime, causes an {@link ArithmeticException}.
     */
    private static boolean isUsable(PublicKey key) {
        if (key instanceof DSAPublicKey dsa && dsa.getParams() != null) {
            BigInteger modulus = dsa.getParams().getP();
            BigInteger order = dsa.getParams().getQ();
            return modulus.signum() > 0
                    && modulus.bitLength() <= MAX_DSA_BITS
                    && order.signum() > 0
                    && order.bitLength() <= MAX_EXPONENT_BITS
                    && order.isProbablePrime(PRIME_CERTAINTY);
        }
        return !(key instanceof RSAPublicKey rsa) || rsa.getPublicExponent().bitLength() <= MAX_EXPONENT_BITS;
    }

    /** Empty if the object does not contain a certificate. */
    public static Optional<ParsedCertificate> of(TokenObject object) {
        return parse(object.bytes(AttributeType.VALUE));
    }

    static Optional<ParsedCertificate> of(X509Certificate certificate) {
        try {
            return parse(Octets.wrap(certificate.getEncoded()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    private static Octets date(Date time) {
        return KeyDates.encode(LocalDate.ofInstant(time.toInstant(), ZoneOffset.UTC));
    }

    public Octets encoded() {
        return attributes.bytes(AttributeType.VALUE).orElseThrow();
    }

    public String pem() {
        return PemText.of("CERTIFICATE", encoded().toByteArray());
    }

    /** A SubjectPublicKeyInfo, in the form that the key's objects have. */
    public Octets publicKey() {
        return attributes.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
    }

    /** The SHA-1 hash by which Windows and Azure name a certificate. It proves nothing. */
    public byte[] thumbprint() {
        try {
            return MessageDigest.getInstance("SHA-1").digest(encoded().toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }

    public String subject() {
        return x509.getSubjectX500Principal().toString();
    }

    /** The template that stores it under a label and an ID. */
    public Template template(String label, Octets id) {
        return Template.of(
                attributes.toBuilder().putAll(ObjectCreator.identity(label, id)).build());
    }

    /**
     * Whether the key of {@code issuer} has signed this certificate. Two CAs can share a name, so the signature decides.
     * Only if Java lacks its algorithm or curve do the key identifiers decide (section 4.2.1.1).
     */
    public boolean isIssuedBy(ParsedCertificate issuer) {
        if (!x509.getIssuerX500Principal().equals(issuer.x509.getSubjectX500Principal())) {
            return false;
        }
        try {
            Signature verifier = Signature.getInstance(x509.getSigAlgName());
            verifier.initVerify(issuer.x509.getPublicKey());
            if (x509.getSigAlgName().equals("RSASSA-PSS") && x509.getSigAlgParams() != null) {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
                parameters.init(x509.getSigAlgParams());
                verifier.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
            }
            verifier.update(x509.getTBSCertificate());
            return verifier.verify(x509.getSignature());
        } catch (GeneralSecurityException | IOException e) {
            return namesKeyOf(issuer);
        }
    }

    private boolean namesKeyOf(ParsedCertificate issuer) {
        byte[] authority = x509.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
        byte[] subject = issuer.x509.getExtensionValue(SUBJECT_KEY_IDENTIFIER);
        try {
            return authority != null
                    && subject != null
                    && Arrays.equals(
                            new Der.Reader(authority)
                                    .enter(Der.OCTET_STRING)
                                    .enter(Der.SEQUENCE)
                                    .enter(Der.CONTEXT_0_PRIMITIVE)
                                    .rest(),
                            new Der.Reader(subject)
                                    .enter(Der.OCTET_STRING)
                                    .enter(Der.OCTET_STRING)
                                    .rest());
        } catch (Der.MalformedException e) {
            return false;
        }
    }
}
