package io.craton.hsm.actors.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After any history, the running token actor and one recovered from the journal must show the same. Derived state
 * (indexes, open keys) must follow every event.
 */
@ExtendWith(FakeCluster.Shared.class)
class RecoveredTokenTest {
    private static final int STEPS = 30;

    private final FakeCluster cluster;

    RecoveredTokenTest(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** One token, its user, and what the test knows of it. */
    private final class History {
        private final Random random;
        private final SlotId slot = cluster.freshSlot();
        private final TestApplication user;
        private final Map<ObjectHandle, String> labels = new LinkedHashMap<>();
        private SessionHandle session;
        private int made;

        History(long seed) {
            random = new Random(seed);
            TestApplication.initialize(cluster, slot);
            user = new TestApplication(cluster, "n1");
            session = user.openLoggedIn(slot);
        }

        void step() {
            switch (random.nextInt(10)) {
                case 0 -> initializeAgain();
                case 1 -> logInAgain();
                case 2, 3 -> destroy();
                case 4 -> cluster.leadElsewhereThan(cluster.consensus().leader());
                default -> create();
            }
        }

        private void create() {
            made++;
            String label = "object " + made;
            labels.put(user.create(session, TestApplication.data(label, true, random.nextBoolean())), label);
        }

        private void destroy() {
            if (!labels.isEmpty()) {
                ObjectHandle object = List.copyOf(labels.keySet()).get(random.nextInt(labels.size()));
                labels.remove(object);
                TestApplication.done(user.at().ask(user.call(), new HsmRequest.DestroyObject(session, object)));
            }
        }

        private void logInAgain() {
            user.logout(session);
            if (random.nextBoolean()) {
                // Without a read in between, an actor that updates lazily sees two logins in a row.
                user.find(session);
            }
            TestApplication.done(user.login(session, Role.USER, TestApplication.USER_PIN));
        }

        private void initializeAgain() {
            user.close(session);
            TestApplication.initialize(cluster, slot);
            labels.clear();
            session = user.openLoggedIn(slot);
        }

        private static Attributes labelled(String label) {
            return Attributes.builder()
                    .put(AttributeType.LABEL, TestApplication.text(label))
                    .build();
        }

        void assertComplete() {
            assertThat(user.find(session)).containsExactlyInAnyOrderElementsOf(labels.keySet());
            labels.forEach((object, label) ->
                    assertThat(user.find(session, labelled(label))).containsExactly(object));
        }
    }

    static LongStream showsTheSameAfterRecoveryWhateverHappenedBefore() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("craton.long") ? 20 : 1);
    }

    @ParameterizedTest
    @MethodSource
    void showsTheSameAfterRecoveryWhateverHappenedBefore(long seed) {
        History history = new History(seed);
        for (int i = 0; i < STEPS; i++) {
            history.step();
            history.assertComplete();
        }
        cluster.leadElsewhereThan(cluster.consensus().leader());
        history.assertComplete();
    }
}
