package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtectedKeyFileTest {
    private static final Path GOLDEN =
            Path.of("src/test/resources/io/craton/hsm/crypto/seal/protected-key-file-v2.hex");
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final byte[] KEY = "a cluster key of thirty-two byte".getBytes(StandardCharsets.US_ASCII);
    private static final KeyLock LOCK = KeyLocks.withPassphrase(secret(PASSPHRASE), PinWrap.MIN_ITERATIONS);

    @TempDir
    private Path directory;

    private Path file;

    /** Wraps by XOR, so that each mask is another device. */
    private record MaskDevice(int mask) implements KeyDevice {
        @Override
        public byte[] wrap(byte[] key) {
            byte[] blob = key.clone();
            blob[0] = (byte) (blob[0] ^ mask);
            return blob;
        }

        @Override
        public byte[] unwrap(byte[] blob) {
            return wrap(blob);
        }
    }

    @BeforeEach
    void writePlainFile() throws IOException {
        file = directory.resolve("cluster.key");
        AtomicFiles.replace(file, KEY);
    }

    private static Secret secret(String text) {
        return SecretMemory.ofProcess().take(text.getBytes(StandardCharsets.UTF_8));
    }

    private static KeyProtection protection(long generation, ProtectionMethod method) {
        return new KeyProtection(generation, method, Optional.of(LOCK).filter(_ -> method != ProtectionMethod.FILE));
    }

    private ProtectedKeyFile read() {
        return ProtectedKeyFile.read(file).orElseThrow();
    }

    private ClusterKey unsealed(KeyDevice.Finder devices) {
        try (OpenKeyFile opened = read().openWithPassphrase(secret(PASSPHRASE)).orElseThrow()) {
            return ClusterKey.load(file, directory, Optional.of(opened), devices);
        }
    }

    private void protectWithPassphrase() throws IOException {
        try (ClusterKey key = ClusterKey.load(file)) {
            assertThat(key.protect(protection(1, ProtectionMethod.PASSPHRASE))).isTrue();
            assertThat(key.protect(protection(1, ProtectionMethod.PASSPHRASE))).isFalse();
        }
    }

    @Test
    void opensOnlyWithItsPassphrase() throws IOException {
        protectWithPassphrase();

        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("thirty-two");
        assertThat(read().openWithPassphrase(secret(PASSPHRASE + "."))).isEmpty();
        assertThatThrownBy(() -> ClusterKey.load(file)).hasMessageContaining("is protected (passphrase)");
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            assertThat(key.active()).isEqualTo(KeyId.of(KEY));
        }
    }

    @Test
    void opensAFileOfTheFirstVersion() throws IOException {
        if (Boolean.getBoolean("craton.golden.update") && !Files.exists(GOLDEN)) {
            protectWithPassphrase();
            Files.writeString(
                    GOLDEN, HexFormat.of().formatHex(Files.readAllBytes(file)).replaceAll(".{100}", "$0\n") + "\n");
        }
        byte[] stored = HexFormat.of().parseHex(Files.readString(GOLDEN).replace("\n", ""));
        AtomicFiles.replace(file, stored);

        assertThat(read().bytes()).isEqualTo(stored);
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            assertThat(key.active()).isEqualTo(KeyId.of(KEY));
        }
    }

    @Test
    void opensWithAnySharesThatReachTheThreshold() throws Exception {
        try (ShareSet.Split split = ShareSet.split(2, 3, ModuleRandom::fill);
                ClusterKey key = ClusterKey.load(file)) {
            KeyLock lock = KeyLocks.withShares(split.set(), split.shares().subList(0, 2));
            key.protect(new KeyProtection(1, ProtectionMethod.SHARES, Optional.of(lock)));

            assertThat(read().openWithShares(split.shares().subList(1, 3))).isPresent();
            assertThatThrownBy(() -> read().openWithShares(split.shares().subList(0, 1)))
                    .isInstanceOf(InvalidShareException.class);
        }
    }

    @Test
    void refusesAFileThatWasModifiedAnywhere() throws IOException {
        protectWithPassphrase();
        byte[] original = Files.readAllBytes(file);
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            for (int at = 8; at < original.length; at += at < 32 ? 1 : 13) {
                byte[] modified = original.clone();
                modified[at] = (byte) (modified[at] ^ 1);
                assertThat(opens(key, modified)).as("byte %d", at).isFalse();
            }
            assertThat(opens(key, original)).isTrue();
        }
    }

    private static boolean opens(ClusterKey key, byte[] content) {
        try {
            ProtectedKeyFile parsed = ProtectedKeyFile.parse(content);
            return key.answer(parsed.challenges())
                    .flatMap(parsed::openWithFileKey)
                    .isPresent();
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    @Test
    void staysProtectedWhileTheKeyIsReplacedAndThenExcludesTheOldKey() throws IOException {
        protectWithPassphrase();
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE);
                ClusterKey old = ClusterKey.of(KEY.clone())) {
            ClusterKey.SealedKey next = key.seal(StorageCrypto.random(ClusterKey.BYTES));
            key.add(next);
            key.activate(next.id());
            key.keepOnly(List.of(next.id()));

            assertThat(old.answer(read().challenges())).isEmpty();
            try (ClusterKey again = unsealed(KeyDevice.Finder.NONE)) {
                assertThat(again.ids()).containsExactly(next.id());
            }
        }
    }

    @Test
    void keepsTheProtectionThatAnotherNodeGaveASharedFile() throws IOException {
        try (ClusterKey lagging = ClusterKey.load(file)) {
            protectWithPassphrase();
            lagging.add(lagging.seal(StorageCrypto.random(ClusterKey.BYTES)));
        }

        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            assertThat(key.ids()).hasSize(2);
        }
    }

    @Test
    void takesNoKeyFromAPlainFileThatReplacedAProtectedOne() throws IOException {
        protectWithPassphrase();
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            AtomicFiles.replace(file, StorageCrypto.random(ClusterKey.BYTES));

            assertThatThrownBy(() -> key.add(key.seal(StorageCrypto.random(ClusterKey.BYTES))))
                    .hasMessageContaining("no longer protected");
            assertThat(key.protect(protection(1, ProtectionMethod.PASSPHRASE))).isTrue();
        }
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            assertThat(key.ids()).containsExactly(KeyId.of(KEY));
        }
    }

    @Test
    void movesToANewDeviceAfterRecovery() throws IOException {
        KeyProtection tpm = protection(1, ProtectionMethod.TPM);
        try (ClusterKey key = ClusterKey.load(file, directory, Optional.empty(), _ -> new MaskDevice(1))) {
            key.protect(tpm);
        }
        read().openWithDevice(_ -> new MaskDevice(1)).close();
        assertThatThrownBy(() -> read().openWithDevice(_ -> new MaskDevice(2))).isInstanceOf(IOException.class);

        try (ClusterKey key = unsealed(_ -> new MaskDevice(2))) {
            assertThat(key.protect(tpm)).isTrue();
            assertThat(key.protect(tpm)).isFalse();
        }
        read().openWithDevice(_ -> new MaskDevice(2)).close();
    }

    @Test
    void leavesTheFileUnchangedIfTheDeviceIsMissing() throws IOException {
        try (ClusterKey key = ClusterKey.load(file)) {
            assertThatThrownBy(() -> key.protect(protection(1, ProtectionMethod.TPM)))
                    .isInstanceOf(IOException.class);
            assertThat(key.protection()).isEqualTo(KeyProtection.NONE);
        }
        assertThat(file).hasBinaryContent(KEY);
    }

    @Test
    void becomesAPlainFileAgain() throws IOException {
        protectWithPassphrase();
        try (ClusterKey key = unsealed(KeyDevice.Finder.NONE)) {
            key.protect(protection(2, ProtectionMethod.FILE));
        }

        try (ClusterKey key = ClusterKey.load(file)) {
            assertThat(key.active()).isEqualTo(KeyId.of(KEY));
        }
    }

    @Test
    void refusesToProtectAReadOnlyFileOrALink() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link.key"), file);
        try (ClusterKey provided = ClusterKey.load(new KeyRingFile(file), directory, false);
                ClusterKey linked = ClusterKey.load(link)) {
            assertThatThrownBy(() -> provided.protect(protection(1, ProtectionMethod.PASSPHRASE)))
                    .hasMessageContaining("read-only");
            assertThatThrownBy(() -> linked.protect(protection(1, ProtectionMethod.PASSPHRASE)))
                    .hasMessageContaining("is a link");
        }
    }
}
