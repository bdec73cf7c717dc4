package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the cluster key while the operator, not the node, writes the key file. */
class ProvidedKeysTest {
    private static final byte[] OLD = key(1);
    private static final byte[] NEW = key(2);
    private static final byte[] THIRD = key(3);
    private static final byte[] MESSAGE = {42};

    @TempDir
    private Path credentials;

    @TempDir
    private Path data;

    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.BYTES];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private Path provide(byte[]... parts) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(content::writeBytes);
        Path file = Files.write(credentials.resolve("cluster.key"), content.toByteArray());
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private ClusterKey start(byte[]... parts) throws IOException {
        return ClusterKey.load(new KeyRingFile(provide(parts)), data, false);
    }

    private void activateNewKey() throws IOException {
        try (ClusterKey key = start(OLD, NEW)) {
            assertThat(key.activate(KeyId.of(NEW))).isTrue();
        }
    }

    @Test
    void replacesTheKeyWithoutWritingAKey() throws IOException {
        try (ClusterKey key = start(OLD)) {
            assertThat(key.sealNextKey()).isEmpty();
            Path file = provide(OLD, NEW);
            SealedKey next = key.sealNextKey().orElseThrow();

            assertThat(key.add(next)).isTrue();
            assertThat(key.activate(next.id())).isTrue();
            assertThat(key.keepOnly(List.of(next.id()))).isTrue();

            assertThat(key.ids()).containsExactly(KeyId.of(NEW));
            assertThat(key.sealNextKey()).isEmpty();
            assertThat(file).hasSize(2L * ClusterKey.BYTES);
            assertThat(credentials.toFile().list()).containsExactly("cluster.key");
            assertThat(data.toFile().list()).containsExactly("cluster-key.state");
            assertThat(HexFormat.of().formatHex(Files.readAllBytes(data.resolve("cluster-key.state"))))
                    .doesNotContain(
                            HexFormat.of().formatHex(OLD), HexFormat.of().formatHex(NEW));
        }
    }

    @Test
    void doesNotAcceptAKeyThatItWouldLoseAtARestart() throws IOException {
        try (ClusterKey key = start(OLD)) {
            SealedKey next = key.seal(NEW);

            assertThatThrownBy(() -> key.add(next)).hasMessageContaining("lacks key " + next.id());
            assertThat(key.ids()).containsExactly(KeyId.of(OLD));
        }
    }

    @Test
    void remembersTheActiveKey() throws IOException {
        activateNewKey();

        try (ClusterKey key = start(OLD, NEW)) {
            assertThat(key.isActiveKeyKnown()).isTrue();
            assertThat(key.active()).isEqualTo(KeyId.of(NEW));
            assertThat(key.ids()).hasSize(2);
        }
    }

    @Test
    void startsAfterFinishWithOrWithoutTheOldKeyAndAcceptsItsResumeTokens() throws IOException {
        byte[] proof;
        try (ClusterKey key = start(OLD, NEW)) {
            proof = key.authenticate(Purpose.RESUME, MESSAGE);
            key.activate(KeyId.of(NEW));
            key.keepOnly(List.of(KeyId.of(NEW)));
        }
        for (byte[][] file : List.of(new byte[][] {OLD, NEW}, new byte[][] {NEW})) {
            try (ClusterKey key = start(file)) {
                assertThat(key.ids()).containsExactly(KeyId.of(NEW));
                assertThat(key.verify(Purpose.RESUME, MESSAGE, proof)).isTrue();
            }
        }
        try (ClusterKey key = start(NEW, OLD)) {
            assertThat(key.sealNextKey()).as("a removed key is not used again").isEmpty();
        }
    }

    @Test
    void startsWithTheNewKeyAloneIfItStoppedBeforeItLearnedOfFinish() throws IOException {
        activateNewKey();

        try (ClusterKey key = start(NEW)) {
            assertThat(key.active()).isEqualTo(KeyId.of(NEW));
        }
    }

    @Test
    void refusesAFileWithoutTheActiveKey() throws IOException {
        activateNewKey();

        assertThatThrownBy(() -> start(OLD))
                .isInstanceOf(ClusterKeyException.class)
                .hasMessageContaining("lacks the active key " + KeyId.of(NEW));
    }

    @Test
    void doesNotGuessTheActiveKeyAfterLosingItsDisk() throws IOException {
        try (ClusterKey key = start(OLD, NEW)) {
            assertThat(key.isActiveKeyKnown()).isFalse();
            key.activate(KeyId.of(OLD));
            assertThat(key.isActiveKeyKnown()).isTrue();
        }
        try (ClusterKey key = start(OLD, NEW)) {
            assertThat(key.isActiveKeyKnown()).isTrue();
            assertThat(key.active()).isEqualTo(KeyId.of(OLD));
        }
    }

    @Test
    void doesNotRetireAKeyThatWaitsForTheNextReplacement() throws IOException {
        activateNewKey();

        try (ClusterKey key = start(NEW, THIRD)) {
            key.keepOnly(List.of(KeyId.of(NEW)));

            assertThat(key.sealNextKey().orElseThrow().id()).isEqualTo(KeyId.of(THIRD));
        }
    }

    @Test
    void acceptsANextKeyAfterARingThatANodeWrote() throws IOException {
        Path file = provide(OLD);
        try (ClusterKey key = ClusterKey.load(file, data)) {
            assertThat(key.isProvided()).isFalse();
            key.add(key.seal(NEW));
            key.activate(KeyId.of(NEW));
            key.keepOnly(List.of(KeyId.of(NEW)));
        }
        try (ClusterKey key = ClusterKey.load(provide(Files.readAllBytes(file), THIRD), data)) {
            assertThat(key.isProvided()).isTrue();
            assertThat(key.active()).isEqualTo(KeyId.of(NEW));
            assertThat(key.sealNextKey().orElseThrow().id()).isEqualTo(KeyId.of(THIRD));
        }
    }

    @Test
    void doesNotTakeAKeyInHexadecimalForTwoKeys() {
        byte[] text = ("0123456789abcdef".repeat(2) + "fedcba9876543210".repeat(2)).getBytes(StandardCharsets.US_ASCII);

        assertThatThrownBy(() -> start(text)).hasMessageContaining("exactly 32 bytes (64)");
    }

    @Test
    void saysWhatToDoAboutADamagedStateFile() throws IOException {
        activateNewKey();
        Path state = data.resolve("cluster-key.state");
        Files.write(state, Arrays.copyOf(Files.readAllBytes(state), 20));

        assertThatThrownBy(() -> start(OLD, NEW)).hasMessageContaining("is damaged; delete it");
    }
}
