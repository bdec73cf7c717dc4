package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.crypto.seal.ClusterKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
    private static final Instant NOW = Instant.parse("2026-03-20T12:00:00Z");
    private static final String FILE = "meta/checkpoint.1_7/000004.sst";

    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);

    @TempDir
    private Path directory;

    private Path bucket;
    private StoredBackups backups;

    @BeforeEach
    void open() {
        bucket = directory.resolve("bucket");
        backups = with(key);
    }

    private StoredBackups with(ClusterKey someKey) {
        return new StoredBackups(new DirectoryStore(bucket), "prod", someKey, directory.resolve("scratch"));
    }

    private BackupName store(String cluster, int daysAgo, int bytes) throws IOException {
        BackupName name = new BackupName(cluster, NOW.minus(Duration.ofDays(daysAgo)), true);
        Path snapshots = directory.resolve("snapshots");
        Files.createDirectories(snapshots.resolve(FILE).getParent());
        Files.writeString(snapshots.resolve(FILE), "x".repeat(bytes));
        Manifest manifest = new Manifest(
                1, cluster, "n1", "test", name.created().toString(), 0, List.of(), BackupFile.digests(snapshots));
        BackupFile.write(file(name), manifest, snapshots, key, true);
        return name;
    }

    private Path file(BackupName name) {
        return bucket.resolve(name.toString());
    }

    private List<BackupName> expire(int count, int days, boolean isDryRun) throws BackupException {
        return backups.expire(new Retention(count, Duration.ofDays(days)), NOW, isDryRun).expired().stream()
                .map(BackupStore.Entry::name)
                .toList();
    }

    @Test
    void aBackupOfSeveralRecordsVerifiesAndShowsNothing() throws Exception {
        BackupName name = store("prod", 0, BackupStore.MAX_READ_BYTES + 1);

        assertThat(backups.verify(name).files()).containsOnlyKeys(FILE);
        assertThat(Files.readString(file(name), StandardCharsets.ISO_8859_1))
                .doesNotContain("manifest", "checkpoint", "prod", "xxxxxxxx");
        assertThat(directory.resolve("scratch")).doesNotExist();
    }

    @Test
    void detectsEveryTruncationAndEveryChangedByte() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupEncryption.encrypt(archive -> archive.write(new byte[10]), key, out);
        byte[] whole = out.toByteArray();

        assertRefused(Arrays.copyOf(whole, whole.length + 1));
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] = (byte) (changed[at] ^ 1);
            assertRefused(changed);
            assertRefused(Arrays.copyOf(whole, at));
        }
    }

    @Test
    void detectsReorderedRecords() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Integer> ends = new ArrayList<>();
        BackupEncryption.encrypt(
                archive -> {
                    for (int i = 0; i < 2; i++) {
                        ends.add(out.size());
                        archive.write(i);
                        archive.flush();
                    }
                },
                key,
                out);
        byte[] whole = out.toByteArray();
        byte[] swapped = whole.clone();
        int length = ends.get(1) - ends.get(0);
        System.arraycopy(whole, ends.get(0), swapped, ends.get(1), length);
        System.arraycopy(whole, ends.get(1), swapped, ends.get(0), length);

        assertRefused(swapped);
    }

    private void assertRefused(byte[] backup) {
        assertThatThrownBy(() -> BackupEncryption.decrypt(
                        new ByteArrayInputStream(backup), key, OutputStream.nullOutputStream()))
                .isInstanceOf(BackupException.class);
    }

    @Test
    void detectsAnOldBackupUnderANewName() throws Exception {
        BackupName old = store("prod", 9, 10);
        BackupName fresh = store("prod", 0, 10);
        Files.copy(file(old), file(fresh), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> backups.verify(fresh)).hasMessageContaining("was replaced");
    }

    @Test
    void namesTheClusterKeyThatABackupNeeds() throws Exception {
        BackupName name = store("prod", 0, 10);
        byte[] other = new byte[ClusterKey.BYTES];
        other[0] = 1;

        assertThatThrownBy(() -> with(ClusterKey.of(other)).verify(name))
                .hasMessageContaining("different cluster key: it needs [" + key.active() + "]");
    }

    @Test
    void keepsWhatTheCountOrTheAgeKeeps() throws Exception {
        List<BackupName> names = new ArrayList<>();
        for (int days : new int[] {1, 2, 3, 10, 20}) {
            names.add(store("prod", days, 10));
        }

        assertThat(expire(0, 0, true)).isEmpty();
        assertThat(expire(2, 0, true)).isEqualTo(names.subList(2, 5));
        assertThat(expire(2, 5, true)).isEqualTo(names.subList(3, 5));
        assertThat(expire(4, 5, true)).isEqualTo(names.subList(4, 5));
        assertThat(backups.list()).hasSize(5);
        assertThat(expire(0, 2, false)).isEqualTo(names.subList(2, 5));
        assertThat(backups.list()).hasSize(2);
    }

    @Test
    void neverDeletesTheNewestIntactBackupOrOtherFiles() throws Exception {
        BackupName forged = store("prod", -1, 10);
        Files.writeString(file(forged), "forged");
        BackupName intact = store("prod", 50, 10);
        BackupName older = store("prod", 60, 10);
        BackupName foreign = store("prod-2", 70, 10);
        Path notes = Files.writeString(bucket.resolve("prod-notes.backup"), "");

        assertThat(expire(1, 1, false)).containsExactly(older);
        assertThat(List.of(file(forged), file(intact), file(foreign), notes)).allMatch(Files::exists);
    }

    @Test
    void deletesNothingWithoutAnIntactBackup() throws Exception {
        Files.writeString(file(store("prod", 1, 10)), "damaged");
        Files.writeString(file(store("prod", 2, 10)), "damaged");

        assertThatThrownBy(() -> expire(1, 0, false)).hasMessageContaining("nothing was deleted");
        assertThat(backups.list()).hasSize(2);
    }

    @Test
    void doesNotReadOtherFilesThroughALink() throws Exception {
        BackupName name = store("prod", 0, 10);
        Files.delete(file(name));
        Files.createSymbolicLink(file(name), Files.writeString(directory.resolve("cluster.key"), "secret"));

        assertThatThrownBy(() -> backups.read(name, 0)).isInstanceOf(BackupException.class);
        assertThat(backups.named("../" + name)).isEmpty();
    }
}
