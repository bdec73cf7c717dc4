package io.craton.hsm.core.secret;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/** A PIN that programs read from a file. */
public final class RandomPin {
    /** They are 30 characters. OpenSSL's PKCS#11 engine in Debian 12 cuts off a PIN of 32. */
    private static final int BYTES = 15;

    private RandomPin() {}

    /** It has no line break, which programs would take as part of the PIN. */
    public static String generate(SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String pin = HexFormat.of().formatHex(bytes);
        Arrays.fill(bytes, (byte) 0);
        return pin;
    }
}
