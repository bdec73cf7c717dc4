package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;

/** Writes and strictly parses the subset of DER (X.690) that keys and certificates need. */
public final class Der {
    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int NULL = 0x05;
    public static final int OBJECT_IDENTIFIER = 0x06;
    public static final int UTF8_STRING = 0x0c;
    public static final int SEQUENCE = 0x30;
    public static final int SET = 0x31;
    public static final int CONTEXT_0 = 0xa0;
    public static final int CONTEXT_1 = 0xa1;
    public static final int CONTEXT_2 = 0xa2;
    public static final int CONTEXT_0_PRIMITIVE = 0x80;

    /** The input is not the expected DER. The message is a clause for operators. */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        public MalformedException(String message) {
            super(message);
        }
    }

    private Der() {}

    /** Encodes an element whose content is the concatenation of {@code parts}. */
    public static byte[] element(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        int lengthBytes = lengthBytes(length);
        byte[] out = new byte[1 + lengthBytes + length];
        out[0] = (byte) tag;
        writeLength(out, length, lengthBytes);
        int position = 1 + lengthBytes;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, out, position, part.length);
            position += part.length;
        }
        return out;
    }

    /** A SEQUENCE of encoded elements. */
    public static byte[] sequence(List<Octets> elements) {
        return element(SEQUENCE, elements.stream().map(Octets::toByteArray).toArray(byte[][]::new));
    }

    /** Encodes an OBJECT IDENTIFIER such as {@code 2.5.29.17}, whose numbers are below 2^31 (section 8.19). */
    public static byte[] identifier(String dotted) {
        int[] arcs = Arrays.stream(dotted.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
        arcs[1] += 40 * arcs[0];
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (int i = 1; i < arcs.length; i++) {
            for (int shift = 28; shift > 0; shift -= 7) {
                if (arcs[i] >>> shift != 0) {
                    content.write(0x80 | (arcs[i] >>> shift));
                }
            }
            content.write(arcs[i] & 0x7f);
        }
        return element(OBJECT_IDENTIFIER, content.toByteArray());
    }

    /** Like {@link #element}, but wipes the parts afterwards. */
    public static byte[] secretElement(int tag, byte[]... parts) {
        byte[] out = element(tag, parts);
        for (byte[] part : parts) {
            Arrays.fill(part, (byte) 0);
        }
        return out;
    }

    private static int lengthBytes(int length) {
        return length < 0x80 ? 1 : length < 0x100 ? 2 : length < 0x10000 ? 3 : 4;
    }

    private static void writeLength(byte[] out, int length, int lengthBytes) {
        if (lengthBytes == 1) {
            out[1] = (byte) length;
            return;
        }
        out[1] = (byte) (0x80 | (lengthBytes - 1));
        for (int i = 0; i < lengthBytes - 1; i++) {
            out[2 + i] = (byte) (length >>> (8 * (lengthBytes - 2 - i)));
        }
    }

    /** Encodes an unsigned big-endian number as an INTEGER. */
    public static byte[] unsigned(byte[] magnitude) {
        byte[] minimal = minimal(magnitude);
        byte[] out = minimal[0] < 0 ? element(INTEGER, new byte[1], minimal) : element(INTEGER, minimal);
        Arrays.fill(minimal, (byte) 0);
        return out;
    }

    /** A copy without leading zeros, but never empty. */
    public static byte[] minimal(byte[] magnitude) {
        int start = 0;
        while (start < magnitude.length - 1 && magnitude[start] == 0) {
            start++;
        }
        return magnitude.length == 0 ? new byte[1] : Arrays.copyOfRange(magnitude, start, magnitude.length);
    }

    /** A cursor over DER. Rejects non-minimal encodings and elements that extend beyond their parent. */
    public static final class Reader {
        private final byte[] bytes;
        private final int end;
        private int position;

        public Reader(byte[] bytes) {
            this(bytes, 0, bytes.length);
        }

        private Reader(byte[] bytes, int position, int end) {
            this.bytes = bytes;
            this.position = position;
            this.end = end;
        }

        private static MalformedException damaged(String detail) {
            return new MalformedException("the encoding is damaged or of an unknown kind (" + detail + ")");
        }

        public boolean hasMore() {
            return position < end;
        }

        public void requireEnd() throws MalformedException {
            if (hasMore()) {
                throw damaged("it has trailing bytes");
            }
        }

        public boolean nextIs(int tag) {
            return hasMore() && (bytes[position] & 0xff) == tag;
        }

        /** Enters the next element, which must have {@code tag}. */
        public Reader enter(int tag) throws MalformedException {
            if (!nextIs(tag)) {
                throw damaged("a field is missing or has the wrong type");
            }
            position++;
            int length = readLength();
            Reader inner = new Reader(bytes, position, position + length);
            position += length;
            return inner;
        }

        private int readLength() throws MalformedException {
            int first = next();
            if (first < 0x80) {
                return require(first);
            }
            int count = first & 0x7f;
            if (count == 0 || count > 3) {
                throw damaged("a length is invalid");
            }
            int length = 0;
            for (int i = 0; i < count; i++) {
                length = length << 8 | next();
            }
            if (lengthBytes(length) != count + 1) {
                throw damaged("a length is invalid");
            }
            return require(length);
        }

        private int next() throws MalformedException {
            if (!hasMore()) {
                throw damaged("it is truncated");
            }
            return bytes[position++] & 0xff;
        }

        private int require(int length) throws MalformedException {
            if (length > end - position) {
                throw damaged("it is truncated");
            }
            return length;
        }

        /** The next element with its tag and length. */
        public Octets whole(int tag) throws MalformedException {
            return Octets.wrap(element(tag, enter(tag).rest()));
        }

        /** A copy of the remaining bytes. */
        public byte[] rest() {
            return Arrays.copyOfRange(bytes, position, end);
        }

        /** A non-negative INTEGER's magnitude without leading zeros. */
        public byte[] unsigned() throws MalformedException {
            Reader inner = enter(INTEGER);
            int length = inner.end - inner.position;
            if (length == 0 || bytes[inner.position] < 0) {
                throw damaged("a number is empty or negative");
            }
            if (length > 1 && bytes[inner.position] == 0) {
                if (bytes[inner.position + 1] >= 0) {
                    throw damaged("a number has leading zeros");
                }
                inner.position++;
            }
            return inner.rest();
        }
    }
}
