package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSettingsTest {
    @TempDir
    private Path directory;

    private NodeFiles withBucket() {
        return new NodeFiles(directory)
                .write("s3.credentials", "aws_secret_access_key = very-secret")
                .with("backup.s3.url", "\"https://s3.example.com:443\"")
                .with("backup.s3.bucket", "vault")
                .with("backup.s3.prefix", "hsm/prod")
                .with("backup.s3.credentials-file", "s3.credentials");
    }

    @Test
    void byDefaultBackupsStayOnTheNodeAndNoTokenIsExported() throws ConfigurationException {
        assertThat(new NodeFiles(directory).load().backup())
                .isEqualTo(new BackupSettings(directory.resolve("data/backups"), Optional.empty(), false));
    }

    @Test
    void namesTheNextStepForADirectoryOutsideTheSandboxOfTheService() throws ConfigurationException {
        BackupSettings settings = new NodeFiles(directory)
                .with("backup.directory", "nfs/hsm")
                .load()
                .backup();

        assertThat(settings.directoryProblem(List.of())).isEmpty();
        assertThat(settings.directoryProblem(List.of(directory.resolve("nfs")))).isEmpty();
        assertThat(settings.directoryProblem(List.of(directory.resolve("data"))).orElseThrow())
                .contains("ReadWritePaths=" + directory.resolve("nfs/hsm"), "systemctl edit");
    }

    @Test
    void addressesABucketInBothStyles() throws ConfigurationException {
        BackupSettings.S3 path = withBucket().load().backup().s3().orElseThrow();
        BackupSettings.S3 host = withBucket()
                .with("backup.s3.path-style", "false")
                .load()
                .backup()
                .s3()
                .orElseThrow();

        assertThat(path.bucketUrl() + path.prefix()).isEqualTo("https://s3.example.com/vault/hsm/prod/");
        assertThat(host.bucketUrl()).isEqualTo("https://vault.s3.example.com/");
    }

    @Test
    void refusesPlainHttpReadableCredentialsAndTwoDestinations() throws IOException {
        NodeFiles files = withBucket()
                .with("backup.s3.url", "\"http://s3.example.com\"")
                .with("backup.s3.prefix", "\"../other\"")
                .with("backup.directory", "elsewhere")
                .mode("s3.credentials", "rw-r--r--");

        assertThatThrownBy(files::load)
                .hasMessageContainingAll("backup.s3.url", "backup.s3.prefix", "backup.directory", "credentials-file");
    }

    private NodeFiles withoutCredentials() {
        return new NodeFiles(directory)
                .with("backup.s3.url", "\"https://s3.example.com\"")
                .with("backup.s3.bucket", "vault");
    }

    @Test
    void hasAMetadataServiceOnlyIfOneIsNamed() throws ConfigurationException {
        assertThat(withoutCredentials().load().backup().s3().orElseThrow().metadataUrl())
                .isEmpty();
        assertThat(withoutCredentials()
                        .with("backup.s3.metadata-url", "\"http://127.0.0.1:1\"")
                        .load()
                        .backup()
                        .s3()
                        .orElseThrow()
                        .metadataUrl())
                .contains(URI.create("http://127.0.0.1:1"));
    }

    @Test
    void refusesAMetadataServiceThatOthersCouldReadOrThatWouldBeIgnored() {
        assertThatThrownBy(withoutCredentials().with("backup.s3.metadata-url", "\"http://roles.example.com\"")::load)
                .hasMessageContainingAll("backup.s3.metadata-url", "link-local");
        assertThatThrownBy(withBucket().with("backup.s3.metadata-url", "\"http://127.0.0.1:1\"")::load)
                .hasMessageContainingAll("backup.s3.metadata-url", "not both");
    }
}
