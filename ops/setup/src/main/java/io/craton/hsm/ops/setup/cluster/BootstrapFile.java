package io.craton.hsm.ops.setup.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The file {@code raft/founding}, which tells a node to create a new cluster at its first start
 * (docs/internals/replication.md). Root changes it in a directory of the service user, who could replace any part of the
 * path with a link at any time. The directories are therefore opened, checked, and used through their descriptors.
 */
public final class BootstrapFile {
    private static final Path RAFT = Path.of("raft");
    private static final Path MARKER = Path.of("founding");
    private static final Path DRAFT = Path.of("founding.new");

    private BootstrapFile() {}

    /** @param access names the owner of the directory {@code data} */
    public static void write(Path data, FileAccess access) {
        try (SecureDirectoryStream<Path> parent = open(data, access)) {
            if (!Files.exists(data.resolve(RAFT), NOFOLLOW_LINKS)) {
                SafeFiles.directory(data.resolve(RAFT), FileAccess.PRIVATE);
            }
            try (SecureDirectoryStream<Path> raft = parent.newDirectoryStream(RAFT, NOFOLLOW_LINKS)) {
                deleteIfExists(raft, DRAFT);
                raft.newByteChannel(
                                DRAFT,
                                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                        .close();
                if (access.owner() != null) {
                    raft.getFileAttributeView(DRAFT, PosixFileAttributeView.class, NOFOLLOW_LINKS)
                            .setOwner(access.owner());
                    raft.getFileAttributeView(PosixFileAttributeView.class).setOwner(access.owner());
                }
                raft.move(DRAFT, raft, MARKER);
            }
            sync(data.resolve(RAFT));
        } catch (IOException e) {
            throw SafeFiles.failure("write to", data.resolve(RAFT), e);
        }
    }

    static void delete(Path data, FileAccess access) {
        if (!Files.exists(data.resolve(RAFT).resolve(MARKER), NOFOLLOW_LINKS)) {
            return;
        }
        try (SecureDirectoryStream<Path> parent = open(data, access);
                SecureDirectoryStream<Path> raft = parent.newDirectoryStream(RAFT, NOFOLLOW_LINKS)) {
            deleteIfExists(raft, MARKER);
            sync(data.resolve(RAFT));
        } catch (IOException e) {
            throw SafeFiles.failure("write to", data.resolve(RAFT), e);
        }
    }

    /** It may be a link to another disk. Where the service user can write anyway, root gives that user nothing. */
    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static SecureDirectoryStream<Path> open(Path data, FileAccess access) throws IOException {
        var directory = (SecureDirectoryStream<Path>) Files.newDirectoryStream(data);
        try {
            PosixFileAttributeView view = directory.getFileAttributeView(PosixFileAttributeView.class);
            if (access.owner() != null && !access.owner().equals(view.getOwner())) {
                throw new SetupException(data + " leads to a directory that does not belong to the user "
                        + access.owner().getName() + "; remove the link, or check its target and change the owner");
            }
            return directory;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private static void deleteIfExists(SecureDirectoryStream<Path> directory, Path name) throws IOException {
        try {
            directory.deleteFile(name);
        } catch (NoSuchFileException _) {
            // There is nothing to delete.
        }
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
