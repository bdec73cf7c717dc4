package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenBackupFilesTest {
    @Test
    void offersOnlyABackupThatCouldBeReadBack(@TempDir Path one, @TempDir Path other) throws BackupException {
        TokenBackupFiles good = new TokenBackupFiles(one);
        TokenBackupFiles bad = new TokenBackupFiles(other);
        String digest =
                good.create("sam", out -> out.write(7), file -> assertThat(file).hasSize(1));

        assertThatThrownBy(() -> bad.create("sam", out -> out.write(7), _ -> {
                    throw BackupEnvelope.damaged();
                }))
                .isInstanceOf(BackupException.class);

        assertThat(good.read("sam", digest, 0)).containsExactly(7);
        assertThatThrownBy(() -> bad.read("sam", digest, 0)).hasMessageContaining("no such file");
    }
}
