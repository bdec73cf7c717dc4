package io.craton.hsm.formats.certificate;

import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.LocalIssuer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;

/** Reads the public key of a certificate request (RFC 2986). The TLS handshake proves its possession. */
public final class RequestedKey {
    private RequestedKey() {}

    /** @throws IllegalArgumentException with a message for the operator */
    public static PublicKey read(String text) throws GeneralSecurityException {
        try {
            byte[] der = PemText.read("CERTIFICATE REQUEST", text)
                    .or(() -> PemText.read("NEW CERTIFICATE REQUEST", text))
                    .orElseThrow(RequestedKey::invalid);
            Der.Reader request = new Der.Reader(der).enter(Der.SEQUENCE).enter(Der.SEQUENCE);
            // The version and the subject.
            request.enter(Der.INTEGER);
            request.enter(Der.SEQUENCE);
            PublicKey key =
                    parse(new X509EncodedKeySpec(request.whole(Der.SEQUENCE).toByteArray()));
            if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < LocalIssuer.RSA_BITS) {
                throw invalid();
            }
            return key;
        } catch (Der.MalformedException | InvalidKeySpecException _) {
            throw invalid();
        }
    }

    private static PublicKey parse(X509EncodedKeySpec encoded) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("RSA").generatePublic(encoded);
        } catch (InvalidKeySpecException _) {
            return KeyFactory.getInstance("EC").generatePublic(encoded);
        }
    }

    private static IllegalArgumentException invalid() {
        return new IllegalArgumentException(
                "the request is not a PEM certificate request for an EC key, or an RSA key of at least "
                        + LocalIssuer.RSA_BITS + " bits");
    }
}
