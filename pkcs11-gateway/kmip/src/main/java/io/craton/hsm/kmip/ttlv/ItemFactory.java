package io.craton.hsm.kmip.ttlv;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Makes the items of one tag: {@code Tag.NAME.of(Tag.NAME_VALUE.of("disk"), NameType.URI.item())}. */
public interface ItemFactory {
    /** The three bytes of the tag. */
    int code();

    default Ttlv of(Ttlv... items) {
        return of(List.of(items));
    }

    default Ttlv of(List<Ttlv> items) {
        return new Ttlv(code(), List.copyOf(items));
    }

    default Ttlv of(int value) {
        return number(ItemType.INTEGER, value);
    }

    default Ttlv of(boolean value) {
        return number(ItemType.BOOLEAN, value ? 1 : 0);
    }

    default Ttlv of(Enumerated value) {
        return enumeration(value.code());
    }

    default Ttlv of(Instant value) {
        return number(ItemType.DATE_TIME, value.getEpochSecond());
    }

    default Ttlv of(Duration value) {
        return number(ItemType.INTERVAL, value.toSeconds());
    }

    default Ttlv of(String value) {
        return new Ttlv(code(), ItemType.TEXT_STRING, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Takes the array without a copy; see {@link Ttlv#wipe}. */
    default Ttlv of(byte[] value) {
        return new Ttlv(code(), ItemType.BYTE_STRING, value);
    }

    default Ttlv longInteger(long value) {
        return number(ItemType.LONG_INTEGER, value);
    }

    default Ttlv enumeration(int value) {
        return number(ItemType.ENUMERATION, value);
    }

    /** Copies an unsigned big-endian number. */
    default Ttlv bigInteger(byte[] magnitude) {
        int signBytes = magnitude.length == 0 || magnitude[0] < 0 ? 1 : 0;
        byte[] value = new byte[TtlvCodec.padded(magnitude.length + signBytes)];
        System.arraycopy(magnitude, 0, value, value.length - magnitude.length, magnitude.length);
        return new Ttlv(code(), ItemType.BIG_INTEGER, value);
    }

    private Ttlv number(ItemType type, long value) {
        ByteBuffer bytes = ByteBuffer.allocate(type.fixedBytes);
        return new Ttlv(
                code(),
                type,
                (type.fixedBytes == Integer.BYTES ? bytes.putInt((int) value) : bytes.putLong(value)).array());
    }
}
