package io.craton.hsm.actors.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A token whose objects have left the heap. */
class StoredTokenTest {
    /** Enough for a snapshot, and for two steps of resealing. */
    private static final int OBJECTS = 24;

    private static final Attributes LARGE = Attributes.builder()
            .put(ObjectClass.DATA)
            .put(AttributeType.TOKEN, true)
            .put(AttributeType.PRIVATE, false)
            .put(AttributeType.VALUE, Octets.wrap(new byte[60_000]))
            .build();

    @Test
    void survivesAnUnconfirmedSnapshotAndANewClusterKey() throws IOException {
        try (FakeCluster cluster = FakeCluster.ofOneNode()) {
            SlotId slot = cluster.freshSlot();
            TestApplication user = new TestApplication(cluster, "n1");
            user.initToken(slot);
            SessionHandle session = user.open(slot);
            Consensus consensus = cluster.consensus().viewOf("n1");
            String id = TokenJournal.persistenceId(consensus, slot, 1);
            cluster.log().loseAnswerToSnapshot(id);
            fill(user, session);

            ClusterKey key = cluster.clusterKey("n1");
            Sealer sealer = key.sealer(Purpose.JOURNAL);

            cluster.replaceKey();
            assertThat(stored(cluster, id)).allMatch(sealer::isFormer).isNotEmpty();
            assertThat(cluster.sealing("n1").tokens(1, List.of(id))).isPresent();
            Awaitility.await().until(() -> stored(cluster, id).stream().noneMatch(sealer::isFormer));
            cluster.deleteFormerKeys();

            assertThat(List.copyOf(cluster.inReplica("n1", slot).objects().values()))
                    .hasSize(OBJECTS);
            RecordSnapshot snapshot = cluster.log().saved(id).orElseThrow().snapshot();
            assertThatThrownBy(() -> new SealedRecords(consensus::records, key, id + "0", Map.of()).load(snapshot))
                    .hasMessageContaining("cannot be decrypted");
            assertThatThrownBy(() -> new SealedRecords(consensus::records, key, id, Map.of())
                            .load(RecordSnapshot.loaded(snapshot.generation() + 1, snapshot.head())))
                    .hasMessageContaining("cannot be decrypted");
        }
    }

    @Test
    void deletesItsRecordsWhenItIsInitialisedAgain() throws IOException {
        try (FakeCluster cluster = FakeCluster.ofOneNode()) {
            SlotId slot = cluster.freshSlot();
            TestApplication user = new TestApplication(cluster, "n1");
            user.initToken(slot);
            SessionHandle session = user.open(slot);
            String id = TokenJournal.persistenceId(cluster.consensus().viewOf("n1"), slot, 1);
            fill(user, session);
            assertThat(stored(cluster, id)).isNotEmpty();

            TestApplication.done(user.at().ask(user.call(), new HsmRequest.CloseAllSessions(slot)));
            user.initToken(slot);

            Awaitility.await().until(() -> stored(cluster, id).isEmpty());
        }
    }

    private static void fill(TestApplication user, SessionHandle session) {
        for (int i = 0; i < OBJECTS; i++) {
            TestApplication.done(user.at().ask(user.call(), new HsmRequest.CreateObject(session, Template.of(LARGE))));
        }
    }

    private static Collection<Octets> stored(FakeCluster cluster, String id) {
        return cluster.log().saved(id).orElseThrow().records().records().values();
    }
}
