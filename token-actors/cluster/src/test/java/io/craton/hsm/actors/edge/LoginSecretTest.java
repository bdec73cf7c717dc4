package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The data key of a token is on disk only while somebody is logged in, and only outside the journal. */
@ExtendWith(FakeCluster.Shared.class)
class LoginSecretTest {
    private static final byte[] DATA = new byte[32];

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;
    private final ObjectHandle key;

    LoginSecretTest(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.consensus().lead("n1");
        slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        application = new TestApplication(cluster, "n3");
        session = application.openLoggedIn(slot);
        key = application.hmacKey(session, true);
        await().until(() ->
                FakeCluster.NODES.stream().noneMatch(node -> onDisk(node).isEmpty()));
    }

    @AfterEach
    void leadAsBefore() {
        cluster.consensus().lead("n1");
    }

    @Test
    void erasesWhatOpensTheRecordsOfALoginAfterTheLastLogout() {
        TokenState loggedIn = cluster.inReplica("n1", slot);
        cluster.eraseUnneededLoginSecrets();
        cluster.wholeTokens("n2").dataKey(loggedIn).orElseThrow().close();

        application.logout(session);
        await().until(() -> {
            cluster.eraseUnneededLoginSecrets();
            return FakeCluster.NODES.stream().allMatch(node -> onDisk(node).isEmpty());
        });
        assertThat(cluster.wholeTokens("n2").dataKey(loggedIn)).isEmpty();

        signsAfterANewLogin();
        assertThat(cluster.wholeTokens("n2").dataKey(loggedIn)).isEmpty();
    }

    /** Waits for the timer of the nodes. */
    @Test
    @Tag("full")
    void erasesTheSecretOfADeletedTokenByItself() {
        application.close(session);
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        String serial = done(cluster.admin("n1").token(slot, deadline)).view().serial();
        done(cluster.admin("n1").blankToken(slot, serial, application.call().request(), deadline));

        await().atMost(Duration.ofMinutes(10))
                .until(() ->
                        FakeCluster.NODES.stream().allMatch(node -> onDisk(node).isEmpty()));
    }

    @Test
    void keepsLoginsWhenTheNewLeaderHasLostItsSecret() throws IOException {
        lose("n2");

        cluster.consensus().lead("n2");

        done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
        assertThat(application.view(session).login()).contains(Role.USER);
    }

    @Test
    void endsLoginsWhoseSecretNoNodeHas() throws IOException {
        for (String node : FakeCluster.NODES) {
            lose(node);
        }

        cluster.consensus().lead("n2");

        signsAfterANewLogin();
        assertThat(cluster.inReplica("n2", slot).login(application.id())).isEmpty();
    }

    private void signsAfterANewLogin() {
        TestApplication next = new TestApplication(cluster, "n3");
        done(next.sign(next.openLoggedIn(slot), Mechanism.SHA256_HMAC, key, DATA));
    }

    private void lose(String node) throws IOException {
        for (LoginSecrets.Id id : cluster.loginSecrets(node).ids()) {
            if (id.slot() == slot.value()) {
                cluster.loginSecrets(node).erase(id);
            }
        }
    }

    private List<String> onDisk(String node) {
        String[] names =
                cluster.loginDirectory(node).toFile().list((_, name) -> name.matches(slot.value() + "-[0-9a-f]+"));
        return names == null ? List.of() : List.of(names);
    }
}
