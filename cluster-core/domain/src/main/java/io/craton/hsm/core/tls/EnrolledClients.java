package io.craton.hsm.core.tls;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.ChainCheck;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/** Trusts individual client certificates in addition to those of the CAs. Thread-safe. */
public final class EnrolledClients extends ExtendedTrust {
    /** Carries {@link #ISSUER} into the handshake, because the JDK takes the names from certificates. Nothing trusts it. */
    private static final X509Certificate ISSUER_NAME = parse("""
            -----BEGIN CERTIFICATE-----
            MIIBpDCCAUqgAwIBAgIUTk9vmUP5yegXLi5XqAmnQEi/ny0wCgYIKoZIzj0EAwIw
            KDEmMCQGA1UEAwwdQ3JhdG9uIEhTTSBlbnJvbGxlZCBvcGVyYXRvcnMwIBcNMjYx
            MjI2MDk0ODU5WhgPMjEyNjEyMDIwOTQ4NTlaMCgxJjAkBgNVBAMMHUNyYXRvbiBI
            U00gZW5yb2xsZWQgb3BlcmF0b3JzMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
            FmbCglXxhQESIap0+5uRrj3CL+f/RPmRLLUt6nMGXP6PX75CFX68oaCdy4KKv2u+
            mw/tZNvVE5ebO8bi4OkONqNQME4wHQYDVR0OBBYEFCRiKzj7u3WRXEvpcp4NtwLI
            jtRaMB8GA1UdIwQYMBaAFCRiKzj7u3WRXEvpcp4NtwLIjtRaMAwGA1UdEwEB/wQC
            MAAwCgYIKoZIzj0EAwIDSAAwRQIgC5JDg4VMxUCjZUMfnplarWbTBm1h2tHdFsuy
            dz/DRqUCIQCrh3aueC5veIw7Lb0iIHt9upzFz45swLrs06Qa9nl2NQ==
            -----END CERTIFICATE-----
            """);

    /** The same for {@link #APPLICATION_ISSUER}. Clients in Java and Go select certificates as browsers do. */
    private static final X509Certificate APPLICATION_ISSUER_NAME = parse("""
            -----BEGIN CERTIFICATE-----
            MIIBqzCCAVCgAwIBAgIUE4+31PCrVGk5SeFCKNN5szsGfvwwCgYIKoZIzj0EAwIw
            KzEpMCcGA1UEAwwgQ3JhdG9uIEhTTSBlbnJvbGxlZCBhcHBsaWNhdGlvbnMwIBcN
            MjYxMjI4MDQwNzU3WhgPMjEyNjEyMDQwNDA3NTdaMCsxKTAnBgNVBAMMIENyYXRv
            biBIU00gZW5yb2xsZWQgYXBwbGljYXRpb25zMFkwEwYHKoZIzj0CAQYIKoZIzj0D
            AQcDQgAEd9SPcZkAln3Wl5kQxDhus0j0PsJTaK7r06APbkZAhgXdHlOA78sDEIfy
            uwocKMRjDwjETWfU8DHbUHfZlMpkeKNQME4wHQYDVR0OBBYEFNST8zTBUAc6Nqru
            qJjlD4VPgF5RMB8GA1UdIwQYMBaAFNST8zTBUAc6NqruqJjlD4VPgF5RMAwGA1Ud
            EwEB/wQCMAAwCgYIKoZIzj0EAwIDSQAwRgIhAPo0mR2GH/ZCBbpa4Y3U2NQ8sHxI
            2V+3Y8sFmydwu0STAiEA1pQ5GILvlW4cge/5rYT+YZSDncOAzeNfwWG/DhE3k7A=
            -----END CERTIFICATE-----
            """);

    /**
     * The issuer to write into such a certificate. Clients offer only certificates of an issuer that the server names,
     * and Go compares the bytes, so the name must never be encoded again from its text.
     */
    public static final X500Principal ISSUER = ISSUER_NAME.getSubjectX500Principal();

    /** The same for the certificate of an application. It marks its subject as unverified. */
    public static final X500Principal APPLICATION_ISSUER = APPLICATION_ISSUER_NAME.getSubjectX500Principal();

    private final TlsUse use;
    private final Predicate<X509Certificate> isEnrolled;
    private final Consumer<X509Certificate> accepted;

    EnrolledClients(
            TlsUse use,
            X509ExtendedTrustManager authorities,
            Predicate<X509Certificate> isEnrolled,
            Consumer<X509Certificate> accepted) {
        super(authorities);
        this.use = use;
        this.isEnrolled = isEnrolled;
        this.accepted = accepted;
    }

    /**
     * The SHA-256 digest of an application's self-signed certificate, in hexadecimal. Empty if the certificate claims to
     * be from a CA.
     */
    public static Optional<String> applicationFingerprint(X509Certificate certificate) {
        try {
            return certificate.getIssuerX500Principal().getName().equals(APPLICATION_ISSUER.getName())
                    ? Optional.of(Sha256.hex(certificate.getEncoded()))
                    : Optional.empty();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }

    private static X509Certificate parse(String pem) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
        } catch (CertificateException e) {
            throw new IllegalStateException("the built-in certificate is invalid", e);
        }
    }

    @Override
    void check(X509Certificate[] chain, boolean isClient, ChainCheck byAuthorities) throws CertificateException {
        try {
            byAuthorities.run(chain);
        } catch (CertificateException e) {
            if (!isClient || !isEnrolled.test(chain[0])) {
                throw e;
            }
        }
        if (isClient) {
            accepted.accept(chain[0]);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        X509Certificate[] issuers = super.getAcceptedIssuers();
        X509Certificate[] all = Arrays.copyOf(issuers, issuers.length + 1);
        all[issuers.length] = use == TlsUse.ADMIN ? ISSUER_NAME : APPLICATION_ISSUER_NAME;
        return all;
    }
}
