package io.craton.hsm.cryptoki;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;

/** The attributes for a search or a new object. It does not copy byte arrays, so their owner can wipe them. */
public final class Pkcs11Template {
    private final Map<Long, byte[]> values = new LinkedHashMap<>();

    public Pkcs11Template bytes(long type, byte[] value) {
        values.put(type, value);
        return this;
    }

    public Pkcs11Template text(long type, String value) {
        return bytes(type, value.getBytes(UTF_8));
    }

    public Pkcs11Template flag(long type, boolean value) {
        return bytes(type, new byte[] {(byte) (value ? 1 : 0)});
    }

    public Pkcs11Template number(long type, long value) {
        return bytes(
                type,
                ByteBuffer.allocate(Long.BYTES)
                        .order(ByteOrder.nativeOrder())
                        .putLong(value)
                        .array());
    }

    int size() {
        return values.size();
    }

    /** Returns the address of a {@code CK_ATTRIBUTE} array. */
    long copyTo(CallMemory memory) {
        long[] words = new long[3 * values.size()];
        int next = 0;
        for (Map.Entry<Long, byte[]> attribute : values.entrySet()) {
            words[next++] = attribute.getKey();
            words[next++] = memory.copy(attribute.getValue());
            words[next++] = attribute.getValue().length;
        }
        return memory.words(words).address();
    }
}
