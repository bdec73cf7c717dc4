package io.craton.hsm.formats.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.core.x509.LocalIssuer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Encodes self-signed client certificates. Invalid input causes an {@link IllegalArgumentException} for the operator. */
public final class SelfSigned {
    private static final int MAX_DAYS = 824;
    private static final int MIN_PASSWORD_LENGTH = 12;
    private static final int SERIAL_BYTES = 16;
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private SelfSigned() {}

    /** A client certificate that the cluster can enrol. */
    public static byte[] certificate(X500Principal issuer, X500Principal subject, KeyPair keys, Duration lifetime)
            throws GeneralSecurityException {
        Instant now = TimeOfDay.CLOCK.instant();
        // A key may be certified several times.
        MessageDigest unique = Sha256.newDigest();
        unique.update(now.toString().getBytes(StandardCharsets.US_ASCII));
        BigInteger serial = new BigInteger(1, unique.digest(keys.getPublic().getEncoded()), 0, SERIAL_BYTES);
        return new LocalIssuer(serial, issuer, now.minus(CLOCK_SKEW), now.plus(lifetime))
                .sign(
                        subject,
                        keys.getPublic(),
                        List.of(Extensions.SIGNS_DATA, Extensions.purposes(false, Extensions.CLIENT_AUTH)),
                        keys.getPrivate());
    }

    public static byte[] pem(String label, byte[] der) {
        return PemText.of(label, der).getBytes(StandardCharsets.US_ASCII);
    }

    public static Duration lifetime(int days) {
        if (days < 1 || days > MAX_DAYS) {
            throw new IllegalArgumentException("the lifetime must be between 1 and " + MAX_DAYS + " days");
        }
        return Duration.ofDays(days);
    }

    public static byte[] pkcs12(String name, KeyPair keys, byte[] certificate, char[] password)
            throws IOException, GeneralSecurityException {
        if (password.length < MIN_PASSWORD_LENGTH) {
            throw new IllegalArgumentException(
                    "the password must have at least " + MIN_PASSWORD_LENGTH + " characters");
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate parsed =
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
        store.setKeyEntry(name, keys.getPrivate(), password, new Certificate[] {parsed});
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password);
        return bytes.toByteArray();
    }
}
