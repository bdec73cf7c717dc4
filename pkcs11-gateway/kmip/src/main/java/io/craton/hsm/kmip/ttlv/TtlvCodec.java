package io.craton.hsm.kmip.ttlv;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The binary encoding of items: tag, type, length, and the value padded to 8 bytes (KMIP 2.1, section 10.1). */
public final class TtlvCodec {
    public static final int HEADER_BYTES = 8;

    /** Bounds the stack. The deepest message of the standard has about 10 levels. */
    public static final int MAX_DEPTH = 20;

    /** Bounds the memory: a decoded item takes about 70 bytes, however short its encoding is. */
    public static final int MAX_ITEMS = 16_384;

    private static final List<ItemType> TYPES = List.of(ItemType.values());

    private final ByteBuffer input;
    private int itemsLeft = MAX_ITEMS;

    private TtlvCodec(byte[] bytes) {
        this.input = ByteBuffer.wrap(bytes);
    }

    /**
     * Decodes exactly one item, and copies its values.
     *
     * @throws KmipError INVALID_MESSAGE
     */
    public static Ttlv decode(byte[] bytes) {
        TtlvCodec codec = new TtlvCodec(bytes);
        // Checked first, so that a malformed message leaves no copies of its secrets.
        check(codec.checkItem(0, bytes.length, 1) == bytes.length, "bytes follow its end");
        return codec.read();
    }

    /** Returns where the item ends. */
    private int checkItem(int start, int limit, int depth) {
        check(depth <= MAX_DEPTH, "it has more than " + MAX_DEPTH + " levels");
        check(--itemsLeft >= 0, "it has more than " + MAX_ITEMS + " items");
        int room = limit - start - HEADER_BYTES;
        check(room >= 0, "an item is cut off");
        ItemType type = type(input.getInt(start));
        int length = input.getInt(start + Integer.BYTES);
        check(length >= 0 && length <= room && padded(length) <= room, "an item is cut off");
        check(type.fixedBytes == 0 || type.fixedBytes == length, "a length does not fit its type");
        int value = start + HEADER_BYTES;
        check(type != ItemType.BOOLEAN || input.getLong(value) >>> 1 == 0, "a Boolean is neither 0 nor 1");
        if (type == ItemType.STRUCTURE) {
            int next = value;
            while (next < value + length) {
                next = checkItem(next, value + length, depth + 1);
            }
        }
        return value + padded(length);
    }

    private Ttlv read() {
        int head = input.getInt();
        int length = input.getInt();
        int end = input.position() + padded(length);
        if (type(head) == ItemType.STRUCTURE) {
            List<Ttlv> items = new ArrayList<>();
            while (input.position() < end) {
                items.add(read());
            }
            return new Ttlv(head >>> Byte.SIZE, List.copyOf(items));
        }
        byte[] value = new byte[length];
        input.get(value).position(end);
        return new Ttlv(head >>> Byte.SIZE, type(head), value);
    }

    private static ItemType type(int head) {
        int code = head & 0xFF;
        check(code >= 1 && code <= TYPES.size(), "an item has an unknown type");
        return TYPES.get(code - 1);
    }

    private static void check(boolean isTrue, String otherwise) {
        if (!isTrue) {
            throw ResultReason.INVALID_MESSAGE.because("The message is malformed: " + otherwise + ".");
        }
    }

    /** The result is the only copy that this makes. */
    public static byte[] encode(Ttlv item) {
        byte[] bytes = new byte[size(item)];
        write(item, ByteBuffer.wrap(bytes));
        return bytes;
    }

    private static void write(Ttlv item, ByteBuffer output) {
        int value = output.position() + HEADER_BYTES;
        output.putInt((item.tagCode << Byte.SIZE) | item.type().code).putInt(0).put(item.value);
        item.children.forEach(it -> write(it, output));
        output.putInt(value - Integer.BYTES, output.position() - value).position(padded(output.position()));
    }

    /** The bytes of the encoding. */
    public static int size(Ttlv item) {
        int size = HEADER_BYTES + padded(item.value.length);
        for (Ttlv child : item.children) {
            size += size(child);
        }
        return size;
    }

    static int padded(int length) {
        return (length + 7) & ~7;
    }
}
