package io.craton.hsm.core.tls;

import java.util.Base64;

/** Writes PEM (RFC 7468). The text cannot be wiped, so a node must not use this for private keys. */
public final class PemText {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private PemText() {}

    /** One block, with a line break at its end. */
    public static String of(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + LINES.encodeToString(der) + "\n-----END " + label + "-----\n";
    }
}
