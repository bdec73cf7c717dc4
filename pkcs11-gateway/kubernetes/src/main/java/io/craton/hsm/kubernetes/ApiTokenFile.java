package io.craton.hsm.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads an API token each time, so that it can be replaced without a restart. */
record ApiTokenFile(Path file) implements Supplier<String> {
    private static final int MAX_BYTES = 8 * 1024;
    private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");

    /** Fails at the start if the file cannot be used. */
    void requireValid() {
        get();
    }

    @Override
    public String get() {
        try (InputStream in = Files.newInputStream(file)) {
            String token = new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip();
            if (in.read() >= 0 || !TOKEN.matcher(token).matches()) {
                throw Replies.unusable("The file of --api-token-file must contain only an API token.");
            }
            return token;
        } catch (IOException e) {
            // The path is left out, because a token may have been given in its place.
            throw Replies.unusable("The file of --api-token-file cannot be read ("
                    + e.getClass().getSimpleName() + ").");
        }
    }
}
