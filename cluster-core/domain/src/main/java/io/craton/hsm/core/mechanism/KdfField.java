package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;

/**
 * One field of the input to the pseudorandom function of SP 800-108 (CK_PRF_DATA_PARAM). Numbers are truncated to
 * {@code bits}.
 */
public sealed interface KdfField {
    /** The number of the block, starting at one. */
    record Counter(boolean littleEndian, int bits) implements KdfField {}

    /** The output length in bits: that of the key or, with {@code ofBlocks}, that of all blocks. */
    record Length(boolean ofBlocks, boolean littleEndian, int bits) implements KdfField {}

    record Bytes(Octets value) implements KdfField {}

    /** The value of another key. */
    record Key(ObjectHandle key) implements KdfField {}
}
