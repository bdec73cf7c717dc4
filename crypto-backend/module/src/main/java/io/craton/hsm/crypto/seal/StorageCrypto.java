package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.adapter.JdkBackend;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.backend.Kdf;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.BorrowedKey;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.jspecify.annotations.Nullable;

/**
 * The algorithms that protect stored secrets in this process (ADR 49). They come from the JDK, or in approved mode from
 * the validated module, which performs each as a whole. Both read what the other wrote. Thread-safe.
 */
public final class StorageCrypto {
    /** Validated modules refuse shorter passwords (SP 800-132, appendix A.1). */
    public static final int MIN_PASSWORD_BYTES = 14;

    private static final String HMAC = "HmacSHA256";
    private static final String HASH = "SHA-256";
    private static final int HASH_BYTES = 32;
    private static final Backend JDK = new JdkBackend();

    private static volatile Backend backend = JDK;

    private StorageCrypto() {}

    /**
     * Gives this work, and the generation of all random bytes, to a validated module that has passed its self-tests.
     *
     * @param validated null returns to the JDK, which only tests do
     */
    public static void use(@Nullable Backend validated) {
        ModuleRandom.drawFrom(validated == null ? null : validated.random().orElseThrow()::nextBytes);
        backend = validated == null ? JDK : validated;
    }

    /** Whether a validated module does the work. */
    public static boolean isValidated() {
        return backend.isApproved();
    }

    static Backend backend() {
        return backend;
    }

    static byte[] random(int bytes) {
        byte[] target = new byte[bytes];
        ModuleRandom.fill(target);
        return target;
    }

    /** HMAC-SHA256. The key may be empty. */
    public static byte[] authenticate(byte[] key, byte[] message) {
        SecretKey borrowed = hmacKey(key);
        try {
            return hmac(borrowed).doFinal(message);
        } finally {
            backend.release(borrowed);
        }
    }

    static byte[] authenticate(Secret key, byte[] message) {
        return key.withBytes(bytes -> authenticate(bytes, message));
    }

    static SecretKey hmacKey(byte[] key) {
        return BorrowedKey.ofMac(HMAC, key);
    }

    static Mac hmac(SecretKey key) {
        try {
            Mac mac = backend.mac(HMAC);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw failed("HMAC", e);
        }
    }

    /** HKDF-SHA256 (RFC 5869; SP 800-56C). The caller wipes the result. */
    static byte[] hkdf(byte[] keyMaterial, byte[] salt, byte[] info, int length) {
        return derive(
                new Kdf.Hkdf(HASH, true, true, salt.length == 0 ? new byte[HASH_BYTES] : salt, info),
                keyMaterial,
                length);
    }

    /** PBKDF2-HMAC-SHA256 (SP 800-132). The caller wipes the result. */
    public static byte[] pbkdf2(byte[] password, byte[] salt, int iterations, int length) {
        return derive(new Kdf.Pbkdf2(HASH, salt, iterations, () -> true), password, length);
    }

    private static byte[] derive(Kdf kdf, byte[] secret, int length) {
        try {
            return backend.derive(kdf, secret, length);
        } catch (GeneralSecurityException e) {
            throw failed("key derivation", e);
        }
    }

    /** AES-CBC with padding, for file formats that prescribe it. */
    public static Cipher cbc(int mode, byte[] key, byte[] iv) throws GeneralSecurityException {
        Cipher cipher = backend.cipher("AES/CBC/PKCS5Padding");
        cipher.init(mode, new BorrowedKey("AES", key), new IvParameterSpec(iv));
        return cipher;
    }

    /** Encrypts a secret with RSA-OAEP and SHA-256 (SP 800-56B, section 9.2). */
    public static byte[] wrap(PublicKey rsa, byte[] secret) throws GeneralSecurityException {
        if (isValidated()
                && !(rsa instanceof RSAPublicKey key
                        && MechanismPolicy.APPROVED.allowsRsa(key.getModulus(), key.getPublicExponent()))) {
            throw new InvalidKeyException(
                    "approved mode needs an RSA key of 2048, 3072 or 4096 bits, with an exponent of at least 65537");
        }
        return oaep(Cipher.WRAP_MODE, backend.publicKey(Backend.Family.RSA, rsa.getEncoded()))
                .wrap(new BorrowedKey("AES", secret));
    }

    /** Reverses {@link #wrap}. The caller wipes the result. */
    public static byte[] unwrap(PrivateKey rsa, byte[] wrapped) throws GeneralSecurityException {
        byte[] pkcs8 = rsa.getEncoded();
        try {
            PrivateKey parsed = backend.privateKey(Backend.Family.RSA, pkcs8);
            try {
                Key secret = oaep(Cipher.UNWRAP_MODE, parsed).unwrap(wrapped, "AES", Cipher.SECRET_KEY);
                byte[] value = secret.getEncoded();
                UsableKey.destroy(secret);
                return value;
            } finally {
                UsableKey.destroy(parsed);
            }
        } finally {
            Secrets.wipe(pkcs8);
        }
    }

    private static Cipher oaep(int mode, Key key) throws GeneralSecurityException {
        Cipher cipher = backend.cipher("RSA/ECB/OAEPPadding");
        cipher.init(
                mode,
                key,
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        return cipher;
    }

    static IllegalStateException failed(String algorithm, GeneralSecurityException e) {
        return new IllegalStateException(algorithm + " failed in the backend " + backend.name(), e);
    }
}
