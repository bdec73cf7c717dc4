package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots of one replica and purges its log, on a thread that delays no entry. Thread-safe. */
final class ReplicaSnapshots {
    /** Entries can be large, so a snapshot is also due after this many bytes of them. */
    private static final long SNAPSHOT_BYTES = 32L << 20;

    /** A snapshot that is being copied survives the next one. */
    private static final int KEPT = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSnapshots.class);

    private final GroupId group;
    private final RaftServer.Division division;
    private final JournalStateMachine machine;
    private final long snapshotEntries;
    private final long preservedEntries;
    private final ThreadFactory threads;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    // Since the last attempt; only on the applying thread.
    private long entries;
    private long bytes;

    ReplicaSnapshots(GroupId group, RaftServer.Division division, JournalStateMachine machine) {
        this.group = group;
        this.division = division;
        this.machine = machine;
        RaftProperties properties = division.getRaftServer().getProperties();
        this.snapshotEntries = RaftServerConfigKeys.Snapshot.autoTriggerThreshold(properties);
        this.preservedEntries = RaftServerConfigKeys.Log.purgePreservationLogNum(properties);
        this.threads =
                Thread.ofPlatform().daemon().name("raft-snapshot-" + group).factory();
    }

    /** Counts an entry, and begins a snapshot if one is due. Does not block. */
    void applied(int entryBytes) {
        entries++;
        bytes += entryBytes;
        if ((entries >= snapshotEntries || bytes >= SNAPSHOT_BYTES) && isRunning.compareAndSet(false, true)) {
            entries = 0;
            bytes = 0;
            threads.newThread(this::takeDue).start();
        }
    }

    private void takeDue() {
        try {
            if (!retention().isSending()) {
                takeAndPurge();
            }
        } catch (IOException | RuntimeException e) {
            if (division.getInfo().isAlive()) {
                LOG.warn("{}: the snapshot failed: {}", group, e.toString());
            }
        } finally {
            isRunning.set(false);
        }
    }

    /** Takes a snapshot of everything that was applied before the call. Blocks. */
    void take(Duration deadline) {
        FutureTask<Boolean> taken = new FutureTask<>(() -> {
            takeAndPurge();
            return true;
        });
        threads.newThread(taken).start();
        try {
            taken.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Failures.journal(e.getCause());
        } catch (TimeoutException e) {
            throw new JournalException.Unavailable(
                    "no snapshot of " + group + " within " + deadline.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JournalException.Unavailable("interrupted while a snapshot of " + group + " was taken");
        }
    }

    private synchronized void takeAndPurge() throws IOException {
        long index = machine.takeSnapshot();
        LogRetention retention = retention();
        if (index >= 0 && !retention.isSending()) {
            machine.keepSnapshots(KEPT);
            // Entries that are on their way to a follower may have to be sent again. Ratis logs a failure.
            var _ = division.getRaftLog().purge(Math.min(index, retention.neededIndex() - preservedEntries));
        }
    }

    LogRetention retention() throws IOException {
        long[] next = division.getInfo().getFollowerNextIndices();
        long[] matched = division.getInfo().getFollowerMatchIndices();
        if (next == null || matched == null || !machine.hasRoomForCopy()) {
            return LogRetention.NONE;
        }
        var contacts = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        List<LogRetention.Follower> followers = new ArrayList<>();
        // The lists have the same order, unless the members have just changed.
        boolean isAligned = contacts.size() == next.length && matched.length == next.length;
        for (int i = 0; i < next.length; i++) {
            long silentMillis = isAligned ? contacts.get(i).getLastRpcElapsedTimeMs() : 0;
            followers.add(new LogRetention.Follower(next[i], isAligned ? matched[i] : -1, silentMillis));
        }
        RaftLog log = division.getRaftLog();
        long logBytes = Disk.files(machine.logDirectory()).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        long start = log.getStartIndex();
        int groups = 0;
        for (var _ : division.getRaftServer().getGroupIds()) {
            groups++;
        }
        return LogRetention.of(
                new LogRetention.Log(start, log.getNextIndex() - start, logBytes),
                LogRetention.maxEntries(Runtime.getRuntime().maxMemory(), groups),
                machine.snapshotBytes(),
                followers);
    }
}
