package io.craton.hsm.core.hsm;

/**
 * How a caller exchanges the data of a multi-part encryption or decryption. Other operations ignore it.
 *
 * @param maxOutputBytes the most output that the caller can receive in one answer. A cipher that would hold back more
 *     is refused as soon as that is certain.
 * @param passBytes {@link #ONE_PASS}, or the length of an AES-GCM ciphertext with its tag, which the caller then sends
 *     twice. The first pass checks the tag, and the second returns the plaintext, so the node holds neither text.
 */
public record CipherExchange(int maxOutputBytes, long passBytes) {
    public static final long ONE_PASS = 0;

    /** Only the memory of the node limits the output. */
    public static final CipherExchange UNBOUNDED = new CipherExchange(Integer.MAX_VALUE, ONE_PASS);

    public boolean hasTwoPasses() {
        return passBytes != ONE_PASS;
    }
}
