package io.craton.hsm.ops.backup;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupStore.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
            return store.newestFirst(cluster);
        } catch (IOException e) {
            throw BackupException.of("cannot list " + location(), e);
        }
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

    /** Up to {@code count} backups, and at least one. The first is read now, the others once in the life of this object. */
    private List<Entry> newestIntact(List<Entry> newestFirst, int count) throws BackupException {
        verified.retainAll(newestFirst.stream().map(Entry::name).collect(Collectors.toSet()));
        List<Entry> intact = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Entry entry : newestFirst) {
            if (intact.size() == count || problems.size() == MAX_UNVERIFIED) {
                break;
            }
            try {
                if (intact.isEmpty() || !verified.contains(entry.name())) {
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
