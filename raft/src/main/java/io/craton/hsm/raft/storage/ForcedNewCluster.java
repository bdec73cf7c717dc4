package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.membership.PeerRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Creates a single-node cluster from the data of another cluster: the directory of a node that survived the loss of the
 * majority, or the snapshots of a backup. The new cluster has a different name, so nodes of the old cluster can never
 * join it. The source data is preserved.
 */
public final class ForcedNewCluster {
    /** The last log entry of a group that the source contains. */
    public record Position(GroupId group, long term, long index) {}

    private final RaftSettings next;
    private final DataDirectory target;

    /**
     * @param next settings of the new cluster; its data directory must be absent or empty, and its other peers are not
     *     contacted
     */
    private ForcedNewCluster(RaftSettings next) {
        this.next = next;
        this.target = DataDirectory.prepare(next);
    }

    /**
     * Creates the cluster from a node's directory. All entries in its log count as committed, even if they were never
     * acknowledged. Entries that only the lost nodes had are lost.
     *
     * @param source the Raft directory of a stopped node; a torn log tail is truncated as at startup, and nothing else
     *     changes
     * @throws RaftStartException if the directory is unreadable, belongs to a node that was being rebuilt, or has the
     *     name of the new cluster
     */
    public static List<Position> fromReplica(Path source, RaftSettings next) {
        DataDirectory directory = new DataDirectory(source.toAbsolutePath());
        try {
            String former = directory.clusterName();
            if (former.equals(next.clusterName())) {
                throw new RaftStartException("the new cluster needs a name other than \"" + former
                        + "\", so that the nodes of the old cluster cannot join it");
            }
            for (GroupId group : groups(next)) {
                DataDirectory holder = holder(directory, former, group);
                if (!holder.holds(group.uuid(former))) {
                    throw new RaftStartException(source + " has no replica of " + group);
                }
                if (holder.recovering(group)) {
                    throw new RaftStartException(
                            source + " was being rebuilt from other nodes and may be missing data of " + group);
                }
            }
            ForcedNewCluster refounding = new ForcedNewCluster(next);
            List<Position> positions = new ArrayList<>();
            for (GroupId group : groups(next)) {
                positions.add(refounding.takeReplica(holder(directory, former, group), former, group));
            }
            Disk.REAL.syncAll(refounding.target.root());
            return positions;
        } catch (IOException e) {
            throw new RaftStartException("cannot create a cluster from " + source + ": " + e.getMessage(), e);
        }
    }

    /**
     * Creates the cluster from copies of snapshots.
     *
     * @param snapshots contains one directory per group, named after the group, with one {@code
     *     checkpoint.<term>_<index>} in it
     * @throws RaftStartException if a snapshot is missing or damaged
     */
    public static List<Position> fromSnapshots(Path snapshots, RaftSettings next) {
        try {
            ForcedNewCluster refounding = new ForcedNewCluster(next);
            List<Position> positions = new ArrayList<>();
            for (GroupId group : groups(next)) {
                CheckpointStorage.Checkpoint latest = SnapshotCheck.checked(snapshots.resolve(group.toString()), group);
                positions.add(refounding.install(
                        group, latest.directory(), latest.info().getTermIndex()));
            }
            Disk.REAL.syncAll(refounding.target.root());
            return positions;
        } catch (IOException e) {
            throw new RaftStartException("cannot create a cluster from " + snapshots + ": " + e.getMessage(), e);
        }
    }

    /** A replica that was set aside has more than its unfinished successor, if its damage spares the data. */
    private static DataDirectory holder(DataDirectory directory, String former, GroupId group) {
        return directory.aside().holds(group.uuid(former)) ? directory.aside() : directory;
    }

    private static List<GroupId> groups(RaftSettings settings) {
        List<GroupId> groups = new ArrayList<>();
        for (int index = 0; index <= settings.tokenGroups(); index++) {
            groups.add(new GroupId(index));
        }
        return groups;
    }

    /**
     * Applies the replica's whole log to a copy of its database, and installs the copy. The original stays unchanged,
     * because the replica may rejoin its old cluster, where the end of its log can be overwritten.
     */
    private Position takeReplica(DataDirectory directory, String former, GroupId group) throws IOException {
        Path current = directory.current(group.uuid(former));
        Path work = scratch(group);
        Path database = work.resolve("replica");
        if (Files.isDirectory(directory.journal(group))) {
            Disk.REAL.copyDatabase(directory.journal(group), database);
        }
        Path copy = work.resolve("copy");
        TermIndex last;
        try (JournalStateMachine machine =
                new JournalStateMachine(group, former, database, Disk.REAL, ReplicaHost.NONE)) {
            machine.recover(Disk.parent(current).resolve("sm"), work.resolve("received"));
            machine.checkLog(current);
            for (LogSegment segment : LogSegment.list(current)) {
                replay(segment, machine);
            }
            last = machine.getLastAppliedTermIndex();
            machine.store().checkpoint(copy);
        }
        return install(group, copy, last);
    }

    private static void replay(LogSegment segment, JournalStateMachine machine) throws IOException {
        segment.entries(segment.bytes()).forEach(machine::replay);
    }

    /** Copies a database, assigns the copy to the new cluster, and publishes it as the group's first snapshot. */
    private Position install(GroupId group, Path database, TermIndex at) throws IOException {
        Path journal = target.journal(group);
        Disk.REAL.delete(journal);
        Disk.REAL.copyDatabase(database, journal);
        byte[] owner = AppliedPosition.owner(next.clusterName(), group);
        JournalStore.changeOwner(journal, group, owner);
        UUID uuid = group.uuid(next.clusterName());
        Path current = target.current(uuid);
        Files.createDirectories(current);
        try (JournalStore store = JournalStore.open(journal, owner, Disk.REAL)) {
            // Part of the first snapshot, so every later member has it and no crash can separate it from the data.
            Mutations nextEpoch = new Mutations(store);
            nextEpoch.put(
                    Keys.EPOCH,
                    ByteBuffer.allocate(Long.BYTES).putLong(store.epoch() + 1).array());
            store.write(nextEpoch, store.applied().at(at.getTerm(), at.getIndex()));
            CheckpointStorage snapshots = new CheckpointStorage(Disk.REAL);
            snapshots.init(Disk.parent(current).resolve("sm"), scratch(group));
            snapshots.publish(store);
        }
        writeMembers(current, at);
        VoteFiles.writeVote(current, at.getTerm(), "");
        Disk.REAL.delete(scratch(group));
        return new Position(group, at.getTerm(), at.getIndex());
    }

    /** Writes the configuration of the new group, with this node as its only member. */
    private void writeMembers(Path current, TermIndex at) throws IOException {
        LogEntryProto members = LogEntryProto.newBuilder()
                .setTerm(at.getTerm())
                .setIndex(at.getIndex())
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(PeerRecords.of(next.selfPeer()).getRaftPeerProto()))
                .build();
        VoteFiles.writeMembers(current, members);
    }

    private Path scratch(GroupId group) {
        return target.root().resolve("scratch-" + group);
    }
}
