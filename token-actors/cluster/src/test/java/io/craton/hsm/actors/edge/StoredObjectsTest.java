package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.data;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSnapshot;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
@Tag("full")
final class StoredObjectsTest {
    @Test
    void findsObjectsInRecordsAndInLaterEventsAfterAFailover(FakeCluster cluster) {
        cluster.consensus().lead("n1");
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication application = new TestApplication(cluster, "n1");
        SessionHandle session = application.openLoggedIn(slot);
        List<ObjectHandle> all = IntStream.range(0, 300)
                .mapToObj(i -> application.create(session, data("object " + i, true, i % 2 == 0)))
                .toList();
        Consensus replica = cluster.consensus().viewOf("n2");
        try (PinnedHistory stored = replica.pin(TokenJournal.persistenceId(replica, slot, replica.groupOf(slot)))) {
            assertThat(stored.history()).hasSizeBetween(2, 100).first().isInstanceOf(RecordSnapshot.class);
        }

        cluster.consensus().lead("n2");

        for (int i : List.of(0, 1, 298, 299)) {
            assertThat(application.find(
                            session, data("object " + i, true, i % 2 == 0).attributes()))
                    .containsExactly(all.get(i));
        }
        Template anyData =
                Template.of(Attributes.builder().put(ObjectClass.DATA).build());
        assertThat(done(application
                                .at()
                                .ask(
                                        application.call(),
                                        new HsmRequest.FindObjects(session, anyData, FoundObjects.START, 1_000)))
                        .handles())
                .isEqualTo(all);
    }
}
