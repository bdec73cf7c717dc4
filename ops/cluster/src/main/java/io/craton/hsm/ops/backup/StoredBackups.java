package io.craton.hsm.ops.backup;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.backup.BackupStore.Entry;
import io.craton.hsm.ops.files.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Lists, reads, verifies and expires the backups of one cluster in a store. Thread-safe; every method blocks. */
public final class StoredBackups {
    /** The search for the newest intact backup reads at most this many. */
    private static final int MAX_TRIED = 5;

    /** @param intact the newest intact backup; empty if nothing had to be verified */
    public record Expiry(List<Entry> expired, int kept, Optional<BackupName> intact) {}

    private final BackupStore store;
    private final String cluster;
    private final ClusterKey key;
    private final Path scratch;
    private final ReentrantLock verifying = new ReentrantLock();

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

    /** Reads the whole backup from the store, decrypts it, and checks its name and every file in it. */
    public Manifest verify(BackupName name) throws BackupException {
        if (!verifying.tryLock()) {
            throw BackupException.of("cannot verify " + name, new IOException("this node is verifying another backup"));
        }
        try {
            Directories.delete(scratch);
            try {
                DirectoryStore.createPrivate(scratch);
                Path copy = scratch.resolve(name.toString());
                store.copy(name, copy);
                return BackupFile.unpack(copy, key, scratch.resolve("unpacked"));
            } finally {
                Directories.delete(scratch);
            }
        } catch (IOException e) {
            throw BackupException.of("cannot read " + name, e);
        } finally {
            verifying.unlock();
        }
    }

    /**
     * Deletes the expired backups, oldest first, but only after a newer one has been verified. Files that are dated in
     * the future are kept and not counted, because they would displace every new backup.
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
        if (retention.expired(past, 0, now).isEmpty()) {
            return new Expiry(List.of(), all.size(), Optional.empty());
        }
        int intact = newestIntact(past);
        List<Entry> expired = retention.expired(past, intact, now);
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
                Optional.of(past.get(intact).name()));
    }

    private int newestIntact(List<Entry> all) throws BackupException {
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < Math.min(all.size(), MAX_TRIED); i++) {
            try {
                verify(all.get(i).name());
                return i;
            } catch (BackupException e) {
                problems.add(all.get(i).name() + ": " + e.getMessage());
            }
        }
        throw new BackupException(
                "nothing was deleted, because none of the newest backups can be verified; " + problems.getFirst());
    }
}
