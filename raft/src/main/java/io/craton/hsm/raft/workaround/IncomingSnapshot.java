package io.craton.hsm.raft.workaround;

import io.craton.hsm.raft.storage.CheckpointStorage;
import io.craton.hsm.raft.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Tends the files of the snapshot that one replica receives. Ratis would keep those of every interrupted transfer, and
 * syncing gigabytes at the end would take longer than the leader waits. Thread-safe.
 */
final class IncomingSnapshot {
    private final RaftServer.Division replica;
    private final UnansweredAppends appends;
    private final Set<Path> synced = new HashSet<>();
    private String current = "";

    IncomingSnapshot(RaftServer.Division replica, UnansweredAppends appends) {
        this.replica = replica;
        this.appends = appends;
    }

    /** Passes a chunk to Ratis. Votes and entries do not wait for the syncs that follow. */
    synchronized InstallSnapshotReplyProto receive(InstallSnapshotRequestProto request) throws IOException {
        var chunk = request.getSnapshotChunk();
        String name = CheckpointStorage.RECEIVED + chunk.getRequestId();
        if (chunk.getRequestIndex() > 0 && !name.equals(current)) {
            throw new IOException("another snapshot is being received");
        }
        InstallSnapshotReplyProto reply = appends.whenAnswered(() -> SnapshotInstallation.pass(replica, request));
        if (reply.getResult() != InstallSnapshotResult.SUCCESS
                && reply.getResult() != InstallSnapshotResult.ALREADY_INSTALLED) {
            return reply;
        }
        if (chunk.getRequestIndex() == 0) {
            current = name;
            synced.clear();
        }
        Path temporary = replica.getRaftStorage().getStorageDir().getTmpDir().toPath();
        for (Path entry : Disk.entries(temporary)) {
            String found = entry.getFileName().toString();
            if (found.equals(current)) {
                syncComplete(entry);
            } else if (found.startsWith(CheckpointStorage.RECEIVED)) {
                Disk.REAL.delete(entry);
            }
        }
        return reply;
    }

    /** Ratis writes the digest of a file after its last chunk. */
    private void syncComplete(Path received) throws IOException {
        for (Path checkpoint : Disk.entries(received)) {
            for (Path file : Disk.entries(checkpoint)) {
                if (!synced.contains(file)
                        && Files.exists(file.resolveSibling(file.getFileName() + MD5FileUtil.MD5_SUFFIX))) {
                    Disk.REAL.sync(file);
                    synced.add(file);
                }
            }
        }
    }
}
