package io.craton.hsm.ops.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.cli.client.ConnectionSettings.Key;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionSettingsTest {
    @TempDir
    Path directory;

    private Path file(String... lines) throws Exception {
        return Files.write(directory.resolve("admin.conf"), List.of(lines));
    }

    @Test
    void optionsOverrideTheEnvironmentWhichOverridesTheFile() throws Exception {
        Path file = file("endpoint = https://file:1", "ca = f.pem", "certificate = f.crt", "private-key = f.key");

        ConnectionSettings settings = ConnectionSettings.resolve(
                Map.of(Key.CA, "option.pem"),
                Map.of("CRATON_ADMIN_CA", "variable.pem", "CRATON_ADMIN_CERTIFICATE", "variable.crt"),
                file);

        assertThat(settings)
                .isEqualTo(new ConnectionSettings(
                        List.of("https://file:1"),
                        Path.of("option.pem"),
                        Optional.of(new ClientKey(Path.of("variable.crt"), Path.of("f.key")))));
    }

    @Test
    void savesSettingsInAnOwnerOnlyFileAndReadsThemBack() throws Exception {
        ConnectionSettings settings = new ConnectionSettings(
                List.of("https://a:1", "https://b:2"),
                Path.of("/c.pem"),
                Optional.of(new ClientKey(Path.of("/o.pem"), Path.of("/o.key"))));
        Path file = directory.resolve("new/admin.conf");

        settings.save(file);

        assertThat(ConnectionSettings.resolve(Map.of(), Map.of(), file)).isEqualTo(settings);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void needsNoCertificateButBothItsFilesOrNeither() throws Exception {
        Path file = file("endpoint = https://a:1", "ca = c.pem");

        assertThat(ConnectionSettings.resolve(Map.of(), Map.of(), file).key()).isEmpty();
        CliException refused = catchThrowableOfType(
                CliException.class, () -> ConnectionSettings.resolve(Map.of(Key.CERTIFICATE, "o.pem"), Map.of(), file));
        assertThat(refused).hasMessageContaining("--private-key is missing");
    }

    @Test
    void savesASignInInAnOwnerOnlyFile() throws Exception {
        ConnectionSettings settings = new ConnectionSettings(
                List.of("https://a:1"),
                Files.writeString(directory.resolve("ca.pem"), "CA"),
                Optional.of(new ClientKey(Path.of("/o.pem"), Path.of("/o.key"))));
        SavedSignIn saved = new SavedSignIn(directory.resolve("new/admin.token"));
        assertThat(saved.read(settings)).isEmpty();

        saved.write("abc", settings);
        assertThat(saved.read(settings)).contains(new SavedSignIn.Token("abc", true));
        saved.write("abc", new ConnectionSettings(settings.endpoints(), settings.authorities(), Optional.empty()));
        assertThat(saved.read(settings)).contains(new SavedSignIn.Token("abc", false));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved.file())))
                .isEqualTo("rw-------");
        saved.delete();
        assertThat(saved.read(settings)).isEmpty();
    }

    @Test
    void refusesUnknownKeysAndReportsWhere() throws Exception {
        Path file = file("endpoint = https://a:1", "pin = secret-pin");

        CliException refused =
                catchThrowableOfType(CliException.class, () -> ConnectionSettings.resolve(Map.of(), Map.of(), file));

        assertThat(refused).hasMessageContaining("admin.conf:2").hasMessageNotContaining("secret-pin");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void refusesAnEndpointThatIsNotHttps() {
        CliException refused = catchThrowableOfType(
                CliException.class,
                () -> ConnectionSettings.resolve(
                        Map.of(Key.ENDPOINT, "http://a:1"), Map.of(), directory.resolve("absent")));

        assertThat(refused).hasMessageContaining("https://HOST:PORT");
    }

    @Test
    void reportsWhatIsMissingAndWhereItCanBeGiven() {
        CliException refused = catchThrowableOfType(
                CliException.class, () -> ConnectionSettings.resolve(Map.of(), Map.of(), directory.resolve("absent")));

        assertThat(refused).hasMessageContaining("--endpoint").hasMessageContaining("CRATON_ADMIN_ENDPOINT");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
