package io.craton.hsm.ops.cli;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.core.x509.LocalIssuer;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Throwaway certificates for {@link AdminTraining}. Nothing but the training trusts them. */
public final class TrainingCertificates {
    public static final String AUTHORITY = "ca.pem";

    /** The DNS name n1 and the address 127.0.0.1. */
    private static final Octets NAMES = Octets.ofHex("300a82026e3187047f000001");

    private static final X500Principal ISSUER = new X500Principal("CN=Training CA");

    private TrainingCertificates() {}

    /** Writes the {@link #AUTHORITY}, and a certificate and key that serve as both server and client. */
    public static ClientKey write(Path directory) throws IOException, GeneralSecurityException {
        KeyPair authority = LocalIssuer.newKeyPair();
        KeyPair holder = LocalIssuer.newKeyPair();
        byte[] root = certificate(
                ISSUER,
                authority,
                authority,
                List.of(
                        Extensions.AUTHORITY,
                        Extensions.SIGNS_CERTIFICATES,
                        Extensions.of(Extensions.SUBJECT_KEY_ID, false, Der.element(Der.OCTET_STRING, new byte[1]))));
        byte[] leaf = certificate(
                new X500Principal("CN=n1"),
                holder,
                authority,
                List.of(
                        Extensions.SIGNS_DATA,
                        Extensions.purposes(false, Extensions.SERVER_AUTH, Extensions.CLIENT_AUTH),
                        Extensions.of(Extensions.SUBJECT_ALT_NAME, false, NAMES.toByteArray()),
                        Extensions.authorityKey(new byte[1])));
        pem(directory.resolve(AUTHORITY), "CERTIFICATE", root);
        return new ClientKey(
                pem(directory.resolve("holder.pem"), "CERTIFICATE", leaf),
                pem(
                        directory.resolve("holder.key"),
                        "PRIVATE KEY",
                        holder.getPrivate().getEncoded()));
    }

    private static byte[] certificate(X500Principal subject, KeyPair holder, KeyPair authority, List<Octets> extensions)
            throws GeneralSecurityException {
        return new LocalIssuer(BigInteger.ONE, ISSUER, Instant.EPOCH, CertificateWriter.NO_EXPIRY)
                .sign(subject, holder.getPublic(), extensions, authority.getPrivate());
    }

    private static Path pem(Path file, String label, byte[] der) throws IOException {
        return Files.writeString(file, PemText.of(label, der));
    }
}
