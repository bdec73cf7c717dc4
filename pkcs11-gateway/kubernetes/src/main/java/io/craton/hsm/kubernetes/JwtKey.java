package io.craton.hsm.kubernetes;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.kms.rpc.v1.Hash;
import io.craton.hsm.kms.rpc.v1.Jwk;
import io.craton.hsm.kms.rpc.v1.SignatureScheme;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;

/** The public key of one version of the signing key. */
record JwtKey(Algorithm algorithm, PublicKey publicKey) {
    private static final int MIN_RSA_BITS = 2_048;

    /** The algorithms of RFC 7518 that Kubernetes accepts. */
    enum Algorithm {
        RS256(SignatureScheme.RSA_PKCS1, Hash.SHA_256, "SHA256withRSA"),
        ES256(SignatureScheme.ECDSA_RAW, Hash.SHA_256, "SHA256withECDSAinP1363Format"),
        ES384(SignatureScheme.ECDSA_RAW, Hash.SHA_384, "SHA384withECDSAinP1363Format"),
        ES512(SignatureScheme.ECDSA_RAW, Hash.SHA_512, "SHA512withECDSAinP1363Format");

        final SignatureScheme scheme;
        final Hash hash;
        private final String javaName;

        Algorithm(SignatureScheme scheme, Hash hash, String javaName) {
            this.scheme = scheme;
            this.hash = hash;
            this.javaName = javaName;
        }
    }

    static JwtKey of(Jwk jwk) {
        try {
            if (jwk.getKty().equals("RSA") && number(jwk.getN()).bitLength() >= MIN_RSA_BITS) {
                RSAPublicKeySpec spec = new RSAPublicKeySpec(number(jwk.getN()), number(jwk.getE()));
                return new JwtKey(Algorithm.RS256, KeyFactory.getInstance("RSA").generatePublic(spec));
            }
            return switch (jwk.getCrv()) {
                case "P-256" -> new JwtKey(Algorithm.ES256, point(jwk));
                case "P-384" -> new JwtKey(Algorithm.ES384, point(jwk));
                case "P-521" -> new JwtKey(Algorithm.ES512, point(jwk));
                default ->
                    throw Replies.unusable("The signing key must be P-256, P-384, P-521, or RSA with at least "
                            + MIN_RSA_BITS + " bits.");
            };
        } catch (GeneralSecurityException e) {
            throw Replies.unusable("The public key is not valid: " + e.getMessage());
        }
    }

    private static PublicKey point(Jwk jwk) throws GeneralSecurityException {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(new ECGenParameterSpec("NIST " + jwk.getCrv()));
        ECPoint point = new ECPoint(number(jwk.getX()), number(jwk.getY()));
        return KeyFactory.getInstance("EC")
                .generatePublic(new ECPublicKeySpec(point, curve.getParameterSpec(ECParameterSpec.class)));
    }

    private static BigInteger number(String text) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(text));
    }

    static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The ID that Kubernetes gives to a key file, so that tokens stay valid when that key is imported. */
    String id() {
        return base64Url(Sha256.newDigest().digest(publicKey.getEncoded()));
    }

    /** The first part of a JWT. */
    String header() {
        String json = "{\"alg\":\"%s\",\"kid\":\"%s\",\"typ\":\"JWT\"}".formatted(algorithm, id());
        return base64Url(json.getBytes(StandardCharsets.UTF_8));
    }

    boolean verifies(ByteString message, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(algorithm.javaName);
            verifier.initVerify(publicKey);
            verifier.update(message.asReadOnlyByteBuffer());
            return verifier.verify(signature);
        } catch (GeneralSecurityException _) {
            // The signature is from a key of another size.
            return false;
        }
    }
}
