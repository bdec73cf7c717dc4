package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.object.stateful.TreeHash;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.DigestException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

/**
 * A {@link TreeHash} from the JDK, which is the fastest provider for millions of short inputs. Not thread-safe. Closing
 * it wipes its latest input and output.
 */
final class TreeDigest implements AutoCloseable {

    private static final int BLOCK_BYTES = 64;

    private final MessageDigest digest;
    private final byte[] output;
    private final int bytes;

    TreeDigest(TreeHash hash) {
        try {
            digest = MessageDigest.getInstance(hash.isShake() ? "SHAKE256-512" : "SHA-256", "SUN");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no " + hash, e);
        }
        output = new byte[digest.getDigestLength()];
        bytes = hash.bytes();
    }

    TreeDigest add(byte[] input) {
        return add(input, 0, input.length);
    }

    TreeDigest add(byte[] input, int offset, int length) {
        digest.update(input, offset, length);
        return this;
    }

    /** Writes the hash to {@code target}, which may be the input, and begins the next one. */
    void finish(byte[] target, int offset) {
        try {
            digest.digest(output, 0, output.length);
        } catch (DigestException e) {
            throw new IllegalStateException("the buffer has the length of the digest", e);
        }
        System.arraycopy(output, 0, target, offset, bytes);
    }

    byte[] finish() {
        byte[] hash = new byte[bytes];
        finish(hash, 0);
        return hash;
    }

    @Override
    public void close() {
        digest.update(new byte[BLOCK_BYTES - 1]);
        digest.reset();
        Secrets.wipe(output);
    }
}
