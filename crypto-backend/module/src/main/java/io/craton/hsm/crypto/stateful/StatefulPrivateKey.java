package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.SignatureException;
import java.util.Objects;

/**
 * An HSS or XMSS private key without its state: the caller chooses the index of each signature, and must never choose
 * one twice. Thread-safe.
 */
public final class StatefulPrivateKey implements OctetKey, PrivateKey {

    private static final long serialVersionUID = 1L;

    private final transient StatefulScheme scheme;
    private final transient Hypertree hypertree;
    private final transient Octets publicKey;
    private final transient OctetKey.Verifying verifier;
    private final transient TreeCache trees;

    /** Guarded by this, like {@link #destroyed}. */
    private final transient byte[] secret;

    private boolean destroyed;

    /**
     * @param secret the key material, which is copied
     * @param verifier the public key, which checks each new signature
     */
    public StatefulPrivateKey(
            StatefulScheme scheme, byte[] secret, Octets publicKey, OctetKey.Verifying verifier, TreeCache trees)
            throws InvalidKeyException {
        if (!scheme.isSupported() || secret.length != secretBytes(scheme)) {
            throw new InvalidKeyException("the key material does not match " + scheme.name());
        }
        this.scheme = scheme;
        this.hypertree = Hypertree.of(scheme);
        this.secret = secret.clone();
        this.publicKey = publicKey;
        this.verifier = verifier;
        this.trees = trees;
    }

    /** The length of the key material, which consists of random bytes. */
    public static int secretBytes(StatefulScheme scheme) {
        return Hypertree.of(scheme).secretBytes();
    }

    /** The number of random bytes in the public key: I of LMS, or SEED of XMSS. */
    public static int publicSeedBytes(StatefulScheme scheme) {
        return Hypertree.of(scheme).publicSeedBytes();
    }

    /** Computes the top tree, which may take seconds, and keeps it for the first signature. */
    public static StatefulPublicKey publicKey(
            StatefulScheme scheme, byte[] secret, byte[] publicSeed, TreeCache trees) {
        Hypertree hypertree = Hypertree.of(scheme);
        try (OneTimeKeys keys = hypertree.top(secret, publicSeed)) {
            MerkleTree tree = MerkleTree.of(keys);
            Octets value = hypertree.publicKey(publicSeed, tree.root());
            trees.keep(new TreeCache.Position(value, 0, 0), tree);
            return StatefulPublicKey.parse(scheme.keyType(), value).orElseThrow();
        }
    }

    /** Whether the first one-time key belongs to the public key. Nothing is signed, so no one-time key is used up. */
    public boolean matchesPublicKey() throws InvalidKeyException {
        byte[] copy = copyOfSecret();
        byte[] publicSeed = hypertree.publicSeed(publicKey);
        try (OneTimeKeys keys = hypertree.top(copy, publicSeed)) {
            byte[] root =
                    trees.tree(new TreeCache.Position(publicKey, 0, 0), keys).rootFromFirstLeaf(keys);
            return hypertree.publicKey(publicSeed, root).equals(publicKey);
        } finally {
            Secrets.wipe(copy);
        }
    }

    /**
     * Signs with the one-time key of this index. A faulty signature may reveal parts of one-time keys, so it is
     * verified first.
     *
     * @throws SignatureException if that verification fails
     */
    public byte[] sign(long index, byte[] message) throws InvalidKeyException, SignatureException {
        Objects.checkIndex(index, scheme.signatures());
        byte[] copy = copyOfSecret();
        try {
            byte[] signature = hypertree.sign(copy, publicKey, trees, index, message);
            if (!verifier.verify(message, signature)) {
                Secrets.wipe(signature);
                trees.forget(publicKey);
                throw new SignatureException("a new " + scheme.name() + " signature is invalid");
            }
            return signature;
        } finally {
            Secrets.wipe(copy);
        }
    }

    /** Computations use a copy. If the secret were wiped meanwhile, a wrong tree would stay in the cache. */
    private synchronized byte[] copyOfSecret() throws InvalidKeyException {
        if (destroyed) {
            throw new InvalidKeyException("the key was destroyed");
        }
        return secret.clone();
    }

    @Override
    public String getAlgorithm() {
        return scheme.keyType().name();
    }

    @Override
    public synchronized void destroy() {
        destroyed = true;
        Secrets.wipe(secret);
    }

    @Override
    public synchronized boolean isDestroyed() {
        return destroyed;
    }

    private void writeObject(ObjectOutputStream target) throws NotSerializableException {
        throw new NotSerializableException("private keys cannot be serialised");
    }
}
