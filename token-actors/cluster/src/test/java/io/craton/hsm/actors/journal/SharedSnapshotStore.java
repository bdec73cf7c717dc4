package io.craton.hsm.actors.journal;

import io.craton.hsm.core.table.RecordSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** A node's snapshot plug-in for the {@link MemoryLog}. It keeps only snapshots with records. Created by Pekko. */
public final class SharedSnapshotStore extends SnapshotStore {
    private final MemoryLog.OnNode place =
            context().system().settings().setup().get(MemoryLog.OnNode.class).orElseThrow();

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        return FutureConverters.asScala(CompletableFuture.completedFuture(
                place.log().saved(id).map(it -> new SelectedSnapshot(it.metadata(), it.snapshot()))));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        if (snapshot instanceof RecordSnapshot records) {
            place.log().save(place.node(), metadata, records);
        }
        return done();
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return done();
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        return done();
    }

    private static Future<Void> done() {
        return FutureConverters.asScala(CompletableFuture.<Void>completedFuture(null));
    }
}
