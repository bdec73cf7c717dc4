package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The cluster gets a new key while an application uses its objects. */
class ResealingServiceTest {
    private static final int GROUP = 1;
    private static final byte[] DATA = {1, 2, 3};

    /** Not the shared one: all tokens of a group are counted, and a large one of another test needs several calls. */
    private final FakeCluster cluster = FakeCluster.ofThreeNodes();

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static Template publicHmacKey() {
        return Template.of(Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.VALUE_LEN, 32)
                .build());
    }

    @Test
    void sealsKeysOfTokensAndSessionsAgainAndTheyStayTheSame() throws IOException {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication application = new TestApplication(cluster, "n2");
        SessionHandle session = application.openLoggedIn(slot);
        ObjectHandle onToken = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKey(session, Mechanism.GENERIC_SECRET_KEY_GEN, publicHmacKey())));
        ObjectHandle ofSession = application.hmacKey(session, false);
        byte[] byToken = hmac(application, session, onToken);
        byte[] bySession = hmac(application, session, ofSession);

        cluster.reportKeyUses();
        cluster.replaceKey();
        String id = TokenJournal.persistenceId(cluster.consensus().viewOf("n1"), slot, GROUP);
        long before = cluster.log().last(id);
        assertThat(cluster.sealing("n2").sessions(GROUP, List.of())).isPositive();
        assertThat(cluster.sealing("n1").tokens(GROUP, List.of())).hasValue(0);
        assertThat(cluster.log().last(id)).isEqualTo(before + 1);
        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.sealing("n2").sessions(GROUP, List.of()) == 0);
        assertThat(cluster.sealing("n3").tokens(GROUP, List.of())).hasValue(0);
        assertThat(cluster.log().last(id)).isEqualTo(before + 1);

        assertThat(hmac(application, session, onToken)).isEqualTo(byToken);
        assertThat(hmac(application, session, ofSession)).isEqualTo(bySession);
        application.moveTo("n3");
        assertThat(hmac(application, session, onToken)).isEqualTo(byToken);
        assertThat(hmac(application, session, ofSession)).isEqualTo(bySession);
    }

    private static byte[] hmac(TestApplication application, SessionHandle session, ObjectHandle key) {
        return done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
    }
}
