package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.file.SavedText;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretSourceTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void readsAWrappedShareWithAByteOrderMarkAndNothingAfterIt() throws Exception {
        try (ShareSet.Split split = ShareSet.split(2, 3, new Random(1)::nextBytes)) {
            byte[] text = split.shares().getFirst().text();
            String wrapped = new String(text, StandardCharsets.US_ASCII).replaceAll(".{40}", "$0\r\n  ");

            try (Share share = Share.parse(read("\uFEFF" + wrapped + "\r\nKeep this in the safe.\n"))) {
                assertThat(share.text()).isEqualTo(text);
            }
        }
    }

    @Test
    void readsOnlyTheFirstLineOfOtherSecrets() throws Exception {
        assertThat(read("craton\r\nsecond\n")).asString().isEqualTo("craton");
    }

    @ParameterizedTest
    @EnumSource
    void readsTheSecretThatTheFileShows(SavedText form) throws Exception {
        Path file = form.write(directory.resolve("pin"), "p\u00e4ss word\nsecond\n");

        assertThat(new String(SecretSource.readNew(file.toString(), "PIN", "--pin-file")))
                .isEqualTo("p\u00e4ss word");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h\0u\0n\0t\0e\0r\0\r\0", "hunter\r2", "hun\uFEFFter"})
    void takesASecretThatNobodyCanTypeOnlyAsItWasSetEarlier(String secret) throws Exception {
        Path file = Files.writeString(directory.resolve("pin"), secret + "\n");

        assertThatThrownBy(() -> SecretSource.read(file.toString(), "PIN", "--pin-file"))
                .hasMessageContainingAll("UTF-8", "--pin-file raw:" + file)
                .hasMessageNotContaining("hun");
        assertThat(new String(SecretSource.read("raw:" + file, "PIN", "--pin-file")))
                .isEqualTo(secret);
        assertThatThrownBy(() -> SecretSource.readNew("raw:" + file, "PIN", "--pin-file"))
                .hasMessageContaining("already set");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "@hunter2", "hunter/2", "/hunter2", "raw:hunter2"})
    void doesNotRepeatASecretThatWasGivenInPlaceOfItsFile(String argument) {
        assertThatThrownBy(() -> SecretSource.read(argument, "PIN", "--pin-file"))
                .hasMessageContainingAll("--pin-file", "no such file")
                .hasMessageNotContaining("hunter");
    }

    @Test
    void namesAMissingFileInADirectoryThatExists() {
        String file = directory.resolve("user.pin").toString();

        assertThatThrownBy(() -> SecretSource.read(file, "PIN", "--pin-file"))
                .hasMessage("PIN cannot be read from " + file + ": no such file or directory");
    }

    private byte[] read(String content) throws IOException, CliException {
        return SecretSource.readBytes(
                Files.writeString(directory.resolve("secret"), content).toString(), "The secret", "--file");
    }
}
