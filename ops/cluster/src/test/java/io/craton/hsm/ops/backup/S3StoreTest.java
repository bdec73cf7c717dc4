package io.craton.hsm.ops.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.ops.config.BackupSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3StoreTest {
    @Test
    void givesUpOnSlowStorage(@TempDir Path directory) throws Exception {
        Path credentials = Files.writeString(
                directory.resolve("credentials"), "aws_access_key_id = a\naws_secret_access_key = b\n");
        Files.setPosixFilePermissions(credentials, PosixFilePermissions.fromString("rw-------"));
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            S3Store store = new S3Store(
                    new BackupSettings.S3(
                            peer.url(),
                            "backups",
                            "",
                            "us-east-1",
                            true,
                            Optional.of(credentials),
                            Optional.empty(),
                            Optional.of(requireNonNull(SlowPeer.files().authorities())),
                            SlowPeer.LIMIT),
                    Map.of());

            assertThatIOException()
                    .isThrownBy(() -> store.list("demo"))
                    .withMessageContaining("no answer within 300 ms");
        });
    }
}
