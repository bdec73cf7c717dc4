package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.storage.DamagedException;
import io.craton.hsm.raft.storage.DataDirectory;
import io.craton.hsm.raft.storage.VoteFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether one replica starts from its files or empty, and prepares its directories for that. */
record ReplicaStart(RaftSettings settings, DataDirectory directory, GroupId group) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaStart.class);

    /** Damage was found, and the replica is marked so that the next attempt sets it aside. */
    static final class Marked extends IOException {
        private static final long serialVersionUID = 1L;

        private Marked(DamagedException damage) {
            super(damage.getMessage(), damage);
        }
    }

    /**
     * Whether the replica must recover: it is distrusted, it is empty although no cluster is being created, or an earlier
     * recovery was interrupted. An interrupted recovery restarts from scratch. This is safe because none of its data
     * counted towards a quorum, and necessary because a partial log may contain an old configuration with too few
     * members.
     */
    boolean prepare(ReplicaHealth health) throws IOException {
        UUID uuid = group.uuid(settings.clusterName());
        Optional<String> distrust = directory.distrustReason(group);
        distrust.ifPresent(health::beginRebuild);
        if (directory.recovering(group)) {
            directory.discard(group, uuid);
            return true;
        }
        if (distrust.isPresent()) {
            requireOtherMajority(distrust.get());
            directory.setAside(group, uuid);
            LOG.warn(
                    "the files of {} are kept in {} until it is rebuilt",
                    group,
                    directory.aside().root());
        } else {
            VoteFiles.prepare(directory.current(uuid));
            if (settings.tls() == null || directory.founding() || directory.holds(uuid)) {
                return false;
            }
        }
        directory.beginRecovery(group);
        return true;
    }

    /**
     * Returns the exception to throw for a replica that has failed to start: {@link Marked} if it is damaged.
     *
     * @throws RaftStartException if it is damaged, and the other members could never rebuild it
     */
    IOException failed(IOException failure) throws IOException {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedException damage) {
                String reason = String.valueOf(damage.getMessage());
                requireOtherMajority(reason);
                LOG.error("the replica of {} is damaged: {}", group, reason);
                directory.distrust(group, reason);
                return new Marked(damage);
            }
        }
        return failure;
    }

    private void requireOtherMajority(String damage) throws IOException {
        List<String> voters = voters();
        if (voters.stream().filter(name -> !name.equals(settings.self())).count() <= voters.size() / 2) {
            throw new RaftStartException(damage + "; the cluster has too few other nodes to rebuild it from. Keep "
                    + directory.root() + " as it is, and see 'Damaged files' in docs/operate/running-nodes.md");
        }
    }

    /** All groups have the same voters except during a change, so another group can stand in for a damaged one. */
    private List<String> voters() throws IOException {
        Optional<LogEntryProto> known = members(group);
        for (int index = 0; known.isEmpty() && index <= settings.tokenGroups(); index++) {
            known = members(new GroupId(index));
        }
        return known.map(entry -> entry.getConfigurationEntry().getPeersList().stream()
                        .map(peer -> peer.getId().toStringUtf8())
                        .toList())
                .orElseGet(
                        () -> settings.peers().stream().map(peer -> peer.name()).toList());
    }

    private Optional<LogEntryProto> members(GroupId of) throws IOException {
        return VoteFiles.members(directory.current(of.uuid(settings.clusterName())));
    }
}
