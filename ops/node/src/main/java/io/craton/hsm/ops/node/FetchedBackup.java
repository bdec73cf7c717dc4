package io.craton.hsm.ops.node;

import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.config.BackupSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * A temporary copy of a backup from the configured directory or bucket, for a node that is not running.
 *
 * @param older the names of a few backups before it, in case this one is unusable
 */
public record FetchedBackup(Path file, List<String> older) implements AutoCloseable {
    private static final int OLDER_SHOWN = 3;

    /** @param wanted the name of a backup, or the name of a cluster for its newest backup */
    public static FetchedBackup of(NodeConfiguration configuration, String wanted) throws NodeStartException {
        BackupStore store = BackupStore.of(configuration.backup());
        Optional<BackupName> exact = BackupName.parse(wanted);
        if (exact.isEmpty() && !wanted.matches("[a-z0-9-]{1,32}")) {
            throw new NodeStartException("--stored expects the name of a backup or of a cluster, not " + wanted);
        }
        try {
            List<BackupName> names = exact.isPresent()
                    ? List.of(exact.get())
                    : store.newestFirst(wanted).stream()
                            .map(BackupStore.Entry::name)
                            .toList();
            if (names.isEmpty()) {
                throw new NodeStartException(store.locate("") + " has no backup of the cluster " + wanted);
            }
            Path directory = BackupSettings.localDirectory(configuration.node().dataDirectory())
                    .resolve("fetched");
            Directories.delete(directory);
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Path file = directory.resolve(names.getFirst().toString());
            store.copy(names.getFirst(), file);
            return new FetchedBackup(
                    file,
                    names.stream()
                            .skip(1)
                            .limit(OLDER_SHOWN)
                            .map(BackupName::toString)
                            .toList());
        } catch (IOException e) {
            throw new NodeStartException("cannot fetch the backup from " + store.locate("") + ": " + e, e);
        }
    }

    @Override
    public void close() throws NodeStartException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new NodeStartException("cannot delete " + file + ": " + e, e);
        }
    }
}
