package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.cluster.S3Server;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The S3 client against S3Proxy. */
@Tag("long")
@Timeout(400)
class S3StoreIT {
    private static final Instant TIME = Instant.parse("2026-03-20T12:00:00Z");

    @TempDir
    private static Path directory;

    private static S3Server server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new S3Server(directory);
        server.awaitStart();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The second size needs three parts, and ends exactly where a range does. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 5 * BackupStore.MAX_READ_BYTES})
    void storesListsReadsAndDeletes(int bytes) throws IOException {
        BackupStore store = server.store(true);
        BackupName name = new BackupName("prod", TIME);
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        Path file = Files.write(directory.resolve("original"), content);
        store.put(new BackupName("prod-2", TIME), Files.writeString(directory.resolve("other"), "other"));

        store.put(name, file);
        store.copy(name, directory.resolve("copy"));

        assertThat(store.list("prod")).containsExactly(new BackupStore.Entry(name, bytes));
        assertThat(Files.mismatch(file, directory.resolve("copy"))).isEqualTo(-1);
        store.delete(name);
        assertThat(store.list("prod")).isEmpty();
        assertThatThrownBy(() -> store.read(name, 0)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void listsMoreThanOnePage() throws IOException {
        Path folder = Files.createDirectories(server.bucket().resolve("hsm"));
        for (int i = 0; i < 1_001; i++) {
            Files.writeString(folder.resolve(new BackupName("many", TIME.plusSeconds(i)).toString()), "x");
        }

        assertThat(server.store(true).list("many")).hasSize(1_001);
    }

    @Test
    void reportsAWrongSecretWithoutShowingIt() throws IOException {
        server.setSecret("another-secret");
        try {
            assertThatThrownBy(() -> server.store(true).list("prod"))
                    .hasMessageEndingWith("returned status 403 (SignatureDoesNotMatch)");
        } finally {
            server.setSecret(S3Server.SECRET);
        }
    }

    @Test
    void refusesAServerOfAnUnknownAuthority() {
        assertThatThrownBy(() -> server.store(false).list("prod")).hasMessageContaining("SSLHandshakeException");
    }

    @Test
    void givesUpOnAServerThatNeverAnswers() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            BackupSettings.S3 s3 = new BackupSettings.S3(
                    URI.create("http://127.0.0.1:" + silent.getLocalPort()),
                    "vault",
                    "",
                    "us-east-1",
                    true,
                    Optional.of(directory.resolve("credentials")),
                    Optional.empty(),
                    Optional.empty(),
                    Duration.ofSeconds(1));
            BackupStore store = BackupStore.of(new BackupSettings(directory, Optional.of(s3), false));

            assertThatThrownBy(() -> store.list("prod")).hasMessageContaining("no answer within 1000 ms");
        }
    }
}
