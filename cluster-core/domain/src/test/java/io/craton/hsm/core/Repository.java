package io.craton.hsm.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The checkout that contains the running test. Tests run in the directory of their module. */
public final class Repository {
    public static final Path ROOT = findRoot();

    /** Where the build puts the jars of the cryptographic providers. */
    public static final Path BACKENDS = resolve("crypto-backend/module/target/backends");

    private Repository() {}

    /** Returns the absolute path of a file, given its path relative to the root. */
    public static Path resolve(String path) {
        return ROOT.resolve(path);
    }

    /** The directories of the Maven modules, in build order. */
    public static List<Path> modules() {
        try {
            return Pattern.compile("<module>(.*)</module>")
                    .matcher(Files.readString(resolve("pom.xml")))
                    .results()
                    .map(module -> resolve(module.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory.resolve(".mvn"))) {
                return directory;
            }
        }
        throw new IllegalStateException(start + " is not inside the repository");
    }
}
