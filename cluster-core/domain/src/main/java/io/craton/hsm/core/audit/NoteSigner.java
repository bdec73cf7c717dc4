package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;

/** A node's audit key, which signs its anchors and cosigns checkpoints. Thread-safe. */
public final class NoteSigner {
    private final NoteKey key;
    private final PrivateKey privateKey;

    private NoteSigner(NoteKey key, PrivateKey privateKey) {
        this.key = key;
        this.privateKey = privateKey;
    }

    /** Creates a signer with a new key. */
    public static NoteSigner generate(String name, SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(NoteKey.ALGORITHM);
            generator.initialize(NamedParameterSpec.ED25519, random);
            KeyPair pair = generator.generateKeyPair();
            return new NoteSigner(NoteKey.of(name, pair.getPublic()), pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has Ed25519", e);
        }
    }

    /**
     * Creates a signer from a stored key.
     *
     * @param pkcs8 the output of {@link #encoded}
     * @throws GeneralSecurityException if the private key is invalid or does not match {@code key}
     */
    public static NoteSigner of(NoteKey key, byte[] pkcs8) throws GeneralSecurityException {
        PrivateKey found = KeyFactory.getInstance(NoteKey.ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        NoteSigner signer = new NoteSigner(key, found);
        byte[] trial = {1};
        if (!key.verifies(trial, signer.sign(trial).toByteArray())) {
            throw new GeneralSecurityException("the private key does not belong to the public one");
        }
        return signer;
    }

    public NoteKey key() {
        return key;
    }

    /** The private key in PKCS#8; the caller wipes it. */
    public byte[] encoded() {
        return privateKey.getEncoded();
    }

    public Octets sign(byte[] message) {
        try {
            Signature signature = Signature.getInstance(NoteKey.ALGORITHM);
            signature.initSign(privateKey);
            signature.update(message);
            return Octets.wrap(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with the audit key", e);
        }
    }
}
