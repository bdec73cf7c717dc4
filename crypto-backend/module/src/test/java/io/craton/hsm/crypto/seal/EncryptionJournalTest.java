package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.engine.EncryptionLimit;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pcollections.TreePMap;

class EncryptionJournalTest {
    private static final long LIMIT = TokenLimits.MAX_ENCRYPTIONS;
    private static final int FOOTER_BYTES = 32;

    @TempDir
    private Path directory;

    private Path path;

    @BeforeEach
    void name() {
        path = directory.resolve("encryptions");
    }

    private static Secret value(int number) {
        return SecretMemory.ofProcess()
                .take(ByteBuffer.allocate(32).putInt(number).array());
    }

    private static Octets fingerprint(int number) {
        try (Secret value = value(number)) {
            return KeyFingerprint.of(value);
        }
    }

    private static EncryptionLimit.Allowance allowance(EncryptionJournal journal, int key) {
        try (Secret value = value(key)) {
            return journal.of(value);
        }
    }

    /** The result of the first encryption after a process restart. */
    private @Nullable Fault takenAfterRestart(int key) throws IOException {
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            return allowance(new EncryptionJournal(file), key).take();
        }
    }

    private long usedAfterRestart(int key) throws IOException {
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            return file.read().usedBy(fingerprint(key));
        }
    }

    /** Writes the counts of keys 0, 1 and so on. */
    private byte[] written(long... used) throws IOException {
        EncryptionLedger ledger = EncryptionLedger.EMPTY;
        for (int key = 0; key < used.length; key++) {
            ledger = ledger.with(fingerprint(key), used[key], EncryptionJournalFile.MAX_KEYS);
        }
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            file.write(ledger);
        }
        return Files.readAllBytes(path);
    }

    @Test
    void persistsEveryEncryptionBeforeItHappens() throws Exception {
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            EncryptionLimit.Allowance allowance = allowance(new EncryptionJournal(file), 1);
            for (int made = 1; made <= 2 * EncryptionJournal.BLOCK + 1; made++) {
                assertThat(allowance.take()).isNull();
                assertThat(file.read().usedBy(fingerprint(1))).isGreaterThanOrEqualTo(made);
            }
        }
        assertThat(usedAfterRestart(1)).isEqualTo(3 * EncryptionJournal.BLOCK);
        assertThat(takenAfterRestart(1)).isNull();
        assertThat(usedAfterRestart(1)).isEqualTo(4 * EncryptionJournal.BLOCK);
    }

    @Test
    void countsAKeyThatIsLoadedTwiceOnce() throws Exception {
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            EncryptionJournal journal = new EncryptionJournal(file);
            for (int i = 0; i < EncryptionJournal.BLOCK; i++) {
                assertThat(allowance(journal, 1).take()).isNull();
            }
            assertThat(file.read().usedBy(fingerprint(1))).isEqualTo(EncryptionJournal.BLOCK);
        }
    }

    @Test
    void allowsTheLastEncryptionAndNoneAfterIt() throws Exception {
        written(LIMIT - 1);
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            EncryptionLimit.Allowance allowance = allowance(new EncryptionJournal(file), 0);
            assertThat(allowance.take()).isNull();
            assertThat(allowance.take()).isEqualTo(Fault.KEY_EXHAUSTED);
        }
        assertThat(takenAfterRestart(0)).isEqualTo(Fault.KEY_EXHAUSTED);
        assertThat(takenAfterRestart(1)).isNull();
    }

    /** A crash may leave the temporary file empty, partial or complete. */
    @Test
    void continuesWithTheOldFileAfterACrashBeforeTheNewOneTookItsPlace() throws Exception {
        byte[] next = written(3000, 5000);
        byte[] old = written(2000, 5000);
        for (int length = 0; length <= next.length; length += 7) {
            Files.write(path, old);
            Files.write(directory.resolve("encryptions.new"), Arrays.copyOf(next, length));
            assertThat(usedAfterRestart(0)).isEqualTo(2000);
            assertThat(takenAfterRestart(0)).isNull();
            assertThat(usedAfterRestart(0)).isEqualTo(2000 + EncryptionJournal.BLOCK);
            assertThat(directory.resolve("encryptions.new")).doesNotExist();
        }
    }

    @Test
    void neverUndercountsKeyUsesAfterCorruption() throws Exception {
        byte[] whole = written(3000, 5000, 4000);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 0x10;
            takesNoKeyForLessUsed(changed);
        }
    }

    @Test
    void neverUndercountsKeyUsesAfterTruncation() throws Exception {
        byte[] whole = written(3000, 5000, 4000);
        for (int length = 0; length < whole.length; length++) {
            takesNoKeyForLessUsed(Arrays.copyOf(whole, length));
        }
    }

    private void takesNoKeyForLessUsed(byte[] damaged) throws IOException {
        Files.write(path, damaged);
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            EncryptionLedger ledger = file.read();
            assertThat(ledger.usedBy(fingerprint(0))).isGreaterThanOrEqualTo(3000);
            assertThat(ledger.usedBy(fingerprint(1))).isGreaterThanOrEqualTo(5000);
            assertThat(ledger.usedBy(fingerprint(2))).isGreaterThanOrEqualTo(4000);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("is not an encryption journal");
        }
    }

    @Test
    void exhaustsEveryKeyThatAFileWithAWrongFooterNamesPermanently() throws Exception {
        byte[] content = written(3000, 5000);
        content[content.length - 1] ^= 1;
        Files.write(path, content);
        assertThat(takenAfterRestart(0)).isEqualTo(Fault.KEY_EXHAUSTED);
        assertThat(takenAfterRestart(1)).isEqualTo(Fault.KEY_EXHAUSTED);
        assertThat(takenAfterRestart(2)).isNull();
        assertThat(usedAfterRestart(2)).isEqualTo(5000 + EncryptionJournal.BLOCK);
    }

    @Test
    void believesAFileWithoutAFooter() throws Exception {
        byte[] content = written(3000, 5000);
        Files.write(path, Arrays.copyOf(content, content.length - FOOTER_BYTES));
        assertThat(usedAfterRestart(0)).isEqualTo(3000);
        assertThat(takenAfterRestart(1)).isNull();
        assertThat(Files.size(path)).isEqualTo(content.length);
    }

    @Test
    void staysWithinItsSizeHoweverManyKeysThereAre() throws Exception {
        TreePMap<Octets, Long> many = TreePMap.empty();
        for (int key = 0; key < EncryptionJournalFile.MAX_KEYS; key++) {
            many = many.plus(fingerprint(key), 1024L + key);
        }
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            file.write(EncryptionLedger.of(many, 0));
            long size = Files.size(path);
            EncryptionJournal journal = new EncryptionJournal(file);
            assertThat(allowance(journal, -1).take()).isNull();
            assertThat(Files.size(path)).isLessThan(size);
            assertThat(file.read().usedBy(fingerprint(0))).isGreaterThanOrEqualTo(1024);
        }
    }

    @Test
    void refusesToEncryptIfTheCountCannotBePersisted() throws Exception {
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path)) {
            EncryptionLimit.Allowance allowance = allowance(new EncryptionJournal(file), 1);
            Path inTheWay = Files.createDirectories(directory.resolve("encryptions.new/something"));
            assertThat(allowance.take()).isEqualTo(Fault.DEVICE_ERROR);
            Files.delete(inTheWay);
            assertThat(allowance.take()).isNull();
        }
    }

    @Test
    void countsInTheFileThatWasInstalledFirstOnly() throws Exception {
        EncryptionJournal first = EncryptionJournal.install(path);
        assertThat(EncryptionJournal.install(directory.resolve("other"))).isSameAs(first);
        assertThat(directory.resolve("other")).doesNotExist();
        assertThatThrownBy(() -> EncryptionJournalFile.open(path))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is already in use");
    }

    @Test
    void allowsOnlyDecryptionWithAnExhaustedKey() throws Exception {
        written(LIMIT - 2);
        MechanismParameters gcm = new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128);
        MechanismParameters cbc = new MechanismParameters.Iv(Octets.wrap(new byte[16]));
        byte[] data = new byte[16];
        Outcome<?> exhausted = Outcome.refused(Fault.KEY_EXHAUSTED);
        try (EncryptionJournalFile file = EncryptionJournalFile.open(path);
                CryptoModule module =
                        CryptoModule.open(new CryptoSettings(Optional.empty()), new EncryptionJournal(file));
                Secret value = value(0);
                UsableKey key = ((Outcome.Done<UsableKey>)
                                module.load(ObjectClass.SECRET_KEY, KeyType.AES, Attributes.NONE, Optional.of(value)))
                        .value()) {
            byte[] sealed = ((Outcome.Done<byte[]>) module.encrypt(key, Mechanism.AES_GCM, gcm, data, 0, 16)).value();
            assertThat(module.begin(Operation.ENCRYPT, Mechanism.AES_GCM, gcm, key)
                            .isDone())
                    .isTrue();
            assertThat(module.encrypt(key, Mechanism.AES_GCM, gcm, data, 0, 16)).isEqualTo(exhausted);
            assertThat(module.begin(Operation.ENCRYPT, Mechanism.AES_GCM, gcm, key))
                    .isEqualTo(exhausted);
            assertThat(module.wrap(key, Mechanism.AES_GCM, gcm, value)).isEqualTo(exhausted);
            assertThat(module.decrypt(key, Mechanism.AES_GCM, gcm, sealed, 0, sealed.length)
                            .isDone())
                    .isTrue();
            assertThat(module.encrypt(key, Mechanism.AES_CBC, cbc, data, 0, 16).isDone())
                    .isTrue();
        }
    }
}
