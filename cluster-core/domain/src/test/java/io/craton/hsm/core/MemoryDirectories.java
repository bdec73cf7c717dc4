package io.craton.hsm.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates temporary test directories in memory if there is enough room. Nodes sync every write, so several nodes on one
 * disk would mostly wait for it. Directories left by a killed JVM are deleted by the next one.
 */
public final class MemoryDirectories implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Containers often have 64 MB there. */
    private static final long ENOUGH_BYTES = 2L << 30;

    private static final String PREFIX = "craton-test-";

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        return create();
    }

    /** Creates a directory. The caller deletes it. */
    public static Path create() throws IOException {
        if (!Files.isWritable(MEMORY) || MEMORY.toFile().getUsableSpace() < ENOUGH_BYTES) {
            return Files.createTempDirectory(PREFIX);
        }
        deleteOrphans();
        return Files.createTempDirectory(
                MEMORY, PREFIX + ProcessHandle.current().pid() + "-");
    }

    private static synchronized void deleteOrphans() throws IOException {
        List<Path> orphans;
        try (Stream<Path> all = Files.list(MEMORY)) {
            orphans = all.filter(MemoryDirectories::isOrphan).toList();
        }
        for (Path orphan : orphans) {
            Path ours = MEMORY.resolve(PREFIX + ProcessHandle.current().pid() + "-" + orphan.getFileName());
            try {
                delete(Files.move(orphan, ours));
            } catch (NoSuchFileException e) {
                // Another process was first.
            }
        }
    }

    private static boolean isOrphan(Path directory) {
        String name = directory.getFileName().toString();
        return name.matches(PREFIX + "[0-9]+-.*")
                && Files.isWritable(directory)
                && ProcessHandle.of(Long.parseLong(name.split("-")[2])).isEmpty();
    }

    /** Deletes a directory recursively, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
