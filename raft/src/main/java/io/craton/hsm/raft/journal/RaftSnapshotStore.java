package io.craton.hsm.raft.journal;

import io.craton.hsm.raft.replica.Failures;
import io.craton.hsm.raft.storage.JournalOp;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;

/**
 * The snapshot plugin {@code craton.raft.snapshot-store}. Snapshots are written in pieces to the same log as the
 * events, and become visible with the last piece.
 */
public final class RaftSnapshotStore extends SnapshotStore {
    private final JournalRouter router = JournalRouterId.INSTANCE.get(context().system());
    private final SnapshotCodec codec = new SnapshotCodec(context().system());

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        JournalOp.DeleteSnapshots range = range(persistenceId, criteria);
        return ScalaFutures.of(router.barrier(persistenceId)
                .thenApplyAsync(
                        ready -> router.replica(persistenceId)
                                .store()
                                .latestSnapshot(range, found -> codec.decode(persistenceId, found)),
                        router.node().readers()));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);
        for (JournalOp piece : codec.encode(metadata, snapshot)) {
            // One piece at a time, so that other writes get their turn.
            saved = saved.thenComposeAsync(
                    _ -> done(metadata.persistenceId(), piece), router.node().readers());
        }
        return ScalaFutures.of(saved);
    }

    /** A timestamp of 0 matches any time. */
    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        boolean anyTime = metadata.timestamp() == 0;
        return ScalaFutures.of(done(
                metadata.persistenceId(),
                new JournalOp.DeleteSnapshots(
                        metadata.persistenceId(),
                        JournalOp.ANY_TERM,
                        metadata.sequenceNr(),
                        metadata.sequenceNr(),
                        anyTime ? Long.MIN_VALUE : metadata.timestamp(),
                        anyTime ? Long.MAX_VALUE : metadata.timestamp())));
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return ScalaFutures.of(done(persistenceId, range(persistenceId, criteria)));
    }

    private CompletableFuture<Void> done(String id, JournalOp op) {
        return router.write(id, op)
                .thenAccept(outcome -> Failures.check(router.replica(id).group(), outcome));
    }

    private static JournalOp.DeleteSnapshots range(String id, SnapshotSelectionCriteria criteria) {
        return new JournalOp.DeleteSnapshots(
                id,
                JournalOp.ANY_TERM,
                criteria.minSequenceNr(),
                criteria.maxSequenceNr(),
                criteria.minTimestamp(),
                criteria.maxTimestamp());
    }
}
