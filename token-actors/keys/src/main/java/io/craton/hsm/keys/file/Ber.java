package io.craton.hsm.keys.file;

import io.craton.hsm.core.x509.Der;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rewrites the indefinite lengths and split strings of BER (X.690), which NSS and Bouncy Castle use in PKCS#12. */
final class Ber {
    private static final int MAX_DEPTH = 24;
    private static final int CONSTRUCTED = 0x20;
    private static final int INDEFINITE = 0x80;

    private final byte[] bytes;
    private final Scratch scratch;
    private int position;

    private Ber(byte[] bytes, Scratch scratch) {
        this.bytes = bytes;
        this.scratch = scratch;
    }

    /** @param encoded exactly one SEQUENCE */
    static byte[] toDer(byte[] encoded, Scratch scratch) throws Der.MalformedException {
        return new Ber(encoded, scratch).sequence(encoded.length);
    }

    /** @param file one SEQUENCE, which the line break of an editor or the padding of a device may follow */
    static byte[] fileToDer(byte[] file, Scratch scratch) throws Der.MalformedException {
        return new Ber(file, scratch).sequence(paddingStart(file));
    }

    /** Where the white space and zeros at the end of a file begin. They may also be the last bytes of its content. */
    static int paddingStart(byte[] file) {
        int start = file.length;
        while (start > 0 && (file[start - 1] == 0 || Character.isWhitespace(file[start - 1]))) {
            start--;
        }
        return start;
    }

    private byte[] sequence(int earliestEnd) throws Der.MalformedException {
        byte[] der = element(0);
        if (der[0] != Der.SEQUENCE || position < earliestEnd) {
            throw new Der.MalformedException("it is not one ASN.1 structure");
        }
        return der;
    }

    /** An encoded NULL. */
    static byte[] nothing() {
        return Der.element(Der.NULL);
    }

    /** Joins the OCTET STRINGs into which a string was split. */
    static byte[] joined(Der.Reader pieces, Scratch scratch) throws Der.MalformedException {
        List<byte[]> parts = new ArrayList<>();
        while (pieces.hasMore()) {
            parts.add(pieces.enter(Der.OCTET_STRING).rest());
        }
        return scratch.secret(Der.secretElement(Der.OCTET_STRING, parts.toArray(byte[][]::new)));
    }

    private byte[] element(int depth) throws Der.MalformedException {
        if (depth > MAX_DEPTH) {
            throw new Der.MalformedException("it is nested too deeply");
        }
        int tag = next();
        int first = next();
        if ((tag & CONSTRUCTED) == 0) {
            int end = end(first);
            byte[] content = Arrays.copyOfRange(bytes, position, end);
            position = end;
            return scratch.secret(Der.secretElement(tag, content));
        }
        byte[] whole = scratch.secret(Der.element(tag, children(first, depth).toArray(byte[][]::new)));
        return tag == (Der.OCTET_STRING | CONSTRUCTED) ? joined(new Der.Reader(whole).enter(tag), scratch) : whole;
    }

    private List<byte[]> children(int firstLengthByte, int depth) throws Der.MalformedException {
        List<byte[]> children = new ArrayList<>();
        if (firstLengthByte == INDEFINITE) {
            for (byte[] child = element(depth + 1); child[0] != 0; child = element(depth + 1)) {
                children.add(child);
            }
            return children;
        }
        int end = end(firstLengthByte);
        while (position < end) {
            children.add(element(depth + 1));
        }
        if (position != end) {
            throw truncated();
        }
        return children;
    }

    private int end(int firstLengthByte) throws Der.MalformedException {
        long length = firstLengthByte;
        if (firstLengthByte >= INDEFINITE) {
            length = 0;
            for (int i = INDEFINITE; i < firstLengthByte && length <= bytes.length; i++) {
                length = length << 8 | next();
            }
        }
        if (length > bytes.length - position) {
            throw truncated();
        }
        return position + (int) length;
    }

    private int next() throws Der.MalformedException {
        if (position == bytes.length) {
            throw truncated();
        }
        return bytes[position++] & 0xff;
    }

    private static Der.MalformedException truncated() {
        return new Der.MalformedException("it is truncated or damaged");
    }
}
