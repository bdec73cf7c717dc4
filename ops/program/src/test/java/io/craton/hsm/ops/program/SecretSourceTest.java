package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private byte[] read(String content) throws IOException, CliException {
        return SecretSource.readBytes(
                Files.writeString(directory.resolve("secret"), content).toString(), "The secret", "--file");
    }
}
