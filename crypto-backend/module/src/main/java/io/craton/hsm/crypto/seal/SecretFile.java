package io.craton.hsm.crypto.seal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who has access to a file with a key or password. Only its owner may, with one exception: systemd credentials and
 * Kubernetes Secret volumes belong to root, and are readable through a group or an ACL, which the mode shows as a group
 * permission. Both are read-only volumes. Elsewhere a group is refused, because the service's group also contains the
 * applications that use the gateway socket.
 *
 * @param onReadOnlyVolume whether the file is on a read-only file system other than the root file system, which a
 *     sandbox may also mount read-only
 */
public record SecretFile(Path path, Set<PosixFilePermission> mode, int owner, int group, boolean onReadOnlyVolume) {
    private static final int ROOT = 0;
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> GROUP_READS = PosixFilePermissions.fromString("rwxr-----");

    /** Explains why other users may have access to the file; empty if they have none. Follows symbolic links. */
    public static Optional<String> exposure(Path file) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if (OWNER_ONLY.containsAll(mode)) {
            return Optional.empty();
        }
        boolean onVolume = !Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(Path.of("/"), "unix:dev"));
        return new SecretFile(
                        file,
                        mode,
                        (Integer) Files.getAttribute(file, "unix:uid"),
                        (Integer) Files.getAttribute(file, "unix:gid"),
                        onVolume && Files.getFileStore(file).isReadOnly())
                .exposure(processGroups());
    }

    Optional<String> exposure(Set<Integer> processGroups) {
        boolean isProvided = onReadOnlyVolume && owner == ROOT;
        if (OWNER_ONLY.containsAll(mode)
                || (isProvided && GROUP_READS.containsAll(mode) && (group == ROOT || processGroups.contains(group)))) {
            return Optional.empty();
        }
        return Optional.of("other users have access to " + path + " (mode " + PosixFilePermissions.toString(mode)
                + (isProvided
                        ? ", group " + Integer.toUnsignedString(group)
                                + "); expected mode 0400, or 0440 with a group of this process"
                        : "); expected mode 0600"));
    }

    /** The primary and supplementary groups (proc_pid_status(5)). They need not have names. */
    private static Set<Integer> processGroups() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith("Gid:") || line.startsWith("Groups:"))
                .flatMap(line -> Stream.of(line.split("\\s+")).skip(1))
                .map(Integer::parseUnsignedInt)
                .collect(Collectors.toSet());
    }
}
