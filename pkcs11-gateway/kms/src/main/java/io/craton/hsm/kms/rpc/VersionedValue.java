package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import java.nio.ByteBuffer;

/**
 * A ciphertext or wrapped key with the version of its key. The header is the format number 1, and the version in four
 * bytes, most significant first. It needs no authentication, because another version has another key.
 */
record VersionedValue(int version, ByteString value) {
    private static final byte FORMAT = 1;
    private static final int HEADER_BYTES = 5;

    static ByteString encode(int version, Octets value) {
        byte[] encoded = ByteBuffer.allocate(HEADER_BYTES + value.length())
                .put(FORMAT)
                .putInt(version)
                .array();
        value.copyTo(encoded, HEADER_BYTES);
        return UnsafeByteOperations.unsafeWrap(encoded);
    }

    /** @param rawVersion the version of a value that has no header; otherwise 0 */
    static VersionedValue decode(ByteString encoded, int rawVersion) {
        if (rawVersion != 0) {
            return new VersionedValue(rawVersion, encoded);
        }
        ByteBuffer header = encoded.asReadOnlyByteBuffer();
        int version = encoded.size() >= HEADER_BYTES && header.get() == FORMAT ? header.getInt() : 0;
        if (version <= 0) {
            throw Refusal.malformed("The ciphertext does not start with the header that names its key version. If"
                    + " it was made elsewhere, give raw_version.");
        }
        return new VersionedValue(version, encoded.substring(HEADER_BYTES));
    }
}
