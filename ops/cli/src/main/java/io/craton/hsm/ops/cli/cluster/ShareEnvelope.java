package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.crypto.seal.StorageCrypto;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.RSAKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * A share, encrypted to the public key of its custodian. With RSA, the content is one block of OAEP with SHA-256, which
 * a smart card can decrypt. With other keys, it is a key encapsulation (RFC 9180, section 4.1, or FIPS 203), followed by
 * the output of AES-256-GCM under that key.
 *
 * @param keyType one of {@link #KEY_TYPES}
 * @param isApproved whether a validated module has encrypted it, and must therefore decrypt it
 */
record ShareEnvelope(String keyType, boolean isApproved, Octets content) {
    /** The JDK's names. */
    static final List<String> KEY_TYPES = List.of("RSA", "EC", "XDH", "ML-KEM");

    private static final String LABEL = "CRATON SHARE FOR ";
    private static final String APPROVED = " IN APPROVED MODE";
    private static final int MIN_RSA_BITS = 2048;
    private static final int AES_KEY_BYTES = 32;
    private static final int CODE_BYTES = 8;

    /** Whether this is the first line of an envelope. Does not copy the line, which may be a secret. */
    static boolean beginsWith(char[] line) {
        char[] header = ("-----BEGIN " + LABEL).toCharArray();
        return line.length >= header.length
                && CharBuffer.wrap(line, 0, header.length).equals(CharBuffer.wrap(header));
    }

    static ShareEnvelope seal(Share share, PublicKey custodian) throws GeneralSecurityException {
        byte[] text = share.text();
        try {
            return new ShareEnvelope(
                    custodian.getAlgorithm(), StorageCrypto.isValidated(), Octets.wrap(encrypt(text, custodian)));
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    /** Checks that a share can be encrypted to this key, in the current mode of the process. */
    static void requireUsable(PublicKey custodian) throws GeneralSecurityException {
        encrypt(new byte[ShareSet.SECRET_BYTES], custodian);
    }

    private static byte[] encrypt(byte[] text, PublicKey custodian) throws GeneralSecurityException {
        if (custodian instanceof RSAKey rsa) {
            if (rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                throw new InvalidKeyException("an RSA key needs at least " + MIN_RSA_BITS + " bits");
            }
            return StorageCrypto.wrap(custodian, text);
        }
        if (StorageCrypto.isValidated()) {
            throw new InvalidKeyException("approved mode encrypts shares only to RSA keys");
        }
        KEM.Encapsulated key = kem(custodian).newEncapsulator(custodian).encapsulate(0, AES_KEY_BYTES, "AES");
        byte[] encrypted = gcm(Cipher.ENCRYPT_MODE, key.key()).doFinal(text);
        return ByteBuffer.allocate(key.encapsulation().length + encrypted.length)
                .put(key.encapsulation())
                .put(encrypted)
                .array();
    }

    /** The caller closes the share. */
    Share open(PrivateKey custodian) throws GeneralSecurityException, InvalidShareException {
        byte[] text = decrypt(content.toByteArray(), custodian);
        try {
            return Share.parse(text);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private static byte[] decrypt(byte[] bytes, PrivateKey custodian) throws GeneralSecurityException {
        if (custodian instanceof RSAKey) {
            return StorageCrypto.unwrap(custodian, bytes);
        }
        KEM.Decapsulator decapsulator = kem(custodian).newDecapsulator(custodian);
        int at = Math.min(decapsulator.encapsulationSize(), bytes.length);
        SecretKey key = decapsulator.decapsulate(Arrays.copyOf(bytes, at), 0, AES_KEY_BYTES, "AES");
        return gcm(Cipher.DECRYPT_MODE, key).doFinal(bytes, at, bytes.length - at);
    }

    private static KEM kem(Key key) throws GeneralSecurityException {
        return KEM.getInstance(key.getAlgorithm().equals("ML-KEM") ? "ML-KEM" : "DHKEM");
    }

    /** The key is used once, so the initialisation vector can be constant. */
    private static Cipher gcm(int mode, SecretKey key) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(128, new byte[12]));
        return cipher;
    }

    private static String label(String keyType, boolean isApproved) {
        return LABEL + keyType + (isApproved ? APPROVED : "");
    }

    String pem() {
        return PemText.of(label(keyType, isApproved), content.toByteArray());
    }

    /** @throws IllegalArgumentException if the text is not the result of {@link #pem} */
    static ShareEnvelope parse(String pem) {
        boolean isApproved = pem.contains(APPROVED);
        return KEY_TYPES.stream()
                .flatMap(type -> PemText.read(label(type, isApproved), pem)
                        .map(content -> new ShareEnvelope(type, isApproved, Octets.wrap(content)))
                        .stream())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("not an encrypted share"));
    }

    /** A code that shows possession of the share without revealing it. */
    static String confirmation(Share share) {
        byte[] text = share.text();
        try {
            MessageDigest digest = Sha256.newDigest();
            digest.update("craton share confirmation v1".getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(digest.digest(text), 0, CODE_BYTES);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }
}
