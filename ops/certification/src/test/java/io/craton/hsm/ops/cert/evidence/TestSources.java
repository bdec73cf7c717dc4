package io.craton.hsm.ops.cert.evidence;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The sources of all modules' tests. */
public final class TestSources {
    private TestSources() {}

    /** @param test a class relative to {@code io.craton.hsm}, optionally followed by {@code #} and a method */
    public static boolean has(String test) {
        String[] parts = test.split("#", 2);
        String file = "src/test/java/io/craton/hsm/" + parts[0].replace('.', '/') + ".java";
        return Repository.modules().stream()
                .map(module -> module.resolve(file))
                .filter(Files::exists)
                .anyMatch(source -> parts.length == 1 || read(source).contains("void " + parts[1] + "("));
    }

    private static String read(Path source) {
        try {
            return Files.readString(source);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
