package io.craton.hsm.ops.cli;

import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.ops.cli.ConnectionSettings.ClientKey;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import javax.security.auth.x500.X500Principal;

/** Throwaway certificates for {@link AdminTraining}. Nothing but the training trusts them. */
final class TrainingCertificates {
    static final String AUTHORITY = "ca.pem";

    // Extensions of the kinds that a cluster's certificates have.
    private static final String IS_AUTHORITY = "300f0603551d130101ff040530030101ff";
    private static final String SIGNS_CERTIFICATES = "300e0603551d0f0101ff040403020106";
    private static final String SERVER_AND_CLIENT = "301d0603551d250416301406082b0601050507030106082b06010505070302";
    private static final String NAME_N1_ADDRESS_LOOPBACK = "30130603551d11040c300a82026e3187047f000001";
    private static final String SUBJECT_KEY_1 = "300a0603551d0e0403040101";
    private static final String AUTHORITY_KEY_1 = "300c0603551d2304053003800101";

    private static final X500Principal ISSUER = new X500Principal("CN=Training CA");

    private TrainingCertificates() {}

    /** Writes the {@link #AUTHORITY}, and a certificate and key that serve as both server and client. */
    static ClientKey write(Path directory) throws IOException, GeneralSecurityException {
        KeyPair authority = CertificateWriter.newKeyPair();
        KeyPair holder = CertificateWriter.newKeyPair();
        byte[] root = certificate(ISSUER, authority, authority, IS_AUTHORITY + SIGNS_CERTIFICATES + SUBJECT_KEY_1);
        byte[] leaf = certificate(
                new X500Principal("CN=n1"),
                holder,
                authority,
                CertificateWriter.SIGNS_DATA + SERVER_AND_CLIENT + NAME_N1_ADDRESS_LOOPBACK + AUTHORITY_KEY_1);
        pem(directory.resolve(AUTHORITY), "CERTIFICATE", root);
        return new ClientKey(
                pem(directory.resolve("holder.pem"), "CERTIFICATE", leaf),
                pem(
                        directory.resolve("holder.key"),
                        "PRIVATE KEY",
                        holder.getPrivate().getEncoded()));
    }

    private static byte[] certificate(X500Principal subject, KeyPair holder, KeyPair authority, String extensions)
            throws GeneralSecurityException {
        return new CertificateWriter(BigInteger.ONE, ISSUER, Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"))
                .sign(subject, holder.getPublic(), extensions, authority.getPrivate());
    }

    private static Path pem(Path file, String label, byte[] der) throws IOException {
        return Files.writeString(file, PemText.of(label, der));
    }
}
