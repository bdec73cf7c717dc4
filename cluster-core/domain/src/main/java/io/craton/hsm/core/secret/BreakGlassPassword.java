package io.craton.hsm.core.secret;

import io.craton.hsm.core.Octets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/**
 * A new password for the break-glass account: 160 random bits, written as eight groups of four Base32 characters. No one
 * can choose a weaker one, so its verifier need not be slow. Closing wipes it. Not thread-safe.
 */
public final class BreakGlassPassword implements AutoCloseable {
    /** The minimum of SP 800-132. More would only let strangers keep a node busy. */
    public static final int ITERATIONS = 1_000;

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int CHARS = 32;
    private static final int GROUP_CHARS = 4;
    private static final int SALT_DIGITS = 2 * PasswordVerifier.SALT_BYTES;
    private static final int VERIFIER_DIGITS = SALT_DIGITS + 2 * PasswordVerifier.HASH_BYTES;

    private final char[] characters;
    private final PasswordVerifier verifier;

    public BreakGlassPassword(SecureRandom random) {
        char[] plain = new char[CHARS];
        for (int i = 0; i < CHARS; i++) {
            plain[i] = ALPHABET.charAt(random.nextInt(ALPHABET.length()));
        }
        this.characters = grouped(plain);
        this.verifier = PasswordVerifier.of(plain, ITERATIONS, random);
        Arrays.fill(plain, '\0');
    }

    /** The password as a string, which cannot be wiped. Use it only to show the password. */
    public String reveal() {
        return new String(characters);
    }

    public PasswordVerifier verifier() {
        return verifier;
    }

    /** The verifier for a configuration file: its salt and its hash, in hexadecimal. */
    public String verifierText() {
        return verifier.salt().toHex() + verifier.hash().toHex();
    }

    /** Reads a {@link #verifierText}; empty if {@code text} is not one. */
    public static Optional<PasswordVerifier> parseVerifier(String text) {
        return text.matches("[0-9a-f]{" + VERIFIER_DIGITS + "}")
                ? Optional.of(new PasswordVerifier(
                        Octets.ofHex(text.substring(0, SALT_DIGITS)),
                        ITERATIONS,
                        Octets.ofHex(text.substring(SALT_DIGITS))))
                : Optional.empty();
    }

    /** Case, hyphens and spaces do not matter. Does not wipe {@code typed}. */
    public static boolean matches(PasswordVerifier verifier, char[] typed) {
        char[] plain = plain(typed);
        try {
            return plain.length > 0 && verifier.matches(plain);
        } finally {
            Arrays.fill(plain, '\0');
        }
    }

    private static char[] grouped(char[] plain) {
        char[] grouped = new char[plain.length + (plain.length - 1) / GROUP_CHARS];
        int next = 0;
        for (int i = 0; i < plain.length; i++) {
            if (i > 0 && i % GROUP_CHARS == 0) {
                grouped[next++] = '-';
            }
            grouped[next++] = plain[i];
        }
        return grouped;
    }

    private static char[] plain(char[] typed) {
        char[] all = new char[typed.length];
        int length = 0;
        for (char each : typed) {
            if (each != '-' && each != ' ') {
                all[length++] = each >= 'a' && each <= 'z' ? (char) (each - 'a' + 'A') : each;
            }
        }
        char[] plain = Arrays.copyOf(all, length);
        Arrays.fill(all, '\0');
        return plain;
    }

    @Override
    public void close() {
        Arrays.fill(characters, '\0');
    }
}
