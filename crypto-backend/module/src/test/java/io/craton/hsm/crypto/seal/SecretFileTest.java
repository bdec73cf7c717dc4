package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretFileTest {
    private static final Set<Integer> PROCESS_GROUPS = Set.of(999, 2000);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a file of the service,                   rw-------, 999,  999,  false, true",
        "a systemd credential without an ACL,     r--------, 999,  0,    true,  true",
        "a systemd credential with an ACL,        r--r-----, 0,    0,    true,  true",
        "a Secret volume with fsGroup,            r--r-----, 0,    2000, true,  true",
        "a Secret volume with mode 0600,          rw-r-----, 0,    2000, true,  true",
        "a Secret volume with the default mode,   rw-r--r--, 0,    2000, true,  false",
        "a foreign group,                         r--r-----, 0,    33,   true,  false",
        "a foreign owner,                         r--r-----, 1000, 2000, true,  false",
        "a group that may write,                  r--rw----, 0,    2000, true,  false",
        "the group of the applications in /etc,   r--r-----, 0,    999,  false, false"
    })
    void acceptsAGroupOnlyOnAReadOnlyVolumeOfRoot(
            String description, String mode, int owner, int group, boolean onReadOnlyVolume, boolean accepted) {
        SecretFile file =
                new SecretFile(Path.of("key"), PosixFilePermissions.fromString(mode), owner, group, onReadOnlyVolume);

        assertThat(file.exposure(PROCESS_GROUPS).isEmpty()).as(description).isEqualTo(accepted);
    }

    @Test
    void judgesTheTargetOfASymbolicLink(@TempDir Path directory) throws IOException {
        Path target = Files.createFile(directory.resolve("target"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), target);

        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r--------"));
        assertThat(SecretFile.exposure(link)).isEmpty();
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r--r-----"));
        assertThat(SecretFile.exposure(link).orElseThrow()).contains("mode r--r-----", "expected mode 0600");
    }
}
