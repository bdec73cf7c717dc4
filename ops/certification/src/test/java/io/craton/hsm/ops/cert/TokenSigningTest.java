package io.craton.hsm.ops.cert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs with a SoftHSM2 key. Uses separate processes because SoftHSM2 reads its environment only once. */
@Tag("full")
class TokenSigningTest {
    private static final String MODULE = "/usr/lib/softhsm/libsofthsm2.so";
    private static final String PIN = "123456";

    @TempDir
    private Path directory;

    private Map<String, String> environment() {
        return Map.of("SOFTHSM2_CONF", directory.resolve("softhsm2.conf").toString(), "SOURCE_DATE_EPOCH", "0");
    }

    private String run(String... command) {
        return Shell.run(environment(), command);
    }

    private String cert(String command, String label, Path file) {
        return CertProcess.run(
                environment(),
                List.of(),
                command,
                "--pkcs11-config",
                directory.resolve("java-pkcs11.conf").toString(),
                "--pin-file",
                directory.resolve("pin").toString(),
                "--key",
                label,
                file.toString());
    }

    @Test
    void signsWithAKeyThatDoesNotLeaveItsToken() throws IOException {
        Path tokens = Files.createDirectory(directory.resolve("tokens"));
        Files.writeString(directory.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n");
        Files.writeString(directory.resolve("pin"), PIN + "\n");
        Files.writeString(
                directory.resolve("java-pkcs11.conf"), "name = Test\nlibrary = " + MODULE + "\nslotListIndex = 0\n");
        run("softhsm2-util", "--init-token", "--free", "--label", "t", "--so-pin", PIN, "--pin", PIN);
        for (String label : List.of("release", "other")) {
            String[] login = {"pkcs11-tool", "--module", MODULE, "--login", "--pin", PIN};
            String[] key = {"--keygen", "--key-type", "GENERIC:32", "--usage-sign", "--label", label};
            run(Stream.concat(Stream.of(login), Stream.of(key)).toArray(String[]::new));
        }
        Path program = Files.writeString(directory.resolve("program"), "as it was built");

        assertThat(cert("sign", "release", program)).contains("signed with the key ");

        assertThat(cert("verify", "release", program)).contains("signature valid");
        assertThatThrownBy(() -> cert("verify", "other", program)).hasMessageContaining("NOT SIGNED with this key");
        assertThatThrownBy(() -> cert("verify", "none", program)).hasMessageContaining("no key with the label none");
    }
}
