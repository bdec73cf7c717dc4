package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.data;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.mechanism.Mechanism;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A token answers reads and grants leases while its journal is busy. The writer is on n2, the reader on n3. */
@ExtendWith(FakeCluster.Shared.class)
class ReadsDuringWritesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final FakeCluster cluster;
    private final String journal;
    private final TestApplication writer;
    private final TestApplication reader;
    private final SessionHandle writing;
    private final SessionHandle reading;
    private final ObjectHandle key;

    ReadsDuringWritesTest(FakeCluster cluster) {
        this.cluster = cluster;
        SlotId slot = cluster.freshSlot();
        cluster.consensus().lead("n1");
        TestApplication.initialize(cluster, slot);
        this.journal = TokenJournal.persistenceId(cluster.consensus().viewOf("n1"), slot, 1);
        this.writer = new TestApplication(cluster, "n2");
        this.reader = new TestApplication(cluster, "n3");
        this.writing = writer.openLoggedIn(slot);
        this.reading = reader.openLoggedIn(slot);
        this.key = writer.hmacKey(writing, true);
    }

    @AfterEach
    void release() {
        cluster.log().release();
        cluster.log().holdAnswersToSnapshots(journal).complete(null);
    }

    /** Returns once the token is writing the change, which it does until the journal is released. */
    private CompletableFuture<Void> hold(Runnable change) {
        cluster.log().hold();
        CompletableFuture<Void> answered = CompletableFuture.runAsync(change, Background.NOW);
        await().atMost(PATIENCE).until(() -> cluster.log().isWaiting(journal));
        return answered;
    }

    private Outcome<byte[]> sign() {
        return reader.sign(reading, Mechanism.SHA256_HMAC, key, new byte[3]);
    }

    private void destroy(ObjectHandle object) {
        done(writer.at().ask(writer.call(), new HsmRequest.DestroyObject(writing, object)));
    }

    @Test
    void searchesAndSignsForLongerThanALeaseWhileACommitHangs() {
        CompletableFuture<Void> created = hold(() -> writer.create(writing, data("new", true, false)));

        await().atMost(PATIENCE)
                .during(LeaseDurations.DURATION)
                .pollInSameThread()
                .untilAsserted(() -> {
                    assertThat(reader.find(reading)).containsExactly(key);
                    done(sign());
                });
        assertThat(created).isNotDone();

        release();
        created.join();
        assertThat(reader.find(reading)).hasSize(2);
    }

    @Test
    void revokesALeaseThatWasGrantedWhileTheKeyWasBeingDestroyed() {
        CompletableFuture<Void> destroyed = hold(() -> destroy(key));
        done(sign());

        release();
        destroyed.join();

        assertRefused(sign(), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void readsStoredObjectsWhileASnapshotReplacesTheirRecords() {
        List<ObjectHandle> stored = new CopyOnWriteArrayList<>(List.of(key));
        while (generation() == 0) {
            stored.add(writer.create(writing, data("stored", true, false)));
        }
        CompletableFuture<Void> answer = cluster.log().holdAnswersToSnapshots(journal);
        CompletableFuture<Void> created = CompletableFuture.runAsync(
                () -> {
                    while (!answer.isDone()) {
                        stored.add(writer.create(writing, data("later", true, false)));
                    }
                },
                Background.NOW);
        await().atMost(PATIENCE).until(() -> generation() == 2);

        // An actor that had failed and recovered would also show the object that is not acknowledged yet.
        assertThat(reader.find(reading)).containsExactlyElementsOf(stored);
        done(sign());

        release();
        created.join();
    }

    private long generation() {
        return cluster.log()
                .saved(journal)
                .map(it -> it.snapshot().generation())
                .orElse(0L);
    }
}
