package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class EmptySlotsTest {
    private static final SlotId LAST = new SlotId(FakeCluster.MISSING_SLOT.value() - 1);

    private static List<Integer> listed(TestApplication application) {
        return done(application.at().ask(application.call(), new HsmRequest.ListTokens())).stream()
                .map(view -> view.slot().value())
                .toList();
    }

    private static List<String> slotsWithActors(FakeCluster cluster) {
        return Pattern.compile("slot-(\\d+)-")
                .matcher(cluster.system("n1").system().printTree())
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    private static long deadline() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }

    @Test
    void listsTokensAndOneEmptySlotWithoutStartingActorsForTheOthers() {
        try (FakeCluster cluster = FakeCluster.ofOneNode()) {
            TestApplication application = new TestApplication(cluster, "n1");
            assertThat(listed(application)).containsExactly(0);

            application.initToken(new SlotId(0));
            application.initToken(LAST);
            assertThat(listed(application)).containsExactly(0, 1, 254);
            assertThat(slotsWithActors(cluster)).containsExactlyInAnyOrder("0", "1", "254");

            cluster.consensus().lead("n1");
            assertThat(listed(application)).as("in a new term").containsExactly(0, 1, 254);

            TokenView last = done(cluster.admin("n1").token(LAST, deadline())).view();
            done(cluster.admin("n1").blankToken(LAST, last.serial(), new RequestId(application.id(), 99), deadline()));
            assertThat(cluster.admin("n1").tokenSlots(deadline()).all()).containsExactly(new SlotId(0));

            application.initToken(LAST);
            application.restrict("web", AccessPolicy.unrestricted(SlotSet.of(List.of(100, 200, 254))));
            assertThat(listed(application)).containsExactly(100, 254);
        }
    }
}
