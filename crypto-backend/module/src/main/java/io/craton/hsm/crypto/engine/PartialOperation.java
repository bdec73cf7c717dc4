package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Outcome;

/**
 * A multi-part operation. Not thread-safe. It ends on a refusal or on either finish method, and then returns {@code
 * OPERATION_NOT_INITIALIZED}. Closing it wipes its buffers.
 */
public interface PartialOperation extends AutoCloseable {
    /**
     * Processes the next part of the input.
     *
     * @return the available output, possibly empty; AES-GCM releases no plaintext before the tag is verified
     */
    Outcome<byte[]> update(byte[] data, int offset, int length);

    /** The memory in which the operation will keep its input after a further part of this length. */
    long bufferBytesAfter(int inputBytes);

    /** Returns the remaining output: the signature, the digest, or the last part of the ciphertext or plaintext. */
    Outcome<byte[]> finish();

    /** Finishes a verification. Returns {@code SIGNATURE_INVALID} or {@code SIGNATURE_LEN_RANGE} on failure. */
    Outcome<Outcome.Unit> finishVerify(byte[] signature);

    @Override
    void close();
}
