package io.craton.hsm.crypto.integrity;

import io.craton.hsm.core.file.AtomicFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;

/**
 * A file with an appended signature: the original bytes, an envelope with metadata, and an HMAC-SHA-256 over both.
 * Signed archives and libraries remain loadable by Java and the system loader. Files of any size are read in chunks.
 * Not thread-safe.
 */
public final class SignedFile implements Closeable {
    private static final int PART_BYTES = 1 << 16;

    private final FileChannel file;
    private final Envelope envelope;

    private SignedFile(FileChannel file, Envelope envelope) {
        this.file = file;
        this.envelope = envelope;
    }

    /**
     * Returns empty if the file does not end with a signature: it is unsigned, or bytes were appended, inserted or
     * removed.
     */
    public static Optional<SignedFile> open(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
        Optional<SignedFile> signed = Optional.empty();
        try {
            signed = Envelope.endingAt(file, file.size()).map(envelope -> new SignedFile(file, envelope));
            return signed;
        } finally {
            if (signed.isEmpty()) {
                file.close();
            }
        }
    }

    /** The signer's metadata. Trust it only if {@link #isWhole} returns true. */
    public String metadata() {
        return envelope.metadata();
    }

    /**
     * Whether the file is unchanged since it was signed with the key of {@code mac}. Rejects nested signatures, which
     * signing never produces.
     */
    public boolean isWhole(Mac mac) throws IOException {
        long signed = file.size() - Envelope.TAG_BYTES;
        byte[] tag = Envelope.read(file, signed, Envelope.TAG_BYTES).array();
        return MessageDigest.isEqual(tag, tag(file, signed, mac))
                && Envelope.endingAt(file, envelope.originalBytes()).isEmpty();
    }

    /**
     * Atomically replaces the file with a signed copy that has the same permissions and modification time. An existing
     * signature is replaced.
     *
     * @param metadata at most 4096 bytes
     */
    public static void sign(Path path, String metadata, Mac mac) throws IOException {
        Path original = path.toRealPath();
        Path directory = original.resolveSibling(".").normalize();
        Set<PosixFilePermission> rights = Files.getPosixFilePermissions(original);
        FileTime modified = Files.getLastModifiedTime(original);
        Path copy = Files.createTempFile(directory, original.getFileName() + "-", ".new");
        try {
            Files.copy(original, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
            append(copy, metadata, mac);
            Files.setPosixFilePermissions(copy, rights);
            Files.setLastModifiedTime(copy, modified);
            AtomicFiles.move(copy, original);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void append(Path copy, String metadata, Mac mac) throws IOException {
        try (FileChannel file = FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long end = Envelope.endingAt(file, file.size())
                    .map(Envelope::originalBytes)
                    .orElse(file.size());
            file.truncate(end).position(end);
            write(file, new Envelope(end, metadata).encoded());
            write(file, ByteBuffer.wrap(tag(file, file.size(), mac)));
            file.force(true);
        }
    }

    private static void write(FileChannel file, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private static byte[] tag(FileChannel file, long end, Mac mac) throws IOException {
        mac.reset();
        for (long at = 0; at < end; at += PART_BYTES) {
            mac.update(Envelope.read(file, at, (int) Math.min(PART_BYTES, end - at)));
        }
        return mac.doFinal();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
