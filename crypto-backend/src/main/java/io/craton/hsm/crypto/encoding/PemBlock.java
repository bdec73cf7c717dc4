package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One block of a PEM text (RFC 7468). Its content may be a private key, so {@link #close} wipes it. */
public final class PemBlock implements AutoCloseable {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");

    private final String label;
    private final byte[] content;

    private PemBlock(String label, byte[] content) {
        this.label = label;
        this.content = content;
    }

    /**
     * Reads all blocks and ignores the text between them. Does not copy their content into strings.
     *
     * @throws Der.MalformedException with a message for operators that quotes no content
     */
    public static List<PemBlock> read(char[] text) throws Der.MalformedException {
        CharBuffer all = CharBuffer.wrap(text);
        List<PemBlock> blocks = new ArrayList<>();
        try {
            Matcher begin = BEGIN.matcher(all);
            for (int from = 0; begin.find(from); ) {
                String label = begin.group(1);
                Matcher end = Pattern.compile("-----END " + label + "-----").matcher(all);
                if (!end.find(begin.end())) {
                    throw new Der.MalformedException("the block " + label + " has no END line");
                }
                blocks.add(new PemBlock(label, decode(label, all.slice(begin.end(), end.start() - begin.end()))));
                from = end.end();
            }
            return blocks;
        } catch (Der.MalformedException e) {
            blocks.forEach(PemBlock::close);
            throw e;
        }
    }

    private static byte[] decode(String label, CharBuffer body) throws Der.MalformedException {
        // Only encrypted keys of the traditional format have headers.
        if (label.startsWith("ENCRYPTED") || body.chars().anyMatch(character -> character == ':')) {
            throw new Der.MalformedException("the private key is encrypted; decrypt it with 'openssl pkey -in FILE'");
        }
        byte[] base64 =
                new byte[(int) body.chars().filter(character -> character > ' ').count()];
        for (int i = 0, length = 0; i < body.length(); i++) {
            if (body.charAt(i) > ' ') {
                base64[length++] = (byte) Math.min(body.charAt(i), Byte.MAX_VALUE);
            }
        }
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new Der.MalformedException("the block " + label + " is not valid Base64");
        } finally {
            Secrets.wipe(base64);
        }
    }

    public String label() {
        return label;
    }

    /** The DER itself, not a copy. */
    public byte[] content() {
        return content;
    }

    @Override
    public void close() {
        Secrets.wipe(content);
    }
}
