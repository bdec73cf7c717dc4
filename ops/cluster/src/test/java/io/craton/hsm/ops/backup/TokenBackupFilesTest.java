package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Sha256;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    @Test
    void keepsTheFilesInUseAndLimitsTheirNumber(@TempDir Path directory) throws BackupException {
        TokenBackupFiles files = new TokenBackupFiles(directory);
        List<TokenBackupFiles.Taken> taken = new ArrayList<>();
        while (taken.size() < TokenBackupFiles.MAX_IN_USE) {
            taken.add(files.take("anne", files.create("anne", out -> out.write(1), _ -> {})));
        }
        String digest = Sha256.hex(new byte[1]);
        for (int i = 0; i < TokenBackupFiles.MAX_FILES; i++) {
            files.write("operator " + i, digest, 0, new byte[1]);
        }

        assertThatThrownBy(() -> files.take("operator 0", digest)).hasMessageContaining("already working");
        taken.forEach(it -> assertThat(it.path()).exists());
        taken.getFirst().close();
        files.take("operator 0", digest).close();
    }
}
