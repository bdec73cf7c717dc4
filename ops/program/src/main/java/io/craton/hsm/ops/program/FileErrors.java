package io.craton.hsm.ops.program;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;

/** Describes a failed file operation without the names of Java classes. */
public final class FileErrors {
    private FileErrors() {}

    /** The reason, for a message that names the file itself. */
    public static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "the file exists";
            case NotDirectoryException _ -> "not a directory";
            case FileSystemException e -> Objects.requireNonNullElse(e.getReason(), e.toString());
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }

    /**
     * As {@link #describe}, for the file of a secret. If there is no such file, its name may be the secret itself, and is
     * repeated only if it begins with a directory that exists.
     *
     * @param option the option or parameter that has named the file
     */
    public static String describeSecret(String option, Path file, IOException failure) {
        Path directory = file.getParent();
        boolean isPath = Files.exists(file)
                || failure instanceof AccessDeniedException
                || (directory != null && directory.getNameCount() > 0 && Files.isDirectory(directory));
        return isPath
                ? file + ": " + reason(failure)
                : "the file of " + option + ": " + reason(failure)
                        + (file.toString().startsWith("@")
                                ? "; give its name without @"
                                : "; give the name of a file, not the secret itself");
    }

    /** The file, if it is known, and the reason. */
    public static String describe(IOException failure) {
        return (failure instanceof FileSystemException e && e.getFile() != null ? e.getFile() + ": " : "")
                + reason(failure);
    }
}
