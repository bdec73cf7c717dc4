package io.craton.hsm.ops.program;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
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

    /** The file, if it is known, and the reason. */
    public static String describe(IOException failure) {
        return (failure instanceof FileSystemException e && e.getFile() != null ? e.getFile() + ": " : "")
                + reason(failure);
    }
}
