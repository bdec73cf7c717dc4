package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.List;

/**
 * A key that its {@link KeyCustodian} has prepared for use. Data is given as {@code length} bytes from {@code offset},
 * and is neither retained nor modified. Material in a result must pass {@link KeyCustodian#accept} before it is stored,
 * and the caller closes it. Thread-safe. After {@link #close}, every operation returns KEY_HANDLE_INVALID.
 */
public interface OpenKey extends AutoCloseable {
    /** A shared secret, and the ciphertext from which the private key recovers it. */
    record Encapsulated(KeyMaterial secret, byte[] ciphertext) {}

    /** The keys of a TLS connection, and the client's IV followed by the server's. */
    record KeyBlock(List<KeyMaterial> keys, byte[] vectors) {}

    KeyType type();

    /** Computes a signature or MAC. A stateful key needs a {@link MechanismParameters.Leaf} that was never used. */
    Outcome<byte[]> sign(Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length);

    /** Verifies a signature or MAC. Returns SIGNATURE_LEN_RANGE or SIGNATURE_INVALID if it is invalid. */
    Outcome<Outcome.Unit> verify(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature);

    /** Signs so that {@link #recover} can recover the data from the signature. */
    Outcome<byte[]> signRecoverably(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length);

    /** Recovers the signed data. Returns SIGNATURE_LEN_RANGE or SIGNATURE_INVALID for an invalid signature. */
    Outcome<byte[]> recover(
            Mechanism mechanism, MechanismParameters parameters, byte[] signature, int offset, int length);

    /** Encrypts. AES-GCM returns the ciphertext followed by the tag. */
    Outcome<byte[]> encrypt(Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length);

    /** Decrypts. Returns ENCRYPTED_DATA_LEN_RANGE or ENCRYPTED_DATA_INVALID for an invalid ciphertext. */
    Outcome<byte[]> decrypt(Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length);

    /** Starts a multi-part operation. Returns FUNCTION_NOT_SUPPORTED if the mechanism is single-part. */
    Outcome<PartialOperation> begin(Operation operation, Mechanism mechanism, MechanismParameters parameters);

    /**
     * Starts an AES-GCM decryption in constant memory. Its input is the ciphertext with its tag, twice, and no part may
     * span both. It returns plaintext during the second pass, after the first has shown that the tag is right.
     *
     * @param passBytes the length of the ciphertext with its tag
     */
    Outcome<PartialOperation> beginTwoPasses(Mechanism mechanism, MechanismParameters parameters, long passBytes);

    /** Wraps another key: the raw bytes of a secret key, or the PKCS#8 encoding of a private key. */
    Outcome<byte[]> wrap(Mechanism mechanism, MechanismParameters parameters, KeyMaterial other);

    /** Reverses {@link #wrap}. Refuses as {@link #decrypt} does. */
    Outcome<KeyMaterial> unwrap(Mechanism mechanism, MechanismParameters parameters, byte[] wrapped);

    /** The same for a key with these attributes. With AES-CBC, only they tell where the key ends. */
    Outcome<KeyMaterial> unwrap(Mechanism mechanism, MechanismParameters parameters, byte[] wrapped, Attributes wanted);

    /**
     * Derives a secret.
     *
     * @param others the material of {@link MechanismParameters#otherKeys}
     * @param bytes the output length, or 0 for the mechanism's own; KEY_SIZE_RANGE if the mechanism cannot produce it
     */
    Outcome<KeyMaterial> derive(
            Mechanism mechanism, MechanismParameters parameters, List<KeyMaterial> others, int bytes);

    /**
     * Derives a key block from a master secret and splits it (RFC 5246, section 6.3).
     *
     * @param keyBytes the length of each key, in the order of the block
     */
    Outcome<KeyBlock> deriveKeyBlock(
            Mechanism mechanism, MechanismParameters.TlsKeys parameters, List<Integer> keyBytes);

    /** Generates a secret and encapsulates it with this public key. {@code bytes} is as in {@link #derive}. */
    Outcome<Encapsulated> encapsulate(Mechanism mechanism, MechanismParameters parameters, int bytes);

    /** Recovers the secret of {@link #encapsulate}. Returns ENCRYPTED_DATA_LEN_RANGE for a wrong length. */
    Outcome<KeyMaterial> decapsulate(Mechanism mechanism, MechanismParameters parameters, byte[] ciphertext, int bytes);

    /** Releases what the custodian holds for the key on this node. The stored key remains. */
    @Override
    void close();
}
