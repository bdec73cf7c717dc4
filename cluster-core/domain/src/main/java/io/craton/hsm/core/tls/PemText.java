package io.craton.hsm.core.tls;

import java.util.Base64;
import java.util.Optional;

/** Reads and writes PEM (RFC 7468). The text cannot be wiped, so a node must not use this for keys that it keeps. */
public final class PemText {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private PemText() {}

    /** The content of the first block with this label; empty if there is none, or it is malformed. */
    public static Optional<byte[]> read(String label, String text) {
        String begin = "-----BEGIN " + label + "-----";
        int from = text.indexOf(begin);
        int to = text.indexOf("-----END " + label + "-----", from + begin.length());
        try {
            return from < 0 || to < 0
                    ? Optional.empty()
                    : Optional.of(Base64.getDecoder()
                            .decode(text.substring(from + begin.length(), to).replaceAll("\\s", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** One block, with a line break at its end. */
    public static String of(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + LINES.encodeToString(der) + "\n-----END " + label + "-----\n";
    }
}
