package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.TokenLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of an {@link EncryptionJournal}: magic (8) | count assumed for unlisted keys (8) | highest count (8) |
 * number of keys (4) | fingerprint (16) and count (8) of each key | HMAC-SHA256 of all preceding bytes (32). The HMAC
 * key is part of the program, so it detects corruption but not tampering. Only one process can use the file at a time.
 * Not thread-safe.
 */
final class EncryptionJournalFile implements AutoCloseable {
    /** Above this number, the least used keys are evicted. Unlisted keys are then charged the highest evicted count. */
    static final int MAX_KEYS = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(EncryptionJournalFile.class);
    private static final byte[] MAGIC = "CRATGCM1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LABEL = "craton-hsm encryption journal".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = MAGIC.length + 2 * Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = KeyFingerprint.BYTES + Long.BYTES;
    private static final int FOOTER_BYTES = 32;
    private static final int MAX_BYTES = HEADER_BYTES + MAX_KEYS * ENTRY_BYTES + FOOTER_BYTES;

    private final Path file;

    /** Holds the lock as long as it is open. */
    private final FileChannel lock;

    private EncryptionJournalFile(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /** @throws IOException if the file cannot be locked exclusively */
    static EncryptionJournalFile open(Path file) throws IOException {
        Path name = file.resolveSibling(file.getFileName() + ".lock");
        FileChannel lock = FileChannel.open(
                name, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), AtomicFile.OWNER_ONLY);
        try {
            if (lock.tryLock() != null) {
                return new EncryptionJournalFile(file, lock);
            }
        } catch (OverlappingFileLockException e) {
            LOG.debug("{} is locked by this process", name, e);
        }
        lock.close();
        throw new IOException(file + " is already in use as an encryption journal");
    }

    /**
     * Reads the counts, or returns an empty ledger if the file does not exist. If the file is damaged, every listed key
     * counts as exhausted. All other keys get the highest count, because they may have been listed before the damage.
     *
     * @throws IOException if the file cannot be read or is not an encryption journal
     */
    EncryptionLedger read() throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            // Read one byte past the limit to detect an oversized file without reading all of it.
            content = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            return EncryptionLedger.EMPTY;
        }
        if (content.length < HEADER_BYTES || !Arrays.equals(content, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new IOException(file + " is not an encryption journal, or is truncated");
        }
        long end = HEADER_BYTES + (long) ByteBuffer.wrap(content).getInt(HEADER_BYTES - Integer.BYTES) * ENTRY_BYTES;
        if (content.length == end) {
            LOG.warn("the encryption journal {} has no footer, so its integrity cannot be checked", file);
            return parsed(content, content.length);
        }
        if (content.length == end + FOOTER_BYTES && hasValidFooter(content)) {
            return parsed(content, (int) end);
        }
        LOG.error("the encryption journal {} is damaged: its keys can no longer encrypt with AES-GCM", file);
        return exhausted(
                parsed(content, content.length), ByteBuffer.wrap(content).getLong(MAGIC.length + Long.BYTES));
    }

    private static boolean hasValidFooter(byte[] content) {
        int end = content.length - FOOTER_BYTES;
        return MessageDigest.isEqual(tag(content, end), Arrays.copyOfRange(content, end, content.length));
    }

    private static byte[] tag(byte[] content, int end) {
        return StorageCrypto.authenticate(LABEL, Arrays.copyOf(content, end));
    }

    /** Parses all complete entries. */
    private static EncryptionLedger parsed(byte[] content, int end) {
        ByteBuffer source = ByteBuffer.wrap(content, HEADER_BYTES, end - HEADER_BYTES);
        PSortedMap<Octets, Long> used = TreePMap.empty();
        while (source.remaining() >= ENTRY_BYTES && used.size() < MAX_KEYS) {
            byte[] fingerprint = new byte[KeyFingerprint.BYTES];
            source.get(fingerprint);
            used = used.plus(Octets.wrap(fingerprint), source.getLong());
        }
        return EncryptionLedger.of(used, ByteBuffer.wrap(content).getLong(MAGIC.length));
    }

    /** Ignores out-of-range counts, which come from the damage or from the footer. */
    private static EncryptionLedger exhausted(EncryptionLedger damaged, long highest) {
        long most = LongStream.concat(
                        LongStream.of(damaged.floor(), highest),
                        damaged.used().values().stream().mapToLong(Long::longValue))
                .filter(count -> count >= 0 && count <= TokenLimits.MAX_ENCRYPTIONS)
                .max()
                .orElse(TokenLimits.MAX_ENCRYPTIONS);
        PSortedMap<Octets, Long> all = TreePMap.empty();
        for (Octets key : damaged.used().keySet()) {
            all = all.plus(key, TokenLimits.MAX_ENCRYPTIONS);
        }
        return EncryptionLedger.of(all, most);
    }

    /** Writes the counts and syncs them to disk. */
    void write(EncryptionLedger ledger) throws IOException {
        Map<Octets, Long> used = ledger.used();
        int end = HEADER_BYTES + used.size() * ENTRY_BYTES;
        ByteBuffer content = ByteBuffer.allocate(end + FOOTER_BYTES)
                .put(MAGIC)
                .putLong(ledger.floor())
                .putLong(used.values().stream().mapToLong(Long::longValue).max().orElse(0))
                .putInt(used.size());
        for (Map.Entry<Octets, Long> key : used.entrySet()) {
            content.put(key.getKey().toByteArray()).putLong(key.getValue());
        }
        content.put(tag(content.array(), end));
        AtomicFile.replace(file, content.array());
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
