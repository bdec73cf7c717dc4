package io.craton.hsm.raft.storage;

import io.craton.hsm.core.codec.Checksummed;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's Raft directory:
 * <ul>
 * <li>{@code log/}: the files of Ratis
 * <li>{@code journal/}: the databases
 * <li>{@code identity}: the format of the data, and the cluster and node that own the directory, so that a wrong build
 * or path is detected before anything is written
 * <li>{@code founding}: exists while a new cluster is being created here
 * <li>{@code recovering/}: one file for each group that started empty in an existing cluster
 * <li>{@code distrusted/}: one file for each group that must be or is being rebuilt, with the reason
 * <li>{@code damaged/}: the former {@code log/} and {@code journal/} of these groups, until they are rebuilt
 * </ul>
 */
public record DataDirectory(Path root) {
    private static final String CLUSTER = "cluster=";

    /** The first line of {@code identity} names it. The formats of earlier releases are converted before Raft starts. */
    private static final int FORMAT = 9;

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    /**
     * Creates the directory if necessary and checks its identity.
     *
     * @throws RaftStartException if it is not writable, or belongs to another node or cluster
     */
    public static DataDirectory prepare(RaftSettings settings) {
        DataDirectory directory = new DataDirectory(settings.dataDirectory().toAbsolutePath());
        try {
            directory.requireFormat();
            Files.createDirectories(directory.log());
            Files.createDirectories(directory.root.resolve("journal"));
            directory.checkIdentity(settings);
        } catch (FileSystemException e) {
            String reason = e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
            throw new RaftStartException("cannot use the data directory " + e.getFile() + " (" + reason + ")", e);
        } catch (IOException e) {
            throw new RaftStartException("cannot use the data directory " + directory.root + ": " + e.getMessage(), e);
        }
        return directory;
    }

    /**
     * Refuses data that this build cannot read. Changes nothing; a new directory passes.
     *
     * @throws RaftStartException if the directory has another format
     */
    public void requireFormat() throws IOException {
        Path file = root.resolve("identity");
        Optional<byte[]> identity = Files.exists(file) ? Checksummed.unwrap(Disk.read(file)) : Optional.empty();
        if (identity.isPresent() && !new String(identity.get(), StandardCharsets.UTF_8).startsWith(line(FORMAT))) {
            throw new RaftStartException("the data directory " + root + " has a format that this build cannot read;"
                    + " use the build that wrote it, or start with an empty data directory");
        }
    }

    /** Whether the data has this format. Damage in the rest of {@code identity} does not matter. Changes nothing. */
    public boolean hasFormat(int format) throws IOException {
        Path file = root.resolve("identity");
        return Files.exists(file) && new String(Disk.read(file), StandardCharsets.UTF_8).startsWith(line(format));
    }

    private static String line(int format) {
        return "format=" + format + "\n";
    }

    /**
     * Refuses the directory of another node or cluster, whatever its format. It must have an identity. Changes nothing.
     *
     * @throws RaftStartException names both owners
     */
    public void requireOwner(RaftSettings settings) throws IOException {
        Optional<String> found = Checksummed.unwrap(Disk.read(root.resolve("identity")))
                .map(bytes -> owner(new String(bytes, StandardCharsets.UTF_8)));
        String expected = owner(identity(settings));
        if (found.isPresent() ? !found.get().equals(expected) : hasOtherGroups(settings)) {
            throw new RaftStartException("the data directory " + root + " belongs to ("
                    + found.orElse("another cluster") + "), but the configuration says (" + expected + ")");
        }
    }

    /** Declares, atomically and durably, that the data has the format of this build and this owner. */
    public void writeIdentity(RaftSettings settings) throws IOException {
        Disk.REAL.replace(
                root.resolve("identity"), Checksummed.wrap(identity(settings).getBytes(StandardCharsets.UTF_8)));
    }

    public Path log() {
        return root.resolve("log");
    }

    public Path journal(GroupId group) {
        return root.resolve("journal").resolve(group.toString());
    }

    /** Whether missing groups are created here instead of being fetched from other nodes. */
    public boolean founding() {
        return Files.exists(root.resolve(BootstrapMarker.FILE));
    }

    /**
     * Call when all groups exist. Syncs them and removes the {@code founding} file, so that no group is created again.
     */
    public void founded() throws IOException {
        Disk.REAL.syncAll(log());
        Files.delete(root.resolve(BootstrapMarker.FILE));
        Disk.REAL.sync(root);
    }

    /** Whether a replica of the group exists here, even an empty one. */
    public boolean holds(UUID raftGroup) {
        return Files.exists(current(raftGroup).resolve("raft-meta"));
    }

    /** The directory of a replica's log files. */
    public Path current(UUID raftGroup) {
        return log().resolve(raftGroup.toString()).resolve("current");
    }

    /** Whether the replica started empty in an existing cluster and may not have caught up yet. */
    public boolean recovering(GroupId group) {
        return Files.exists(recoveryMark(group));
    }

    /**
     * Writes the recovery marker. It is synced before the replica is created, so an empty replica is never mistaken for
     * an intact one.
     */
    public void beginRecovery(GroupId group) throws IOException {
        Path mark = recoveryMark(group);
        Files.createDirectories(Disk.parent(mark));
        if (!Files.exists(mark)) {
            Files.createFile(mark);
        }
        Disk.REAL.sync(mark);
        Disk.REAL.sync(Disk.parent(mark));
        Disk.REAL.sync(root);
    }

    /** Deletes the data of a replica whose recovery was interrupted. */
    public void discard(GroupId group, UUID raftGroup) throws IOException {
        Disk.REAL.delete(log().resolve(raftGroup.toString()));
        Disk.REAL.delete(journal(group));
    }

    /**
     * Records that a replica cannot be trusted. The next start sets it aside and rebuilds it from the other nodes.
     *
     * @param reason one line for operators, without secrets
     */
    public void distrust(GroupId group, String reason) throws IOException {
        Path mark = distrustMark(group);
        Files.createDirectories(Disk.parent(mark));
        Disk.REAL.replace(mark, reason.getBytes(StandardCharsets.UTF_8));
        Disk.REAL.sync(root);
    }

    /** Present from {@link #distrust} until the replica has been rebuilt. */
    public Optional<String> distrustReason(GroupId group) throws IOException {
        Path mark = distrustMark(group);
        return Files.exists(mark) ? Optional.of(new String(Disk.read(mark), StandardCharsets.UTF_8)) : Optional.empty();
    }

    /** The replicas that were set aside, in the same layout. */
    public DataDirectory aside() {
        return new DataDirectory(root.resolve("damaged"));
    }

    /** Moves the files of a closed replica to {@link #aside}. An interrupted call can be repeated. */
    public void setAside(GroupId group, UUID raftGroup) throws IOException {
        moveIfThere(journal(group), aside().journal(group));
        moveIfThere(log().resolve(raftGroup.toString()), aside().log().resolve(raftGroup.toString()));
    }

    private void moveIfThere(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.createDirectories(Disk.parent(to));
            Disk.REAL.sync(aside().root());
            Disk.REAL.sync(root);
            Disk.REAL.delete(to);
            Disk.REAL.move(from, to);
            Disk.REAL.sync(Disk.parent(from));
        }
    }

    /**
     * Removes the markers: the replica has caught up and counts towards the quorum. This proves that a majority of other
     * nodes has all data, so the files that were set aside are deleted.
     */
    public void recovered(GroupId group, UUID raftGroup) throws IOException {
        aside().discard(group, raftGroup);
        for (Path mark : List.of(distrustMark(group), recoveryMark(group))) {
            if (Files.deleteIfExists(mark)) {
                Disk.REAL.sync(Disk.parent(mark));
            }
        }
    }

    private Path distrustMark(GroupId group) {
        return root.resolve("distrusted").resolve(group.toString());
    }

    private Path recoveryMark(GroupId group) {
        return root.resolve("recovering").resolve(group.toString());
    }

    /**
     * The name of the cluster that owns this directory.
     *
     * @throws IOException if this is not a Raft directory
     */
    String clusterName() throws IOException {
        Path file = root.resolve("identity");
        if (!Files.exists(file)) {
            throw new NoSuchFileException(file.toString(), null, "not the Raft directory of a node");
        }
        return new String(Disk.read(file), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(CLUSTER))
                .map(line -> line.substring(CLUSTER.length()))
                .findFirst()
                .orElseThrow(() -> new IOException(file + " contains no cluster name"));
    }

    private static String identity(RaftSettings settings) {
        return line(FORMAT) + CLUSTER + settings.clusterName() + "\nnode=" + settings.self() + "\ntoken-groups="
                + settings.tokenGroups() + "\n";
    }

    private void checkIdentity(RaftSettings settings) throws IOException {
        Path file = root.resolve("identity");
        if (Files.exists(file)) {
            requireOwner(settings);
            if (Checksummed.unwrap(Disk.read(file)).isPresent()) {
                return;
            }
            LOG.warn("{} is damaged, and is written again from the configuration", file);
            Disk.REAL.replace(root.resolve("identity.damaged"), Disk.read(file));
        }
        writeIdentity(settings);
    }

    private boolean hasOtherGroups(RaftSettings settings) throws IOException {
        List<Path> own = IntStream.rangeClosed(0, settings.tokenGroups())
                .mapToObj(index -> log().resolve(
                                new GroupId(index).uuid(settings.clusterName()).toString()))
                .toList();
        return !own.containsAll(Disk.entries(log()));
    }

    private static String owner(String identity) {
        return String.join(", ", identity.lines().skip(1).toList());
    }
}
