package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.davidmoten.aws.lw.client.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3CredentialsTest {
    private static final String MINE = "aws_access_key_id = MINE\r\naws_secret_access_key=a\n";
    private static final String OTHER =
            "[other] # staging\naws_access_key_id = OTHER\naws_secret_access_key = b\naws_session_token = T\n";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void takesAllValuesFromTheDefaultOrOnlyProfile() throws IOException {
        for (String text : List.of(
                MINE,
                "\uFEFF" + MINE,
                "[backup]\n" + MINE,
                MINE + OTHER,
                "[default]\n" + MINE + OTHER,
                "\uFEFF" + OTHER + "[default]\n" + MINE,
                MINE + " ".repeat(S3Credentials.MAX_CHARS - MINE.length()))) {
            Credentials credentials = read(text);

            assertThat(credentials.accessKey()).isEqualTo("MINE");
            assertThat(credentials.secretKey()).isEqualTo("a");
            assertThat(credentials.sessionToken()).isEmpty();
        }
        assertThat(read(OTHER).sessionToken()).contains("T");
    }

    @Test
    void refusesAmbiguousAndIncompleteFiles() {
        assertThatThrownBy(() -> read("[backup]\n" + MINE + OTHER)).hasMessageContaining("none is [default]");
        assertThatThrownBy(() -> read("[default]\n" + OTHER)).hasMessageContaining("in the profile [default]");
        assertThatThrownBy(() -> read(MINE + MINE)).hasMessageContaining("twice");
        assertThatThrownBy(() -> read(MINE + "[default]\naws_session_token = T\n"))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> read(MINE + " ".repeat(S3Credentials.MAX_CHARS)))
                .hasMessageContaining("longer");
    }

    private Credentials read(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), text);
        return S3Credentials.read(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
    }
}
