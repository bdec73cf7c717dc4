package io.craton.hsm.crypto.integrity;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Repository;
import io.craton.hsm.crypto.selftest.KnownAnswerData;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileIntegrityTest {
    private static final Path TOOL = Repository.resolve("bin/craton-integrity");

    @TempDir
    private Path directory;

    private Path file(String name) throws Exception {
        return Files.write(directory.resolve(name), new byte[100_000]);
    }

    private static void vouchFor(Path... files) throws Exception {
        ProcessBuilder tool = new ProcessBuilder(TOOL.toAbsolutePath().toString());
        List.of(files).forEach(file -> tool.command().add(file.toString()));
        Process process =
                tool.redirectOutput(ProcessBuilder.Redirect.DISCARD).inheritIO().start();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void distinguishesFilesThatAreAsTheyWereFromOthers() throws Exception {
        Path intact = file("whole.jar");
        Path changed = file("changed.jar");
        Path lost = file("lost.jar");
        Path half = file("half.jar");
        Path unknown = file("unknown.jar");
        vouchFor(intact, changed, lost, half);
        byte[] other = Files.readAllBytes(changed);
        other[99_999] ^= 1;
        Files.write(changed, other);
        Files.delete(lost);
        Files.writeString(directory.resolve("half.jar.hmac"), "0123");

        assertThat(FileIntegrity.of(List.of(intact, changed, lost, half, unknown)))
                .isEqualTo(new FileIntegrity(1, List.of(unknown), List.of(changed, lost, half)));
    }

    @Test
    void distinguishesSignedFilesFromOthers() throws Exception {
        Path intact = file("whole.jar");
        Path changed = file("changed.jar");
        Path unknown = file("unknown.jar");
        try (SigningKey key = SigningKey.read(Files.write(directory.resolve("key"), new byte[32]))) {
            SignedFile.sign(intact, "{}", key.mac());
            SignedFile.sign(changed, "{}", key.mac());
            byte[] other = Files.readAllBytes(changed);
            other[0] ^= 1;
            Files.write(changed, other);

            assertThat(FileIntegrity.signed(List.of(intact, changed, unknown), key))
                    .isEqualTo(new FileIntegrity(1, List.of(unknown), List.of(changed)));
        }
    }

    @Test
    void knowsWhetherItsOwnHmacIsRight() {
        Octets answer = Octets.ofHex(KnownAnswerData.HMAC_TAG);
        assertThat(KnownAnswers.isIntegrityMacCorrect(answer)).isTrue();
        assertThat(KnownAnswers.isIntegrityMacCorrect(Octets.wrap(new byte[32])))
                .isFalse();
    }
}
