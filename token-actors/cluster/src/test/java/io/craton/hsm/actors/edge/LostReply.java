package io.craton.hsm.actors.edge;

import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.journal.MemoryLog;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** Loses the reply to a change of an agreed state. */
public final class LostReply {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private LostReply() {}

    /**
     * Commits a change that n2 sends to the leader n1, whose actor then fails. n2 sends it again after {@code meanwhile}.
     *
     * @return the result of {@code change}
     */
    public static <T> T of(FakeConsensus consensus, String state, Callable<T> change, Callable<?> meanwhile)
            throws Exception {
        MemoryLog log = consensus.log();
        String id = consensus.viewOf("n2").residentId(0, state);
        FutureTask<T> task = new FutureTask<>(change);
        log.hold();
        try {
            Thread.startVirtualThread(task);
            await().atMost(PATIENCE).until(() -> log.isWaiting(id));
            consensus.cut("n2");
            log.loseAnswerToWrite(id);
            log.release();
            await().atMost(PATIENCE).until(() -> !log.isWaiting(id));
            meanwhile.call();
        } finally {
            log.release();
            consensus.heal("n2");
        }
        return task.get();
    }
}
