package io.craton.hsm.cryptoki;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** The native memory of one call. Closing it wipes all of it, because any argument may be a secret. */
final class CallMemory implements AutoCloseable {
    private final Arena arena = Arena.ofConfined();
    private final List<MemorySegment> segments = new ArrayList<>();

    MemorySegment zeros(long bytes) {
        MemorySegment segment = arena.allocate(Math.max(bytes, 1), Long.BYTES);
        segments.add(segment);
        return segment;
    }

    /** Returns the address of a copy. */
    long copy(byte[] bytes) {
        MemorySegment segment = zeros(bytes.length);
        MemorySegment.copy(bytes, 0, segment, JAVA_BYTE, 0, bytes.length);
        return segment.address();
    }

    /** A structure or array whose members are all {@code CK_ULONG} or pointers. */
    MemorySegment words(long... words) {
        MemorySegment segment = zeros((long) words.length * Long.BYTES);
        MemorySegment.copy(words, 0, segment, JAVA_LONG, 0, words.length);
        return segment;
    }

    static long word(MemorySegment segment, long index) {
        return segment.getAtIndex(JAVA_LONG, index);
    }

    /** Copies the bytes that the module has written. */
    static byte[] read(MemorySegment buffer, long length) throws Pkcs11Exception {
        if (length < 0 || length > buffer.byteSize()) {
            throw new Pkcs11Exception("the module returned an invalid length");
        }
        return buffer.asSlice(0, length).toArray(JAVA_BYTE);
    }

    @Override
    public void close() {
        segments.forEach(segment -> segment.fill((byte) 0));
        arena.close();
    }
}
