package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Collection;
import java.util.Optional;
import javax.crypto.KEM;
import javax.security.auth.DestroyFailedException;

/**
 * Creates and opens {@link KeyLock}s. The key pair is one of ML-KEM-1024 (FIPS 203), so that a stolen key file also
 * resists a quantum computer. Like all sealing, it uses the JDK's provider. Stateless.
 */
public final class KeyLocks {
    private static final String ALGORITHM = "ML-KEM-1024";
    private static final String PROVIDER = "SunJCE";
    private static final byte[] SHARES_INFO = "craton-hsm key lock v1".getBytes(StandardCharsets.US_ASCII);

    /** @param key 32 random bytes, which the caller closes */
    record Encapsulated(Secret key, Octets ciphertext) {}

    private KeyLocks() {}

    /** Takes as long as {@link PinWrap} does. */
    public static KeyLock withPassphrase(Secret passphrase, int iterations) {
        KeyPair pair = generate();
        try (Secret privateKey = take(pair.getPrivate())) {
            PinWrap.WrappedKey wrapped = PinWrap.JDK.wrapSecret(privateKey, passphrase, iterations);
            return new KeyLock.Passphrase(
                    Octets.wrap(pair.getPublic().getEncoded()), wrapped.blob(), wrapped.salt(), iterations);
        }
    }

    /** @throws InvalidShareException unless the shares are valid and reach the threshold */
    public static KeyLock withShares(ShareSet set, Collection<Share> shares) throws InvalidShareException {
        KeyPair pair = generate();
        Octets publicKey = Octets.wrap(pair.getPublic().getEncoded());
        try (Secret privateKey = take(pair.getPrivate());
                Secret key = keyOf(set, shares, publicKey)) {
            return new KeyLock.Shares(publicKey, OneTimeSeal.seal(key, privateKey, set.encoded()), set);
        }
    }

    /** The private key, or empty if the passphrase is wrong. */
    static Optional<Secret> open(KeyLock.Passphrase lock, Secret passphrase) {
        return PinWrap.JDK.unwrapSecret(
                new PinWrap.WrappedKey(lock.salt(), lock.iterations(), lock.encryptedPrivateKey()), passphrase);
    }

    /** The private key, or empty if the lock is damaged. */
    static Optional<Secret> open(KeyLock.Shares lock, Collection<Share> shares) throws InvalidShareException {
        try (Secret key = keyOf(lock.set(), shares, lock.publicKey())) {
            return OneTimeSeal.open(key, lock.encryptedPrivateKey(), lock.set().encoded());
        }
    }

    /** The public key is the salt, so that each lock of the same shares has its own key. */
    private static Secret keyOf(ShareSet set, Collection<Share> shares, Octets publicKey) throws InvalidShareException {
        byte[] secret = set.combine(shares);
        try {
            return SecretMemory.ofProcess()
                    .take(Hkdf.derive(secret, publicKey.toByteArray(), SHARES_INFO, ClusterKey.BYTES));
        } finally {
            Secrets.wipe(secret);
        }
    }

    /** The pair is tested, because a file that is encrypted to a faulty key could never be opened. */
    private static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM, PROVIDER);
            generator.initialize(NamedParameterSpec.ML_KEM_1024, ModuleRandom.secure());
            KeyPair pair = generator.generateKeyPair();
            Encapsulated trial = encapsulate(Octets.wrap(pair.getPublic().getEncoded()));
            try (Secret sent = trial.key();
                    Secret received = decapsulate(pair.getPrivate(), trial.ciphertext())) {
                if (!Secrets.equal(sent, received)) {
                    throw new IllegalStateException("the new key pair failed its consistency test");
                }
            }
            return pair;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no ML-KEM", e);
        }
    }

    static Encapsulated encapsulate(Octets publicKey) {
        try {
            KEM.Encapsulated result = KEM.getInstance(ALGORITHM, PROVIDER)
                    .newEncapsulator(
                            KeyFactory.getInstance(ALGORITHM, PROVIDER)
                                    .generatePublic(new X509EncodedKeySpec(publicKey.toByteArray())),
                            ModuleRandom.secure())
                    .encapsulate();
            return new Encapsulated(
                    SecretMemory.ofProcess().take(result.key().getEncoded()), Octets.wrap(result.encapsulation()));
        } catch (GeneralSecurityException e) {
            throw new ClusterKeyException("the public key for cluster key files is invalid", e);
        }
    }

    /** Empty if the ciphertext is malformed. A modified ciphertext gives a different key. */
    static Optional<Secret> decapsulate(Secret privateKey, Octets ciphertext) {
        return privateKey.withBytes(encoded -> {
            try {
                PrivateKey key =
                        KeyFactory.getInstance(ALGORITHM, PROVIDER).generatePrivate(new PKCS8EncodedKeySpec(encoded));
                try {
                    return Optional.of(decapsulate(key, ciphertext));
                } finally {
                    destroy(key);
                }
            } catch (GeneralSecurityException e) {
                return Optional.empty();
            }
        });
    }

    private static Secret decapsulate(PrivateKey key, Octets ciphertext) throws GeneralSecurityException {
        return SecretMemory.ofProcess()
                .take(KEM.getInstance(ALGORITHM, PROVIDER)
                        .newDecapsulator(key)
                        .decapsulate(ciphertext.toByteArray())
                        .getEncoded());
    }

    private static Secret take(PrivateKey key) {
        try {
            return SecretMemory.ofProcess().take(key.getEncoded());
        } finally {
            destroy(key);
        }
    }

    private static void destroy(PrivateKey key) {
        try {
            key.destroy();
        } catch (DestroyFailedException e) {
            throw new IllegalStateException("this JDK cannot wipe an ML-KEM key", e);
        }
    }
}
