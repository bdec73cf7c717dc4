package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.election.ElectionTimeouts;
import io.craton.hsm.raft.storage.LogCheck;
import io.craton.hsm.raft.transport.SingleMemberTransport;
import io.craton.hsm.raft.transport.TermService;
import io.craton.hsm.raft.workaround.OutgoingSnapshots;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The Ratis settings that differ from its defaults; {@code docs/internals/journal.md} says what each one is for. */
final class RatisConfiguration {
    /** An entry has some kilobytes under load, and at most 3 MiB. */
    static final long PRESERVED_ENTRIES = 1000;

    /** Maximum size of a log segment. */
    static final long SEGMENT_BYTES = 8L << 20;

    private static final long MAX_BATCH_BYTES = 4L << 20;

    /** The longest average pause before a leader tries a follower again after an error. */
    private static final long LONGEST_RETRY_PAUSE_MILLIS = 200;

    private RatisConfiguration() {}

    static Parameters parameters(NodeTransport.Node node, PeerCertificates peers, TermService terms) {
        Parameters parameters = new Parameters();
        NodeTransport.set(parameters, node);
        GrpcConfigKeys.TLS.setConf(parameters, PeerTls.clientConfig(peers));
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                new PeersOnly(
                        new PeerTls(peers.tls()),
                        peers,
                        node.recoveries(),
                        node.guard(),
                        node.leaders(),
                        node.watch(),
                        terms,
                        node.heartbeats(),
                        node.heard()));
        return parameters;
    }

    static RaftProperties properties(RaftSettings settings) {
        RaftProperties p = new RaftProperties();
        RaftConfigKeys.Rpc.setType(p, settings.tls() == null ? new SingleMemberTransport() : new NodeTransport());
        GrpcConfigKeys.Server.setHost(p, settings.listener().host());
        GrpcConfigKeys.Server.setPort(p, settings.selfPeer().raftPort());
        // Well above the largest batch of entries.
        GrpcConfigKeys.setMessageSizeMax(p, SizeInBytes.valueOf("32MB"));
        elections(p, settings);
        log(p, settings);
        snapshots(p, settings);
        // Nothing reads through Ratis (see GroupReplica.barrier). Any such read must at least check with the majority.
        RaftServerConfigKeys.Read.setOption(p, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.setRemovedGroupsDir(
                p, settings.dataDirectory().resolve("removed-groups").toFile());
        return p;
    }

    /**
     * Sets the properties that only the groups may see. Call after the server is built. If the server knew the log
     * directory, it would load the groups by itself, and a group that stopped before its first commit would permanently
     * have no peers. The server would also use the step-down wait time as the longest process pause that its leaders
     * survive.
     */
    static void setForGroups(RaftProperties properties, Path logs) {
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(logs.toString())));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, TimeDuration.ONE_SECOND);
    }

    private static void elections(RaftProperties p, RaftSettings settings) {
        TimeDuration min = millis(settings.electionTimeoutMin().toMillis());
        TimeDuration max = millis(settings.electionTimeoutMax().toMillis());
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, max);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, min);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, max);
        RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
        // Leaders survive shorter pauses of the process, unless another leader was elected in the meantime.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, millis(ElectionTimeouts.LONGEST.toMillis()));
        // By default, Ratis shuts down after a pause of a minute, which would look like a failed disk.
        RaftServerConfigKeys.setCloseThreshold(p, TimeDuration.valueOf(3_650, TimeUnit.DAYS));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(p, TimeDuration.valueOf(60, TimeUnit.SECONDS));
        // Generous, because a new node has just started on a machine that may be busy, and a failed addition drops
        // followers (see GroupReplica.stepDownIfFollowersAreDropped). Shorter than the timeout of an operator's
        // request.
        RaftServerConfigKeys.setStagingTimeout(p, TimeDuration.valueOf(7, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties p, RaftSettings settings) {
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
        // After a pause that is longer than the heartbeat interval, Ratis sends a heartbeat in place of the entries. A
        // follower that rejects heartbeats because its log is empty would never get any. Each pause varies by half.
        long pauseMillis = Math.min(
                LONGEST_RETRY_PAUSE_MILLIS, ElectionTimeouts.of(settings).heartbeatMillis());
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(
                p, "ExponentialBackoffRetry,10ms," + pauseMillis + "ms,1000000");
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf(MAX_BATCH_BYTES));
        // Each group keeps this buffer in memory. Ratis requires room for a batch, its length and its checksum.
        RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf(MAX_BATCH_BYTES + 2 * Integer.BYTES));
        RaftServerConfigKeys.Log.setCorruptionPolicy(p, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        RaftServerConfigKeys.Log.setForceSyncNum(p, LogCheck.SYNC_WINDOW);
        // Otherwise Ratis writes and syncs an extra entry after each of ours, only to record the commit index, which
        // the leader sends after a restart anyway.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        // Only whole segments are ever purged, and several are kept in memory per group.
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(SEGMENT_BYTES));
        // Each term begins a segment, and its first commit waits until these zeros are on disk.
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf("256KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf("32MB"));
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
    }

    private static void snapshots(RaftProperties p, RaftSettings settings) {
        long threshold = settings.snapshotThreshold();
        // Ratis would take them on the thread that applies entries. ReplicaSnapshots reads the threshold.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, false);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(p, threshold);
        // A follower that lags by fewer entries catches up from the log and needs no snapshot.
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(p, Math.min(PRESERVED_ENTRIES, threshold / 2));
        RaftServerConfigKeys.Log.setPurgeGap(p, (int) Math.min(256, Math.max(1, threshold / 4)));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, true);
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(p, OutgoingSnapshots.WINDOW);
        // Ratis multiplies this by the window. A chunk that times out makes the whole transfer begin again.
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(p, millis(LogRetention.SILENCE.toMillis()));
        // Small, because each group and follower has its own window, on the heap and again in direct memory.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf("256KB"));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
