package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.keyring.ProtectionMethod;
import java.io.IOException;

/**
 * A device that keeps a key of its own and wraps the key of the cluster key file with it, such as a TPM. It is called
 * rarely, from any thread, and holds no resources between calls. Every call ends within a time limit. The message of an
 * exception is one line for operators, in lower case and without secrets.
 */
public interface KeyDevice {
    int MAX_BLOB_BYTES = 8192;

    /** The devices of a node. */
    @FunctionalInterface
    interface Finder {
        Finder NONE = method -> {
            throw new IOException("this node has no device for " + method.word());
        };

        /** @throws IOException if the node has no such device */
        KeyDevice of(ProtectionMethod method) throws IOException;
    }

    /**
     * @param key 32 bytes, which the caller wipes
     * @return at most {@link #MAX_BLOB_BYTES}, which only this device can unwrap
     */
    byte[] wrap(byte[] key) throws IOException;

    /**
     * @return the key, which the caller wipes
     * @throws IOException if the device is unavailable, or the blob is not its own
     */
    byte[] unwrap(byte[] blob) throws IOException;
}
