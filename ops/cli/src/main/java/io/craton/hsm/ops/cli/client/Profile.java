package io.craton.hsm.ops.cli.client;

import io.craton.hsm.ops.program.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The saved connection of one operator to one cluster: a settings file, and a session next to it.
 *
 * @param file need not exist
 */
public record Profile(String name, Path file) {
    static final String EXTENSION = ".conf";

    public boolean exists() {
        return Files.exists(file);
    }

    /** Empty if the file is missing, invalid or incomplete. */
    public Optional<ConnectionSettings> settings() {
        try {
            return Optional.of(ConnectionSettings.resolve(Map.of(), Map.of(), file));
        } catch (CliException e) {
            return Optional.empty();
        }
    }

    public SavedSignIn signIn() {
        return new SavedSignIn(sibling(".token"));
    }

    public void delete() throws IOException {
        signIn().delete();
        Files.deleteIfExists(file);
    }

    /** The path of the settings file with another extension. */
    Path sibling(String extension) {
        return file.resolveSibling(stem(file) + extension);
    }

    static String stem(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(EXTENSION) ? name.substring(0, name.length() - EXTENSION.length()) : name;
    }
}
