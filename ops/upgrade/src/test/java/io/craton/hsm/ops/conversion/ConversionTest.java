package io.craton.hsm.ops.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.BackupFile;
import io.craton.hsm.ops.backup.BackupProgress;
import io.craton.hsm.ops.backup.Manifest;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converts the data directory that version 1.0.0 left when it was killed, some changes after its last backup. */
class ConversionTest {
    private static final Path SAMPLE = Repository.resolve("ops/system-tests/src/test/samples/1.0.0.tar.gz");
    private static final GroupId G1 = new GroupId(1);

    @TempDir
    private Path home;

    private NodeConfiguration configuration;
    private DataDirectory raft;
    private Path upgrade;
    private Path backup;
    private ClusterKey key;

    @BeforeEach
    void unpackTheSample() throws IOException, ConfigurationException {
        configuration = new NodeFiles(home).load();
        Shell.run("tar", "-xzf", SAMPLE.toString(), "-C", home.toString());
        raft = new DataDirectory(home.resolve("data/raft"));
        upgrade = home.resolve("data/upgrade");
        backup = upgrade.resolve("1.0.0.backup");
        key = ClusterKey.of(Files.readAllBytes(home.resolve("cluster.key")));
    }

    @AfterEach
    void wipeTheKey() {
        key.close();
    }

    @Test
    void savesTheWholeLogInTheOldFormatAndChangesOnlyTheIdentity() throws Exception {
        Map<String, String> before = BackupFile.digests(raft.root());

        convert();

        assertConverted();
        Manifest earlier = unpack(home.resolve("cluster.backup"));
        Manifest saved = unpack(backup);
        assertThat(lastEntry(saved)).isGreaterThan(lastEntry(earlier));
        assertThat(saved.cluster()).isEqualTo("sample");
        assertThat(formatOf(backup)).isEqualTo(formatOf(home.resolve("cluster.backup")));
        Map<String, String> after = BackupFile.digests(raft.root());
        assertThat(after.remove("identity")).isNotEqualTo(before.remove("identity"));
        assertThat(after).isEqualTo(before);
    }

    @Test
    void savesEntriesThatAreOnlyInTheLog() throws Exception {
        Path identity = raft.root().resolve("identity");
        byte[] old = Files.readAllBytes(identity);
        convert();
        long complete = lastEntry(unpack(backup));
        Files.write(identity, old);
        Directories.delete(raft.journal(G1));

        convert();

        assertThat(lastEntry(unpack(backup))).isEqualTo(complete);
    }

    @Test
    void datesTheBackupByItsDataSoThatARestoreRepeatsLaterRevocations() throws Exception {
        Instant stopped = Instant.parse("2026-03-04T05:06:07Z");
        try (Stream<Path> files = Files.walk(raft.log())) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(stopped));
            }
        }

        convert();

        assertThat(Instant.parse(unpack(backup).created())).isEqualTo(stopped);
    }

    @Test
    void replacesWhatAnInterruptedConversionHasLeft() throws Exception {
        Files.createDirectories(upgrade.resolve("work/groups/g1"));
        Files.createDirectories(upgrade.resolve("work/raft"));
        Files.writeString(upgrade.resolve("work/raft/identity"), "form");
        Files.writeString(upgrade.resolve("1.0.0.backup-17.new"), "CRATON");
        Files.writeString(raft.root().resolve("identity.new"), "format=9");
        // Complete, but version 1.0.0 has run again since.
        Files.copy(home.resolve("cluster.backup"), backup);

        convert();

        assertConverted();
        assertThat(lastEntry(unpack(backup))).isGreaterThan(lastEntry(unpack(home.resolve("cluster.backup"))));
    }

    @Test
    void keepsTheBackupAtLaterStarts() throws Exception {
        convert();
        Map<String, String> converted = BackupFile.digests(home.resolve("data"));

        convert();

        assertThat(BackupFile.digests(home.resolve("data"))).isEqualTo(converted);
    }

    @Test
    void savesABackupAlthoughTheIdentityIsDamaged() throws Exception {
        Path identity = raft.root().resolve("identity");
        Files.writeString(identity, Files.readString(identity).replace("#crc32c", "#crc32x"));

        convert();

        assertConverted();
    }

    @Test
    void convertsANodeThatWasBeingRebuiltWithoutABackup() throws Exception {
        raft.beginRecovery(G1);

        convert();

        assertThat(Conversion.isDue(raft.root())).isFalse();
        assertThat(backup).doesNotExist();
    }

    @Test
    void refusesDamagedDataAndLeavesItAsItIs() throws IOException {
        Path log = raft.current(G1.uuid("sample")).resolve("log_inprogress_0");
        byte[] bytes = Files.readAllBytes(log);
        bytes[1000] ^= 1;
        Files.write(log, bytes);
        Map<String, String> before = BackupFile.digests(home.resolve("data"));

        assertThatThrownBy(this::convert)
                .isInstanceOfSatisfying(
                        ConversionException.class,
                        refusal -> assertThat(refusal.isTemporary()).isFalse())
                .hasMessageContaining(log.toString());

        assertThat(BackupFile.digests(home.resolve("data"))).isEqualTo(before);
    }

    @Test
    void waitsWhileNoBackupCanBeWritten() throws Exception {
        Files.createSymbolicLink(upgrade, home.resolve("unmounted"));

        assertThatThrownBy(this::convert)
                .isInstanceOfSatisfying(
                        ConversionException.class,
                        refusal -> assertThat(refusal.isTemporary()).isTrue());
        assertThat(Conversion.isDue(raft.root())).isTrue();

        Files.delete(upgrade);
        convert();
        assertConverted();
    }

    @Test
    void refusesTheDataOfAnotherNodeAndLeavesItAsItIs() throws IOException {
        Map<String, String> before = BackupFile.digests(home.resolve("data"));

        assertThatThrownBy(() -> Conversion.run(configuration, settings("n2"), key))
                .isInstanceOf(RaftStartException.class)
                .hasMessageContaining("node=n1");

        assertThat(BackupFile.digests(home.resolve("data"))).isEqualTo(before);
    }

    private void convert() throws IOException, ConversionException {
        Conversion.run(configuration, settings("n1"), key);
    }

    private void assertConverted() {
        var _ = DataDirectory.prepare(settings("n1"));
        assertThat(upgrade.toFile().list()).containsExactly("1.0.0.backup");
    }

    private RaftSettings settings(String node) {
        return new RaftSettings(
                "sample",
                node,
                List.of(new RaftPeer(node, "127.0.0.1", 6101, 6102)),
                3,
                raft.root(),
                null,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MAX,
                RaftSettings.DEFAULT_SNAPSHOT_THRESHOLD);
    }

    private Manifest unpack(Path file) throws IOException, BackupException {
        return BackupFile.unpack(file, key, Files.createTempDirectory(home, "unpacked"), new BackupProgress(_ -> {}));
    }

    private static long lastEntry(Manifest manifest) {
        return manifest.groups().get(G1.index()).index();
    }

    private static byte formatOf(Path file) throws IOException {
        return Files.readAllBytes(file)["CRATONBK".length()];
    }
}
