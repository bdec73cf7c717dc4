package io.craton.hsm.core.shares;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * One share of a secret. Close it to wipe its value. Not thread-safe.
 *
 * <p>As text it is {@code craton-share1-SET-TT-NN-VALUE-CHECK}: the ID of the set (8 bytes), the threshold and the
 * number (two decimal digits each), the value (32 bytes), and the first 4 bytes of the SHA-256 digest of all text
 * before {@code CHECK}. Bytes are in hexadecimal. Case, white space and a byte order mark are ignored, so it can
 * be typed from paper.
 */
public final class Share implements AutoCloseable {
    /** Allows for generous white space. */
    public static final int MAX_TEXT_BYTES = 1024;

    private static final String PREFIX = "craton-share1-";
    private static final int CHECK_BYTES = 4;
    private static final int THRESHOLD_AT = PREFIX.length() + 2 * ShareSet.ID_BYTES + 1;
    private static final int NUMBER_AT = THRESHOLD_AT + 3;
    private static final int VALUE_AT = NUMBER_AT + 3;
    private static final int CHECK_AT = VALUE_AT + 2 * ShareSet.SECRET_BYTES + 1;
    private static final int TEXT_BYTES = CHECK_AT + 2 * CHECK_BYTES;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    private static final HexFormat HEX = HexFormat.of();

    private final Octets set;
    private final int threshold;
    private final int number;
    private final byte[] value;

    /** Takes ownership of {@code value}. */
    Share(Octets set, int threshold, int number, byte[] value) {
        this.set = set;
        this.threshold = threshold;
        this.number = number;
        this.value = value;
    }

    /** Parses shares that are separated by commas. The caller wipes {@code text} and closes the shares. */
    public static List<Share> parseList(byte[] text) throws InvalidShareException {
        List<Share> shares = new ArrayList<>();
        for (int from = 0, at = 0; at <= text.length; at++) {
            if (at == text.length || text[at] == ',') {
                byte[] one = Arrays.copyOfRange(text, from, at);
                try {
                    shares.add(parse(one));
                } catch (InvalidShareException e) {
                    shares.forEach(Share::close);
                    throw e;
                } finally {
                    wipe(one);
                }
                from = at + 1;
            }
        }
        return shares;
    }

    /** Parses the text form. The caller wipes {@code text}. */
    public static Share parse(byte[] text) throws InvalidShareException {
        byte[] line = normalised(text);
        try {
            if (!new String(line, 0, VALUE_AT, StandardCharsets.US_ASCII)
                    .matches(PREFIX + "[0-9a-f]{16}-\\d\\d-\\d\\d-")) {
                throw new InvalidShareException("this is not a share: a share begins with " + PREFIX);
            }
            Share share = new Share(
                    Octets.wrap(fromHex(line, PREFIX.length(), ShareSet.ID_BYTES)),
                    decimal(line, THRESHOLD_AT),
                    decimal(line, NUMBER_AT),
                    fromHex(line, VALUE_AT, ShareSet.SECRET_BYTES));
            if (!share.hasText(line)) {
                share.close();
                throw new InvalidShareException("share " + share.number + " is mistyped or incomplete");
            }
            return share;
        } finally {
            wipe(line);
        }
    }

    /** Returns one byte more than a share has, so that trailing text is noticed. */
    private static byte[] normalised(byte[] text) throws InvalidShareException {
        if (text.length > MAX_TEXT_BYTES) {
            throw new InvalidShareException("this is not a share: it is longer than " + MAX_TEXT_BYTES + " bytes");
        }
        byte[] line = new byte[TEXT_BYTES + 1];
        int length = 0;
        int mark = BYTE_ORDER_MARK.length;
        boolean hasMark = text.length >= mark && Arrays.equals(text, 0, mark, BYTE_ORDER_MARK, 0, mark);
        for (int i = hasMark ? mark : 0; i < text.length && length < line.length; i++) {
            if (!Character.isWhitespace(text[i])) {
                line[length++] = (byte) (text[i] | 0x20); // lower case; digits and '-' already have this bit
            }
        }
        return line;
    }

    /**
     * Whether the text is the beginning of a share, so that a reader of lines must add the next one.
     *
     * @param text in UTF-8; the caller wipes it
     */
    public static boolean isUnfinished(byte[] text) {
        try {
            byte[] line = normalised(text);
            byte[] prefix = PREFIX.getBytes(StandardCharsets.US_ASCII);
            boolean isUnfinished =
                    Arrays.equals(line, 0, prefix.length, prefix, 0, prefix.length) && line[TEXT_BYTES - 1] == 0;
            wipe(line);
            return isUnfinished;
        } catch (InvalidShareException tooLong) {
            return false;
        }
    }

    private boolean hasText(byte[] line) {
        byte[] text = text();
        byte[] expected = Arrays.copyOf(text, line.length);
        try {
            return MessageDigest.isEqual(expected, line);
        } finally {
            wipe(text);
            wipe(expected);
        }
    }

    private static int decimal(byte[] line, int at) {
        return (line[at] - '0') * 10 + (line[at + 1] - '0');
    }

    /** Other characters give arbitrary digits, which {@link #hasText} detects. */
    private static byte[] fromHex(byte[] line, int at, int bytes) {
        byte[] decoded = new byte[bytes];
        for (int i = 0; i < 2 * bytes; i++) {
            int digit = (line[at + i] & 0xf) + 9 * (line[at + i] >> 6 & 1);
            decoded[i / 2] = (byte) (decoded[i / 2] << 4 | (digit & 0xf));
        }
        return decoded;
    }

    /** The text form in ASCII, without a line break. The caller wipes it. */
    public byte[] text() {
        ByteBuffer text = ByteBuffer.allocate(TEXT_BYTES);
        String header = PREFIX + set.toHex() + "-" + twoDigits(threshold) + "-" + twoDigits(number) + "-";
        text.put(header.getBytes(StandardCharsets.US_ASCII));
        putHex(text, value, value.length);
        text.put((byte) '-');
        MessageDigest check = Sha256.newDigest();
        check.update(text.array(), 0, CHECK_AT);
        putHex(text, check.digest(), CHECK_BYTES);
        return text.array();
    }

    private static String twoDigits(int number) {
        return (number < 10 ? "0" : "") + number;
    }

    private static void putHex(ByteBuffer target, byte[] source, int bytes) {
        for (int i = 0; i < bytes; i++) {
            target.put((byte) HEX.toHighHexDigit(source[i])).put((byte) HEX.toLowHexDigit(source[i]));
        }
    }

    /** The {@linkplain ShareSet#id ID} of the set that the share claims to belong to. */
    public Octets set() {
        return set;
    }

    public int threshold() {
        return threshold;
    }

    /** Counts from 1. */
    public int number() {
        return number;
    }

    byte[] value() {
        return value;
    }

    /** A copy that must be closed separately. */
    public Share copy() {
        return new Share(set, threshold, number, value.clone());
    }

    static void wipe(byte[] secret) {
        Arrays.fill(secret, (byte) 0);
    }

    @Override
    public void close() {
        wipe(value);
    }

    @Override
    public String toString() {
        return "share " + number + " of set " + set.toHex();
    }
}
