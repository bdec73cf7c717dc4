package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Issues certificates with a P-256 or RSA key that was generated on this machine. */
public record LocalIssuer(BigInteger serial, X500Principal issuer, Instant notBefore, Instant notAfter) {

    /** The size that every appliance accepts. */
    public static final int RSA_BITS = 2048;

    private static final Octets SHA256_WITH_RSA = Octets.ofHex("300d06092a864886f70d01010b0500");

    /** A key on P-256. */
    public static KeyPair newKeyPair() throws GeneralSecurityException {
        return generate("EC", 256);
    }

    public static KeyPair newRsaKeyPair() throws GeneralSecurityException {
        return generate("RSA", RSA_BITS);
    }

    private static KeyPair generate(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    public byte[] sign(X500Principal subject, PublicKey key, List<Octets> extensions, PrivateKey signer)
            throws GeneralSecurityException {
        return signed(
                new CertificateWriter(serial, algorithm(signer), issuer, notBefore, notAfter)
                        .toBeSigned(subject, key.getEncoded(), extensions),
                signer);
    }

    /** The AlgorithmIdentifier of the signatures that {@link #signed} makes with this key. */
    public static Octets algorithm(PrivateKey signer) {
        return isRsa(signer) ? SHA256_WITH_RSA : CertificateWriter.ECDSA_WITH_SHA256;
    }

    /** Completes a certificate or a revocation list with its signature. */
    public static byte[] signed(byte[] toBeSigned, PrivateKey signer) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(isRsa(signer) ? "SHA256withRSA" : "SHA256withECDSA");
        signature.initSign(signer);
        signature.update(toBeSigned);
        return CertificateWriter.signed(toBeSigned, algorithm(signer), signature.sign());
    }

    private static boolean isRsa(PrivateKey key) {
        return key.getAlgorithm().equals("RSA");
    }
}
