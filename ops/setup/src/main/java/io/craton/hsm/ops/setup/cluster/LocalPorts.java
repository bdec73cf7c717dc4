package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Chooses ports for nodes on the loopback address, from a random block without a listener. This makes collisions
 * unlikely with a cluster that is created at the same time or has stopped nodes. The blocks lie below the kernel's
 * ephemeral port range, so that a node's ports are still free when it restarts.
 */
final class LocalPorts {
    private static final int FIRST = 20_000;
    private static final int BLOCK = 64;
    private static final int BLOCKS = 187;
    private static final int MAX_TRIES = 1_000;
    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private LocalPorts() {}

    /** The first port of a block that none of {@code members} uses, even if it is stopped. */
    static int freeBlock(List<Member> members) {
        for (int i = 0; i < MAX_TRIES; i++) {
            int first = FIRST + ThreadLocalRandom.current().nextInt(BLOCKS) * BLOCK;
            if (members.stream().noneMatch(member -> member.raftPort() >= first && member.raftPort() < first + BLOCK)
                    && IntStream.range(first, first + BLOCK).noneMatch(LocalPorts::listens)) {
                return first;
            }
        }
        throw new SetupException("cannot find " + BLOCK + " consecutive free ports between " + FIRST + " and "
                + (FIRST + BLOCKS * BLOCK - 1));
    }

    /** Connects instead of binding, which could take the port from a node that is just starting. */
    private static boolean listens(int port) {
        try (Socket _ = Deadline.within(TIMEOUT, it -> it.connect(Node.LOOPBACK, port))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
