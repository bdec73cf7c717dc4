package io.craton.hsm.ops.backup;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Backups in a directory of this machine, which may be a network file system. */
record DirectoryStore(Path directory) implements BackupStore {
    /** Another node may be writing to a shared directory, so only old drafts are deleted. */
    private static final Duration DRAFT_LIFETIME = Duration.ofDays(1);

    @Override
    public String locate(String name) {
        return directory.resolve(name).toString();
    }

    @Override
    public void put(BackupName name, Path file) throws IOException {
        try {
            createPrivate(directory);
            deleteDrafts(name.cluster());
            // The backup was made in the node's data directory. A FileStore cannot be looked up inside a chroot.
            if (Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(directory, "unix:dev"))) {
                DataDiskReserve.requireRoomToKeep(directory, Files.size(file));
            }
            PrivateFile.replace(directory.resolve(name.toString()), out -> Files.copy(file, out));
        } catch (FileSystemException e) {
            throw "Read-only file system".equals(e.getReason())
                    ? new IOException(
                            directory + " is read-only for the node; under systemd, "
                                    + BackupSettings.sandboxAdvice(directory),
                            e)
                    : e;
        }
    }

    static void createPrivate(Path directory) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private void deleteDrafts(String cluster) throws IOException {
        Instant limit = Instant.now().minus(DRAFT_LIFETIME);
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(directory, cluster + "-*Z.{backup,zip}-*.new")) {
            for (Path draft : drafts) {
                if (Instant.ofEpochMilli(draft.toFile().lastModified()).isBefore(limit)) {
                    Files.deleteIfExists(draft);
                }
            }
        }
    }

    @Override
    public List<Entry> list(String cluster) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Optional<BackupName> name = BackupName.parse(String.valueOf(file.getFileName()))
                        .filter(it -> it.cluster().equals(cluster));
                if (name.isPresent()) {
                    entry(name.get(), file).ifPresent(entries::add);
                    BackupStore.requireListable(entries.size());
                }
            }
        } catch (DirectoryIteratorException e) {
            throw new IOException(directory + " cannot be read to its end", e);
        }
        return entries;
    }

    /** Any other failure than a deleted file fails the listing, because this may be the newest backup. */
    private static Optional<Entry> entry(BackupName name, Path file) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.isRegularFile() ? Optional.of(new Entry(name, attributes.size())) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public long bytes(BackupName name) throws IOException {
        return Files.size(directory.resolve(name.toString()));
    }

    @Override
    public byte[] read(BackupName name, long offset, int length) throws IOException {
        return read(directory.resolve(name.toString()), offset, length);
    }

    static byte[] read(Path path, long offset) throws IOException {
        return read(path, offset, MAX_READ_BYTES);
    }

    /** Does not follow links: whoever can write to the directory must not get other files of the node. */
    static byte[] read(Path path, long offset, int length) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            return Channels.newInputStream(file.position(offset)).readNBytes(length);
        }
    }

    @Override
    public void delete(BackupName name) throws IOException {
        Files.deleteIfExists(directory.resolve(name.toString()));
    }
}
