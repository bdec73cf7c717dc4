package io.craton.hsm.formats.file;

import io.craton.hsm.core.codec.Checksummed;
import io.craton.hsm.core.file.AtomicFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * A small file with a checksum, for content that a node can get again. A damaged file is renamed and then counts as
 * missing, so it never keeps a node from starting. One thread at a time may use a file.
 */
public record CheckedFile(Path path) {
    /** Ends the name of a file that was found damaged. Its modification time tells when. */
    public static final String DAMAGED_SUFFIX = ".damaged";

    /** Replaces the file atomically and durably, with mode 0600. */
    public void write(byte[] content) throws IOException {
        PrivateFile.replace(path, Checksummed.wrap(content));
    }

    /** Empty if the file is missing or damaged. Content of more than {@code maxBytes} counts as damage. */
    public Optional<byte[]> read(int maxBytes) throws IOException {
        Optional<byte[]> content;
        try (InputStream in = Files.newInputStream(path)) {
            content = Checksummed.unwrap(in.readNBytes(maxBytes + Checksummed.TRAILER_BYTES));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        if (content.isEmpty()) {
            setAside(path);
        }
        return content;
    }

    /** Renames a damaged file, so that it can be written again and the node raises an alert. */
    public static void setAside(Path file) throws IOException {
        setAside(file, file.resolveSibling(file.getFileName() + DAMAGED_SUFFIX));
    }

    /** @param aside a sibling of the file or directory, whose name ends with {@link #DAMAGED_SUFFIX} */
    public static void setAside(Path file, Path aside) throws IOException {
        LoggerFactory.getLogger(CheckedFile.class).warn("{} is damaged; it is kept as {} and replaced", file, aside);
        AtomicFiles.move(file, aside);
        Files.setLastModifiedTime(aside, FileTime.from(Instant.now()));
    }
}
