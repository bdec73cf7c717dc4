package io.craton.hsm.crypto.seal;

import io.craton.hsm.crypto.memory.BorrowedKey;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * The primitives for sealing, always from the JDK's provider. Sealing must work before a module is open, and every node
 * must be able to open the blobs of the others, whatever backends they have.
 */
final class Jca {
    private static final String PROVIDER = "SunJCE";
    private static final String HMAC = "HmacSHA256";

    /** One cipher per thread. It is reinitialised for every message anyway, because each has its own nonce. */
    private static final ThreadLocal<Cipher> GCM = ThreadLocal.withInitial(() -> {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding", PROVIDER);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no AES-GCM", e);
        }
    });

    private Jca() {}

    static Cipher gcm() {
        return GCM.get();
    }

    static byte[] random(int bytes) {
        byte[] target = new byte[bytes];
        ModuleRandom.fill(target);
        return target;
    }

    static Mac hmac(byte[] key) {
        return hmac(hmacKey(key));
    }

    /** The bytes as a key of HMAC-SHA256. They may be empty: HMAC pads a key with zeros (FIPS 198-1, section 4). */
    static SecretKey hmacKey(byte[] key) {
        return new BorrowedKey(HMAC, key.length == 0 ? new byte[1] : key);
    }

    static Mac hmac(SecretKey key) {
        try {
            Mac mac = Mac.getInstance(HMAC, PROVIDER);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw unexpected(e);
        }
    }

    private static IllegalStateException unexpected(GeneralSecurityException e) {
        return new IllegalStateException(
                e instanceof InvalidKeyException ? "the provider rejected a valid key" : "this JDK has no HMAC", e);
    }
}
