package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
    private static final Instant NOW = Instant.parse("2026-03-20T12:00:00Z");
    private static final ClusterTime TIME = ClusterTime.of(() -> NOW);
    private static final String SNAPSHOT = "meta/checkpoint.2_103/";
    private static final String FILE = SNAPSHOT + "padding";
    private static final String TABLE = SNAPSHOT + "000017.sst";

    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final List<String> lines = new ArrayList<>();
    private final BackupProgress progress = new BackupProgress(lines::add);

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
        return store(cluster, daysAgo, Map.of(FILE, "x".repeat(bytes).getBytes(StandardCharsets.US_ASCII)));
    }

    /** The files of a real snapshot. */
    private static Map<String, byte[]> sample() throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(StoredBackupsTest.class.getResourceAsStream("/backups/snapshot.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        }
        return files;
    }

    /** A backup by a node whose disk had changed a bit before any digest was computed. */
    private BackupName storeFromBadDisk(int daysAgo) throws IOException {
        byte[] table = Objects.requireNonNull(sample().get(TABLE));
        table[table.length / 2] ^= 1;
        return store("prod", daysAgo, Map.of(TABLE, table));
    }

    private BackupName store(String cluster, int daysAgo, Map<String, byte[]> changed) throws IOException {
        BackupName name = new BackupName(cluster, NOW.minus(Duration.ofDays(daysAgo)));
        Path snapshots = directory.resolve("snapshots");
        Files.createDirectories(snapshots.resolve(FILE).getParent());
        Map<String, byte[]> files = sample();
        files.putAll(changed);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            MD5FileUtil.computeAndSaveMd5ForFile(Files.write(snapshots.resolve(file.getKey()), file.getValue())
                    .toFile());
        }
        Manifest manifest = new Manifest(
                1,
                cluster,
                "n1",
                "test",
                name.created().toString(),
                false,
                0,
                List.of(),
                BackupFile.digests(snapshots));
        BackupFile.write(file(name), manifest, snapshots, key, progress);
        return name;
    }

    private Path file(BackupName name) {
        return bucket.resolve(name.toString());
    }

    private List<BackupName> expire(int count, int days, boolean isDryRun) throws BackupException {
        return backups.expire(new Retention(count, Duration.ofDays(days)), TIME, isDryRun).expired().stream()
                .map(BackupStore.Entry::name)
                .toList();
    }

    @Test
    void aBackupOfSeveralRecordsVerifiesAndShowsNothing() throws Exception {
        BackupName name = store("prod", 0, BackupStore.MAX_READ_BYTES + 1);

        assertThat(backups.verify(name).files()).containsKey(FILE);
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

    /** The entries of the archive inside a backup. */
    private Map<String, byte[]> entries(BackupName name) throws Exception {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        BackupEncryption.decrypt(new ByteArrayInputStream(Files.readAllBytes(file(name))), key, archive);
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        return entries;
    }

    private void compress(BackupName name, Map<String, byte[]> entries, int level) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.setLevel(level);
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        try (OutputStream out = Files.newOutputStream(file(name))) {
            BackupEncryption.encrypt(archive::writeTo, key, out);
        }
    }

    @Test
    void anArchiveUnpacksToNoMoreThanItsOwnSize() throws Exception {
        BackupName name = store("prod", 0, 10);
        Map<String, byte[]> entries = entries(name);
        entries.put(FILE, new byte[16 << 20]);
        compress(name, entries, Deflater.BEST_SPEED);
        Path unpacked = directory.resolve("unpacked");

        assertThatThrownBy(() -> BackupFile.unpack(file(name), key, unpacked, progress))
                .hasMessageContaining("is damaged");

        assertThat(Files.size(unpacked.resolve(FILE))).isLessThanOrEqualTo(Files.size(file(name)));
    }

    @Test
    void refusesAnArchiveWithAMissingOrAnAddedFile() throws Exception {
        BackupName name = store("prod", 0, 10);
        Map<String, byte[]> entries = entries(name);
        entries.remove(FILE);
        compress(name, entries, Deflater.NO_COMPRESSION);
        assertThatThrownBy(() -> backups.verify(name)).hasMessageContaining("has no file " + FILE);

        entries.put("../escaped", new byte[1]);
        compress(name, entries, Deflater.NO_COMPRESSION);
        assertThatThrownBy(() -> backups.verify(name)).hasMessageContaining("that its manifest does not list");
    }

    /** The node verifies the newest file by itself, and ends when it runs out of memory. */
    @Test
    void aFileDoesNotChooseHowMuchMemoryItsVerificationTakes() throws Exception {
        BackupName name = store("prod", 0, 10);
        int directoryBytes = 64 << 20;
        ByteBuffer end = ByteBuffer.allocate(22).order(ByteOrder.LITTLE_ENDIAN);
        end.putInt(0, 0x06054b50).putShort(8, (short) 1).putShort(10, (short) 1).putInt(12, directoryBytes);
        try (FileChannel hostile =
                FileChannel.open(file(name), StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            hostile.write(end, directoryBytes);
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThatThrownBy(() -> BackupFile.unpack(file(name), key, directory.resolve("unpacked"), progress))
                .hasMessageContaining("is not a backup");

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(directoryBytes);
    }

    @Test
    void refusesABackupOfAnEarlierFormat() throws Exception {
        BackupName name = store("prod", 0, 10);
        byte[] earlier = Files.readAllBytes(file(name));
        earlier["CRATONBK".length()] = 2;
        Files.write(file(name), earlier);

        assertThatThrownBy(() -> backups.verify(name))
                .hasMessageContaining("has format 2, but this build reads only format 8");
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
    void refusesABackupOfADatabaseThatWasAlreadyDamaged() throws Exception {
        BackupName flipped = storeFromBadDisk(0);
        String list = SNAPSHOT + "MANIFEST-000010";
        byte[] whole = Objects.requireNonNull(sample().get(list));
        BackupName cut = store("prod", 1, Map.of(list, Arrays.copyOf(whole, whole.length - 60)));

        assertThatThrownBy(() -> backups.verify(flipped)).hasMessageContaining("the snapshot of meta is damaged");
        assertThatThrownBy(() -> backups.verify(cut)).hasMessageContaining("the snapshot of meta is damaged");
    }

    @Test
    void backupsFromABadDiskDisplaceNoGoodOne() throws Exception {
        storeFromBadDisk(0);
        store("prod", 1, 10);
        storeFromBadDisk(2);
        storeFromBadDisk(3);
        store("prod", 4, 10);
        BackupName third = store("prod", 5, 10);

        assertThat(expire(4, 0, false)).isEmpty();
        assertThat(expire(2, 0, false)).containsExactly(third);
    }

    @Test
    void aBackupFromTheFutureDoesNotDisplaceTheLatestOne() throws Exception {
        store("prod", -365, 10);
        store("prod", 0, 10);
        BackupName older = store("prod", 1, 10);

        assertThat(expire(1, 0, false)).containsExactly(older);
    }

    @Test
    void additionalFilesDoNotDisplaceScheduledBackups() throws Exception {
        store("prod", 0, 10);
        for (int minutes = 1; minutes <= 3; minutes++) {
            Files.writeString(file(new BackupName("prod", NOW.minus(Duration.ofMinutes(minutes)))), "");
        }
        store("prod", 1, 10);
        store("prod", 2, 10);
        BackupName fourth = store("prod", 3, 10);
        Retention daily = new Retention(3, Duration.ZERO).scheduledEvery(Duration.ofDays(1));

        assertThat(backups.expire(daily, TIME, false).expired())
                .extracting(BackupStore.Entry::name)
                .containsExactly(fourth);
    }

    @Test
    void deletesNothingByAClockThatMayBeWrong() throws Exception {
        store("prod", 0, 10);
        store("prod", 1, 10);
        ClusterTime ahead = new ClusterTime() {
            @Override
            public boolean isAgreed() {
                return false;
            }

            @Override
            public Instant instant() {
                return NOW.plus(Duration.ofDays(365));
            }
        };

        assertThatThrownBy(() -> backups.expire(new Retention(0, Duration.ofDays(30)), ahead, false))
                .hasMessageContaining("do not agree on the time");
        assertThat(backups.list()).hasSize(2);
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

    @Test
    void showsProgressWhileItWorksAndPrintsItOnlyForLargeBackups() throws Exception {
        backups.verify(store("prod", 0, 1 << 20));
        assertThat(progress.now()).contains("Writing a backup: 1 of 1 MiB");
        assertThat(backups.progress()).isEmpty();

        progress.begin("Unpacking", 2 * BackupProgress.STEP_BYTES);
        progress.add(BackupProgress.STEP_BYTES - 1);
        progress.add(1);
        assertThat(lines).containsExactly("Unpacking a backup of 256 MiB", "Unpacking a backup: 128 of 256 MiB");
    }

    @Test
    void keepsNoBackupThatWouldLeaveNoRoomToExpireOthers() {
        long half = directory.toFile().getUsableSpace() / 2;
        assertThatThrownBy(() -> DataDiskReserve.requireRoomToKeep(directory, half))
                .hasMessageContaining("free space");
    }

    /** Adds a key to the ring, as the first step of a rotation does. */
    private KeyId begin() throws IOException {
        byte[] next = new byte[ClusterKey.BYTES];
        Arrays.fill(next, (byte) 1);
        ClusterKey.SealedKey sealed = key.seal(next);
        key.add(sealed);
        return sealed.id();
    }

    @Test
    void aBackupFromDuringARotationNeedsBothKeys() throws Exception {
        KeyId old = key.active();
        KeyId next = begin();
        key.activate(next);
        BackupName during = store("prod", 1, 10);
        assertThat(backups.mayNeedFormerKey()).isTrue();
        key.keepOnly(List.of(next));
        BackupName after = store("prod", 0, 10);

        assertThatThrownBy(() -> backups.verify(during)).hasMessageContaining("it needs [" + old + ", " + next + "]");
        assertThat(backups.neededKeys(backups.list()))
                .isEqualTo(Map.of(during, List.of(old, next), after, List.of(next)));
    }

    @Test
    void aBackupDoesNotNeedAKeyThatWasNotActiveYet() throws Exception {
        begin();
        BackupName name = store("prod", 0, 10);

        assertThat(with(ClusterKey.of(new byte[ClusterKey.BYTES])).verify(name).cluster())
                .isEqualTo("prod");
    }

    @Test
    void backupsStopCountingForTheRetentionWhenTheirKeyIsDeleted() throws Exception {
        backups.verify(store("prod", 3, 10));
        backups.verify(store("prod", 2, 10));
        KeyId next = begin();
        key.activate(next);
        key.keepOnly(List.of(next));
        store("prod", 1, 10);

        assertThat(expire(2, 0, false)).isEmpty();
    }
}
