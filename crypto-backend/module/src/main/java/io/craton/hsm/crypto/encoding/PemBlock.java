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
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9# ]{1,40})-----");

    /** Only encrypted keys of OpenSSL's traditional format have headers (RFC 1421, section 4.6.1). */
    private static final Pattern HEADERS =
            Pattern.compile("\\s*Proc-Type: *4,ENCRYPTED\\s+DEK-Info: *([A-Z0-9-]{1,20},\\p{XDigit}{16,32})\\s");

    private final String label;
    private final String encryption;
    private final byte[] content;

    private PemBlock(String label, String encryption, byte[] content) {
        this.encryption = encryption;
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
                Matcher headers = HEADERS.matcher(all).region(begin.end(), end.start());
                boolean isEncrypted = headers.lookingAt();
                int start = isEncrypted ? headers.end() : begin.end();
                blocks.add(new PemBlock(
                        label,
                        isEncrypted ? headers.group(1) : "",
                        decode(label, all.slice(start, end.start() - start))));
                from = end.end();
            }
            return blocks;
        } catch (Der.MalformedException e) {
            blocks.forEach(PemBlock::close);
            throw e;
        }
    }

    private static byte[] decode(String label, CharBuffer body) throws Der.MalformedException {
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

    /** The cipher and the IV of an encrypted key, as in {@code AES-128-CBC,0011...}; otherwise empty. */
    public String encryption() {
        return encryption;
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
