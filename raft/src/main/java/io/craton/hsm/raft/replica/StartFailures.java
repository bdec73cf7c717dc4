package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Explains in one line why the Raft server cannot start. */
final class StartFailures {
    private StartFailures() {}

    /** Fails early if the port is in use. Ratis would try five times and then log forty lines. */
    static void checkPort(RaftPeer self) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getByName(self.host()), self.raftPort()));
        } catch (IOException e) {
            throw new RaftStartException("cannot listen on the Raft port " + self.address() + ": " + e.getMessage(), e);
        }
    }

    /** Reduces a failure to its root cause. */
    static RaftStartException refused(RaftSettings settings, Exception failure) {
        Throwable root = failure;
        while (true) {
            if (root instanceof RaftStartException known) {
                return known;
            }
            if (root.getCause() == null) {
                break;
            }
            root = root.getCause();
        }
        String reason = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
        return new RaftStartException(
                "the Raft node " + settings.self() + " cannot start in " + settings.dataDirectory() + ": " + reason,
                failure);
    }
}
