package io.craton.hsm.ops.setup.files;

import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who may read a file or directory. It does not depend on the umask.
 *
 * @param owner null for the user who runs this program
 */
public record FileAccess(boolean everybody, @Nullable UserPrincipal owner) {
    public static final FileAccess PUBLIC = new FileAccess(true, null);
    public static final FileAccess PRIVATE = new FileAccess(false, null);

    Set<PosixFilePermission> ofFile() {
        return PosixFilePermissions.fromString(everybody ? "rw-r--r--" : "rw-------");
    }

    Set<PosixFilePermission> ofDirectory() {
        return PosixFilePermissions.fromString(everybody ? "rwxr-xr-x" : "rwx------");
    }
}
