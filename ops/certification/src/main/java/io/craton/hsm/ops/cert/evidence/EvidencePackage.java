package io.craton.hsm.ops.cert.evidence;

import io.craton.hsm.core.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A set of files for a laboratory, with their SHA-256 digests. The same files and timestamp always produce the same
 * bytes.
 */
public final class EvidencePackage {
    private static final String SUMS = "SHA256SUMS";

    private final Instant time;
    private final Map<String, byte[]> files = new TreeMap<>();

    /** @param time the timestamp of every file; ZIP stores it with two-second precision and no earlier than 1980 */
    public EvidencePackage(Instant time) {
        this.time = time;
    }

    /** @throws IllegalArgumentException if the name is already in use */
    public void add(String path, byte[] content) {
        if (path.equals(SUMS) || files.putIfAbsent(path, content) != null) {
            throw new IllegalArgumentException("duplicate file name: " + path);
        }
    }

    /** Adds a text file and returns its bytes. */
    public byte[] add(String path, String content) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        add(path, bytes);
        return bytes;
    }

    /** All files sorted by name, including the digest list in sha256sum format. */
    private Map<String, byte[]> complete() {
        String sums = files.entrySet().stream()
                .map(file -> Sha256.hex(file.getValue()) + "  " + file.getKey() + "\n")
                .collect(Collectors.joining());
        Map<String, byte[]> complete = new TreeMap<>(files);
        complete.put(SUMS, sums.getBytes(StandardCharsets.UTF_8));
        return complete;
    }

    public void writeZip(OutputStream out) throws IOException {
        LocalDateTime local = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
        ZipOutputStream zip = new ZipOutputStream(out);
        for (Map.Entry<String, byte[]> file : complete().entrySet()) {
            ZipEntry entry = new ZipEntry(file.getKey());
            entry.setTimeLocal(local);
            zip.putNextEntry(entry);
            zip.write(file.getValue());
            zip.closeEntry();
        }
        zip.finish();
    }

    /**
     * @throws DirectoryNotEmptyException if the directory has other files, which would look like part of the package
     */
    public void writeTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> present = Files.list(directory)) {
            if (present.findAny().isPresent()) {
                throw new DirectoryNotEmptyException(directory.toString());
            }
        }
        for (Map.Entry<String, byte[]> file : complete().entrySet()) {
            Path target = directory.resolve(file.getKey());
            Files.createDirectories(target.resolveSibling("."));
            Files.write(target, file.getValue());
            Files.setLastModifiedTime(target, FileTime.from(time));
        }
    }
}
