package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Golden files with the expected output of the code. Run with {@code -Dcraton.golden.update=true} to rewrite them, and
 * review the diff before committing.
 */
public final class Golden {
    private Golden() {}

    /** Compares {@code actual} with the file, given relative to the module's folder. */
    public static void verify(Path file, String actual) {
        try {
            if (Boolean.getBoolean("craton.golden.update")) {
                Files.createDirectories(file.toAbsolutePath().getParent());
                Files.writeString(file, actual);
            }
            assertThat(actual).isEqualTo(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("golden file " + file, e);
        }
    }
}
