package io.craton.hsm.actors.journal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.serialization.Snapshot;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** A node's snapshot plug-in for the {@link MemoryLog}. It keeps the snapshots of tokens and agreed states. Created by Pekko. */
public final class SharedSnapshotStore extends SnapshotStore {
    private final MemoryLog.OnNode place =
            context().system().settings().setup().get(MemoryLog.OnNode.class).orElseThrow();
    private final Serialization serialization =
            SerializationExtension.get(context().system());

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        return FutureConverters.asScala(CompletableFuture.completedFuture(place.log()
                .saved(id)
                .map(it -> new SelectedSnapshot(it.metadata(), it.snapshot()))
                .or(() -> place.log().whole(id).map(this::opened))));
    }

    private SelectedSnapshot opened(MemoryLog.Whole stored) {
        return new SelectedSnapshot(
                stored.metadata(),
                serialization
                        .deserialize(stored.serialized().toByteArray(), Snapshot.class)
                        .get()
                        .data());
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        if (snapshot instanceof RecordSnapshot records) {
            place.log().save(place.node(), metadata, records);
        } else if (snapshot instanceof AgreedSnapshot<?>) {
            place.log()
                    .save(new MemoryLog.Whole(
                            metadata,
                            Octets.wrap(serialization
                                    .serialize(new Snapshot(snapshot))
                                    .get())));
        }
        return FutureConverters.asScala(place.log().answerToSnapshot(metadata.persistenceId()));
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
