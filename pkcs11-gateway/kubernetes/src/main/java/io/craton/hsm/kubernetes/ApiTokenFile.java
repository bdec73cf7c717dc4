package io.craton.hsm.kubernetes;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.file.TextInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads an API token each time, so that it can be replaced without a restart. The configured file is never changed,
 * because it may be read-only, or be put back by a configuration management tool.
 *
 * @param state the directory for renewed tokens
 */
record ApiTokenFile(Path file, Path state) implements Supplier<String> {

    private static final int MAX_CHARS = 8 * 1024;
    private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");

    /** Fails at the start if the file cannot be used. */
    void requireValid() {
        get();
    }

    @Override
    public String get() {
        return latest(configured());
    }

    String latest(String configured) {
        return Files.exists(renewedFrom(configured)) ? read(renewedFrom(configured)) : configured;
    }

    String configured() {
        return read(file);
    }

    /** The file with the latest successor of a configured token. A token that an operator puts in its place has none. */
    Path renewedFrom(String configured) {
        return state.resolve("renewed-"
                + Sha256.hex(configured.getBytes(StandardCharsets.US_ASCII)).substring(0, 16) + ".token");
    }

    private static String read(Path file) {
        try {
            String token = TextInput.read(file, MAX_CHARS).strip();
            if (!TOKEN.matcher(token).matches()) {
                throw Replies.unusable("The file of --api-token-file must contain only an API token.");
            }
            return token;
        } catch (IOException e) {
            // The path is left out, because a token may have been given in its place.
            String reason = e instanceof FileSystemException failure && failure.getReason() != null
                    ? failure.getReason()
                    : e.getClass().getSimpleName();
            throw Replies.unusable("The file of --api-token-file cannot be read (" + reason + ").");
        }
    }
}
