package io.craton.hsm.ops.backup;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupStore.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists, reads, verifies and expires the backups of one cluster in a store. Thread-safe; every method blocks. */
public final class StoredBackups {
    private static final Logger LOG = LoggerFactory.getLogger(StoredBackups.class);

    /** The search for intact backups ends after this many that cannot be verified. */
    private static final int MAX_UNVERIFIED = 5;

    /** {@link #neededKeys} reads this many headers, and then more until the time is up. */
    private static final int MIN_HEADERS = 5;

    private static final Duration HEADER_TIME = Duration.ofSeconds(1);

    /** @param intact the newest intact backup; empty if nothing had to be verified */
    public record Expiry(List<Entry> expired, int kept, Optional<BackupName> intact) {}

    private final BackupStore store;
    private final String cluster;
    private final ClusterKey key;
    private final Path scratch;
    private final ReentrantLock verifying = new ReentrantLock();
    private final BackupProgress progress = new BackupProgress(LOG::info);

    /** The listed backups whose latest verification by this object succeeded. */
    private final Set<BackupName> verified = ConcurrentHashMap.newKeySet();

    /** What the headers of listed backups say. */
    private final Map<BackupName, List<KeyId>> needed = new ConcurrentHashMap<>();

    /** @param scratch a directory that this object creates and deletes as needed */
    public StoredBackups(BackupStore store, String cluster, ClusterKey key, Path scratch) {
        this.store = store;
        this.cluster = cluster;
        this.key = key;
        this.scratch = scratch;
    }

    public String location() {
        return store.locate("");
    }

    /** Empty unless a backup is being verified. */
    Optional<String> progress() {
        return progress.now();
    }

    /** The newest first. */
    public List<Entry> list() throws BackupException {
        try {
            List<Entry> all = store.newestFirst(cluster);
            Set<BackupName> names = all.stream().map(Entry::name).collect(Collectors.toSet());
            verified.retainAll(names);
            needed.keySet().retainAll(names);
            return all;
        } catch (IOException e) {
            throw BackupException.of("cannot list " + location(), e);
        }
    }

    /**
     * The cluster keys that each of these backups needs. A backup is left out if its header is unreadable, or if there was
     * no time for it; the next call goes on from there.
     */
    public Map<BackupName, List<KeyId>> neededKeys(List<Entry> entries) {
        long deadline = System.nanoTime() + HEADER_TIME.toNanos();
        int read = 0;
        Map<BackupName, List<KeyId>> found = new HashMap<>();
        for (Entry entry : entries) {
            BackupName name = entry.name();
            if (!needed.containsKey(name) && (read++ < MIN_HEADERS || System.nanoTime() - deadline < 0)) {
                try {
                    readHeader(name);
                } catch (IOException | BackupException e) {
                    LOG.debug("cannot read the header of {}: {}", name, e.toString());
                }
            }
            Optional.ofNullable(needed.get(name)).ifPresent(keys -> found.put(name, keys));
        }
        return found;
    }

    private void readHeader(BackupName name) throws IOException, BackupException {
        needed.put(name, BackupEncryption.neededKeys(store.read(name, 0, BackupEncryption.MAX_HEADER_BYTES)));
    }

    /** Those of the keys that this node does not have. */
    public List<KeyId> missing(List<KeyId> keys) {
        List<KeyId> own = key.ids();
        return keys.stream().filter(id -> !own.contains(id)).toList();
    }

    /** Whether a backup may need another key than the active one. */
    boolean mayNeedFormerKey() throws BackupException {
        List<Entry> all = list();
        Map<BackupName, List<KeyId>> keys = neededKeys(all);
        return !all.stream().allMatch(entry -> List.of(key.active()).equals(keys.get(entry.name())));
    }

    /** Empty unless the text is the name of a backup of this cluster. */
    public Optional<BackupName> named(String text) {
        return BackupName.parse(text).filter(name -> name.cluster().equals(cluster));
    }

    /** See {@link BackupStore#read}. */
    public byte[] read(BackupName name, long offset) throws BackupException {
        try {
            return store.read(name, offset);
        } catch (IOException e) {
            throw BackupException.of("cannot read " + name, e);
        }
    }

    /** Reads the whole backup from the store, decrypts it, and checks its name and every record in it. */
    public Manifest verify(BackupName name) throws BackupException {
        if (!verifying.tryLock()) {
            throw BackupException.of("cannot verify " + name, new IOException("this node is verifying another backup"));
        }
        try {
            verified.remove(name);
            Directories.delete(scratch);
            try {
                DirectoryStore.createPrivate(scratch);
                Path copy = scratch.resolve(name.toString());
                long bytes = store.bytes(name);
                // The copy, the decrypted archive and its files.
                DataDiskReserve.requireRoomToWork(scratch, 3 * bytes);
                progress.begin("Fetching", bytes);
                store.copy(name, copy);
                Manifest manifest = BackupFile.unpack(copy, key, scratch.resolve("unpacked"), progress);
                needed.put(
                        name,
                        BackupEncryption.neededKeys(DirectoryStore.read(copy, 0, BackupEncryption.MAX_HEADER_BYTES)));
                verified.add(name);
                return manifest;
            } finally {
                Directories.delete(scratch);
            }
        } catch (IOException e) {
            throw BackupException.of("cannot read " + name, e);
        } finally {
            progress.end();
            verifying.unlock();
        }
    }

    /**
     * Deletes the expired backups, oldest first, but only after the newer ones that replace them have been verified.
     * Files that are damaged or dated in the future are kept and not counted, so that they displace no good backup.
     */
    public Expiry expire(Retention retention, ClusterTime time, boolean isDryRun) throws BackupException {
        if (!time.isAgreed()) {
            throw new BackupException("nothing was deleted, because the nodes do not agree on the time");
        }
        Instant now = time.instant();
        List<Entry> all = list();
        List<Entry> past = all.stream()
                .filter(entry -> !entry.name().created().isAfter(now))
                .toList();
        if (retention.expired(past, retention.intactCount(), now).isEmpty()) {
            return new Expiry(List.of(), all.size(), Optional.empty());
        }
        List<Entry> intact = newestIntact(past, retention.intactCount());
        List<Entry> expired = intact.size() < retention.intactCount()
                ? List.of()
                : retention.expired(past, past.indexOf(intact.getLast()) + 1, now);
        for (Entry entry : isDryRun ? List.<Entry>of() : expired.reversed()) {
            try {
                store.delete(entry.name());
            } catch (IOException e) {
                throw BackupException.of("cannot delete " + entry.name(), e);
            }
        }
        return new Expiry(
                expired,
                all.size() - expired.size(),
                Optional.of(intact.getFirst().name()));
    }

    private boolean isVerifiedForCurrentKeys(BackupName name) {
        List<KeyId> keys = needed.get(name);
        return verified.contains(name) && keys != null && missing(keys).isEmpty();
    }

    /** Up to {@code count} backups, and at least one. The first is read now, the others once in the life of this object. */
    private List<Entry> newestIntact(List<Entry> newestFirst, int count) throws BackupException {
        List<Entry> intact = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Entry entry : newestFirst) {
            if (intact.size() == count || problems.size() == MAX_UNVERIFIED) {
                break;
            }
            try {
                if (intact.isEmpty() || !isVerifiedForCurrentKeys(entry.name())) {
                    verify(entry.name());
                }
                intact.add(entry);
            } catch (BackupException e) {
                LOG.warn("the backup {} does not count for the retention: {}", entry.name(), e.getMessage());
                problems.add(entry.name() + ": " + e.getMessage());
            }
        }
        if (intact.isEmpty()) {
            throw new BackupException(
                    "nothing was deleted, because none of the newest backups can be verified; " + problems.getFirst());
        }
        return intact;
    }
}
