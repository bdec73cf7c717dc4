package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.engine.PartialOperation;

/**
 * A digest in several parts, which may include the values of keys. HMAC uses the digest of a key that is longer than a
 * block in place of the key, and such a key can be a concatenation of shorter keys and data. A digest that includes a
 * key that cannot be read is therefore limited to one block of input. The count is thread-safe, so that
 * concurrent calls cannot evade it.
 */
final class KeyDigest implements PartialOperation {
    private final PartialOperation digest;
    private final int blockBytes;
    private long inputBytes;
    private boolean hasUnreadableKey;

    KeyDigest(PartialOperation digest, Mechanism mechanism) {
        this.digest = digest;
        this.blockBytes = mechanism.hash().orElseThrow().blockBytes();
    }

    /** Adds the value of a secret key. Refused: KEY_SIZE_RANGE. */
    synchronized Outcome<Outcome.Unit> update(KeyCustodian custodian, EdgeObject key) {
        hasUnreadableKey |= !key.isReadable();
        try (KeyMaterial value = key.material().orElseThrow()) {
            return custodian.digestKey(digest, value).flatMap(bytes -> {
                inputBytes += bytes;
                return isTooLong() ? Outcome.refused(Fault.KEY_SIZE_RANGE) : Outcome.OK;
            });
        }
    }

    @Override
    public synchronized Outcome<byte[]> update(byte[] data, int offset, int length) {
        inputBytes += length;
        return isTooLong() ? Outcome.refused(Fault.KEY_SIZE_RANGE) : digest.update(data, offset, length);
    }

    @Override
    public synchronized Outcome<byte[]> finish() {
        return isTooLong() ? Outcome.refused(Fault.KEY_SIZE_RANGE) : digest.finish();
    }

    @Override
    public long bufferBytesAfter(int moreBytes) {
        return digest.bufferBytesAfter(moreBytes);
    }

    private boolean isTooLong() {
        return hasUnreadableKey && inputBytes > blockBytes;
    }

    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return digest.finishVerify(signature);
    }

    @Override
    public void close() {
        digest.close();
    }
}
