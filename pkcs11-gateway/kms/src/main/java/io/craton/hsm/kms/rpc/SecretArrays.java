package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The arrays of one request that can hold secrets. Messages refer to them without a copy, because a message cannot be
 * wiped. Closing wipes them all. Not thread-safe.
 */
final class SecretArrays implements AutoCloseable {
    private final List<byte[]> arrays = new ArrayList<>();

    /** Takes ownership of the array. */
    byte[] own(byte[] array) {
        arrays.add(array);
        return array;
    }

    /** Takes ownership of the array, and returns a view of it for a message. */
    ByteString field(byte[] array) {
        return UnsafeByteOperations.unsafeWrap(own(array));
    }

    byte[] copy(ByteString field) {
        return own(field.toByteArray());
    }

    @Override
    public void close() {
        arrays.forEach(array -> Arrays.fill(array, (byte) 0));
    }
}
