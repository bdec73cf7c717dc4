package io.craton.hsm.ops.api;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * A PIN or other secret in a request. It is wiped when it is consumed, at the latest when the request ends. {@link
 * #toString} does not reveal it.
 */
public final class Pin implements AutoCloseable {
    private final char[] characters;

    /** Takes ownership of {@code characters}. */
    public Pin(char[] characters) {
        this.characters = characters;
    }

    /** Moves the PIN into the store as UTF-8 and wipes this copy. */
    public Secret into(SecretStore store) {
        byte[] bytes = utf8();
        close();
        return store.take(bytes);
    }

    /** Returns a copy, which the caller must wipe. */
    public byte[] utf8() {
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(characters));
        byte[] bytes = Arrays.copyOfRange(encoded.array(), 0, encoded.limit());
        Arrays.fill(encoded.array(), (byte) 0);
        return bytes;
    }

    /** Returns the bytes that the text encodes, which the caller must wipe; empty if it is not Base64. */
    public Optional<byte[]> base64() {
        byte[] text = utf8();
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    public int length() {
        return characters.length;
    }

    /** Returns a copy, which the caller must wipe. */
    public char[] copy() {
        return characters.clone();
    }

    /** Returns a string, which cannot be wiped. Use it only for tokens, never for PINs or passwords. */
    public String text() {
        return new String(characters);
    }

    @Override
    public void close() {
        Arrays.fill(characters, '\0');
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
