package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;

/** Reads the public key of a certificate request (RFC 2986). The TLS handshake proves its possession. */
final class RequestedKey {
    private static final int MAX_BYTES = 64 * 1024;

    private RequestedKey() {}

    static PublicKey read(Path file) throws CliException, IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            byte[] der = PemText.read("CERTIFICATE REQUEST", text)
                    .or(() -> PemText.read("NEW CERTIFICATE REQUEST", text))
                    .orElseThrow(() -> invalid(file));
            Der.Reader request = new Der.Reader(der).enter(Der.SEQUENCE).enter(Der.SEQUENCE);
            // The version and the subject.
            var _ = request.enter(Der.INTEGER);
            var _ = request.enter(Der.SEQUENCE);
            PublicKey key =
                    parse(new X509EncodedKeySpec(request.whole(Der.SEQUENCE).toByteArray()));
            if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < LocalIssuer.RSA_BITS) {
                throw invalid(file);
            }
            return key;
        } catch (Der.MalformedException | InvalidKeySpecException _) {
            throw invalid(file);
        }
    }

    private static PublicKey parse(X509EncodedKeySpec encoded) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("RSA").generatePublic(encoded);
        } catch (InvalidKeySpecException _) {
            return KeyFactory.getInstance("EC").generatePublic(encoded);
        }
    }

    private static CliException invalid(Path file) {
        return new CliException(
                ExitCode.USAGE,
                file + " is not a PEM certificate request for an EC key, or an RSA key of at least "
                        + LocalIssuer.RSA_BITS + " bits");
    }
}
