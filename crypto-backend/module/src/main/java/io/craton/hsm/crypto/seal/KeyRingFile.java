package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The key ring file of a node. It holds either a single 32-byte key, or magic (8) | number of keys (1) | index of the
 * active key (1) | 32-byte keys, oldest first. After a key has been removed, the file has a different magic, and the
 * keys are followed by the ID (8) and derived MAC key (32) of each removed key, for verifying its proofs. The file is
 * replaced atomically. An operator may append the 32 bytes of the next key to either form ({@link ProvidedKeys}).
 * A {@link ProtectedKeyFile} contains the ring in encrypted form.
 */
final class KeyRingFile {
    private static final byte[] MAGIC = "CRATKEY1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MAGIC_WITH_RETIRED_KEYS = "CRATKEY2".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = MAGIC.length + 2;
    private static final int MAX_BYTES =
            HEADER_BYTES + KeyRing.MAX_KEYS * ClusterKey.BYTES + KeyRing.MAX_RETIRED_MAC_KEYS * RetiredMacKey.BYTES;

    /** @param hasNextKey whether the last key of the ring was appended by the operator */
    record Contents(KeyRing ring, boolean hasNextKey, KeyProtection protection) {}

    private final Path file;

    KeyRingFile(Path file) {
        this.file = file;
    }

    Path path() {
        return file;
    }

    /** False in a read-only directory, and for a file that is mounted or linked from another file system. */
    boolean isReplaceable() {
        Path directory = file.toAbsolutePath().resolveSibling(".");
        try {
            return Files.isWritable(directory)
                    && Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(directory, "unix:dev"))
                    && (Files.isWritable(file)
                            || Files.isWritable(file.toRealPath().resolveSibling(".")));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * @throws ClusterKeyException if the file is unreadable, has neither format, or is accessible to other users
     */
    Contents read() {
        return read(Optional.empty());
    }

    /** As {@link #read()}, but also reads a protected file that has one of the {@code known} keys. */
    Contents read(Optional<KeyRing> known) {
        byte[] content = content();
        if (!ProtectedKeyFile.isProtected(content)) {
            return parsed(content);
        }
        ProtectedKeyFile found = parsedProtected(content);
        KeyRing ring = known.flatMap(found::decryptWith)
                .orElseThrow(() -> new ClusterKeyException("cluster key file " + file + " is protected ("
                        + found.protection().method().word() + "), and "
                        + (known.isEmpty() ? "has not been unsealed" : "is damaged or has none of this node's keys")));
        return new Contents(ring, false, found.protection());
    }

    Optional<ProtectedKeyFile> readProtected() {
        byte[] content = content();
        try {
            return ProtectedKeyFile.isProtected(content) ? Optional.of(parsedProtected(content)) : Optional.empty();
        } finally {
            Secrets.wipe(content);
        }
    }

    private ProtectedKeyFile parsedProtected(byte[] content) {
        try {
            return ProtectedKeyFile.parse(content);
        } catch (CorruptRecordException e) {
            throw new ClusterKeyException("cluster key file " + file + " is damaged (" + e.getMessage() + ")", e);
        }
    }

    private byte[] content() {
        try {
            Optional<String> exposure = SecretFile.exposure(file);
            if (exposure.isPresent()) {
                throw new ClusterKeyException("cluster key file: " + exposure.get());
            }
            try (InputStream in = Files.newInputStream(file)) {
                // Read one byte past the limit to detect an oversized file without reading all of it.
                return in.readNBytes(ProtectedKeyFile.MAX_BYTES + 1);
            }
        } catch (NoSuchFileException e) {
            throw new ClusterKeyException("there is no cluster key file " + file, e);
        } catch (IOException e) {
            throw new ClusterKeyException("cluster key file " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private Contents parsed(byte[] content) {
        byte[] present = Arrays.copyOf(content, Math.max(0, content.length - ClusterKey.BYTES));
        try {
            if (isKeyOrRing(content)) {
                return new Contents(ring(content), false, KeyProtection.NONE);
            }
            if (!hasNextKey(content)) {
                throw new ClusterKeyException("cluster key file " + file + " does not have exactly " + ClusterKey.BYTES
                        + " bytes (" + file.toFile().length() + ") and is not a key ring written by a node");
            }
            KeyRing ring = ring(present);
            KeyRing withNext = ring.with(RootKey.of(Arrays.copyOfRange(content, present.length, content.length)));
            return new Contents(withNext, withNext.keys().size() > ring.keys().size(), KeyProtection.NONE);
        } finally {
            Secrets.wipe(present);
            Secrets.wipe(content);
        }
    }

    /** Empty if this is not the result of {@link #encode}. */
    static Optional<KeyRing> decode(byte[] content) {
        return isRing(content) ? Optional.of(ring(content)) : Optional.empty();
    }

    private static KeyRing ring(byte[] content) {
        if (content.length == ClusterKey.BYTES) {
            return KeyRing.of(RootKey.of(content.clone()));
        }
        List<RootKey> keys = new ArrayList<>();
        int at = HEADER_BYTES;
        for (; keys.size() < content[MAGIC.length]; at += ClusterKey.BYTES) {
            keys.add(RootKey.of(Arrays.copyOfRange(content, at, at + ClusterKey.BYTES)));
        }
        return new KeyRing(keys, keys.get(content[MAGIC.length + 1]), RetiredMacKey.readAll(content, at));
    }

    private static boolean isKeyOrRing(byte[] content) {
        return content.length == ClusterKey.BYTES || isRing(content);
    }

    /** Text is not a next key. Otherwise one key in hexadecimal would pass for two keys of half the strength. */
    static boolean hasNextKey(byte[] content) {
        byte[] present = Arrays.copyOf(content, Math.max(0, content.length - ClusterKey.BYTES));
        try {
            return (present.length == ClusterKey.BYTES || (isRing(present) && present[MAGIC.length] < KeyRing.MAX_KEYS))
                    && !IntStream.range(present.length, content.length)
                            .allMatch(at -> content[at] == '\n' || (content[at] >= ' ' && content[at] <= '~'));
        } finally {
            Secrets.wipe(present);
        }
    }

    static boolean isLength(long bytes) {
        return bytes == ClusterKey.BYTES
                || bytes <= MAX_BYTES
                        && IntStream.rangeClosed(1, KeyRing.MAX_KEYS)
                                .mapToLong(keys -> bytes - HEADER_BYTES - (long) keys * ClusterKey.BYTES)
                                .anyMatch(rest -> rest >= 0 && rest % RetiredMacKey.BYTES == 0);
    }

    private static boolean isRing(byte[] content) {
        boolean hasRetiredKeys = begins(content, MAGIC_WITH_RETIRED_KEYS);
        if (!hasRetiredKeys && !begins(content, MAGIC)) {
            return false;
        }
        int count = content[MAGIC.length];
        int active = content[MAGIC.length + 1];
        int rest = content.length - HEADER_BYTES - count * ClusterKey.BYTES;
        return count >= 1
                && count <= KeyRing.MAX_KEYS
                && active >= 0
                && active < count
                && (hasRetiredKeys
                        ? rest > 0
                                && rest % RetiredMacKey.BYTES == 0
                                && rest / RetiredMacKey.BYTES <= KeyRing.MAX_RETIRED_MAC_KEYS
                        : rest == 0);
    }

    private static boolean begins(byte[] content, byte[] magic) {
        return content.length >= HEADER_BYTES && Arrays.equals(content, 0, magic.length, magic, 0, magic.length);
    }

    /** Writes the ring with mode 0600 and syncs it to disk. Call only inside {@link #locked}. */
    void write(KeyRing ring, KeyProtection protection, KeyDevice.Finder devices) throws IOException {
        if (!protection.isPlain() && Files.isSymbolicLink(file)) {
            throw new IOException("cluster key file " + file + " is a link, and its target would keep the key;"
                    + " set cluster.key-file to the file itself");
        }
        byte[] content = protection.isPlain()
                ? encode(ring)
                : ProtectedKeyFile.of(ring, protection, devices).bytes();
        try {
            AtomicFiles.replace(file, content);
        } finally {
            Secrets.wipe(content);
        }
    }

    /** The plain form, which the caller wipes. */
    static byte[] encode(KeyRing ring) {
        byte[] content = new byte
                [HEADER_BYTES
                        + ring.keys().size() * ClusterKey.BYTES
                        + ring.retiredMacKeys().size() * RetiredMacKey.BYTES];
        fill(ByteBuffer.wrap(content), ring);
        return content;
    }

    private static void fill(ByteBuffer target, KeyRing ring) {
        target.put(ring.retiredMacKeys().isEmpty() ? MAGIC : MAGIC_WITH_RETIRED_KEYS);
        target.put((byte) ring.keys().size());
        target.put((byte) ring.keys().indexOf(ring.active()));
        for (RootKey key : ring.keys()) {
            key.bytes().withBytes(target::put);
        }
        ring.retiredMacKeys().forEach(retired -> retired.writeTo(target));
    }

    /** An action that runs under the file lock. Nodes on the same machine may share the file. */
    interface Change<R> {
        R make() throws IOException;
    }

    <R> R locked(Change<R> change) throws IOException {
        Path lock = file.resolveSibling(file.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(
                        lock, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), AtomicFiles.OWNER_ONLY);
                FileLock held = channel.lock()) {
            if (!held.isValid()) {
                throw new IOException(lock + " cannot be locked");
            }
            return change.make();
        }
    }
}
