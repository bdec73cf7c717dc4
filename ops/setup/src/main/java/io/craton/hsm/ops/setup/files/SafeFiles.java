package io.craton.hsm.ops.setup.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.core.file.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** File operations that are atomic and durable when they return. All failures are {@link SetupException}s. */
public final class SafeFiles {
    /** Enough for the records of 100,000 certificates. */
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private SafeFiles() {}

    public static byte[] read(Path file) {
        return read(file, new OpenOption[0]);
    }

    /** For a file in a directory of the service user, who must not redirect root to another file. */
    public static byte[] readUntrusted(Path file) {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            throw new SetupException(file + " is not a regular file; move it away");
        }
        return read(file, new OpenOption[] {NOFOLLOW_LINKS});
    }

    private static byte[] read(Path file, OpenOption[] options) {
        try (InputStream in = Files.newInputStream(file, options)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new SetupException(file + " is larger than " + MAX_BYTES + " bytes");
            }
            return content;
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    public static String readText(Path file) {
        try {
            return TextInput.read(file, MAX_BYTES);
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    public static void write(Path file, String text, FileAccess access) {
        write(file, text.getBytes(UTF_8), access);
    }

    /** Creates or replaces a file. Only one process at a time may write the same file. */
    public static void write(Path file, byte[] content, FileAccess access) {
        try {
            AtomicFiles.replace(
                    file,
                    content,
                    PosixFilePermissions.asFileAttribute(access.ofFile()),
                    draft -> apply(draft, access, access.ofFile()));
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    /** Renames a file or directory, replacing a file of that name. */
    public static void move(Path from, Path to) {
        try {
            AtomicFiles.move(from, to);
        } catch (IOException e) {
            throw failure("write", to, e);
        }
    }

    /** Creates a directory, or sets the access to an existing one. Missing parents are public. */
    public static void directory(Path directory, FileAccess access) {
        try {
            if (!Files.isDirectory(directory)) {
                if (!Files.isDirectory(parent(directory))) {
                    directory(parent(directory), FileAccess.PUBLIC);
                }
                Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(access.ofDirectory()));
                AtomicFiles.syncParent(directory);
            }
            apply(directory, access, access.ofDirectory());
        } catch (IOException e) {
            throw failure("create", directory, e);
        }
    }

    /** The entries of a directory, sorted; none if it does not exist. */
    public static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failure("read", directory, e);
        }
    }

    /** Deletes a file, or a directory with its content, if it exists. Symbolic links are not followed. */
    public static void delete(Path path) {
        if (!Files.exists(path, NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(path)) {
            for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
            AtomicFiles.syncParent(path);
        } catch (IOException e) {
            throw failure("delete", path, e);
        }
    }

    /** Root writes into directories of the service user, who could replace an entry with a link at any time. */
    private static void apply(Path path, FileAccess access, Set<PosixFilePermission> permissions) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        if (Files.isSymbolicLink(path)) {
            return;
        }
        if (!view.readAttributes().permissions().equals(permissions)) {
            view.setPermissions(permissions);
        }
        if (access.owner() != null) {
            view.setOwner(access.owner());
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent());
    }

    public static SetupException failure(String action, Path path, IOException cause) {
        String reason = switch (cause) {
            case AccessDeniedException _ -> "permission denied; run the command as root or as the owner of the files";
            case NoSuchFileException _ -> "no such file or directory";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            default -> cause.toString();
        };
        return new SetupException("cannot " + action + " " + path + ": " + reason, cause);
    }
}
