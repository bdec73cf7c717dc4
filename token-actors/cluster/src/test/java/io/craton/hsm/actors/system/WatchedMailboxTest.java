package io.craton.hsm.actors.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.craton.hsm.core.health.Backlog;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class WatchedMailboxTest {
    /** With a throughput of one, Pekko never asks for a further message in the same run. */
    private static final String SETTINGS = """
            pekko.loglevel = OFF
            pekko.actor.default-dispatcher.throughput = 1
            craton.watched-mailbox.mailbox-type = "io.craton.hsm.actors.system.WatchedMailbox"
            """;

    @Test
    void showsAnActorForAsLongAsItIsStuck() throws InterruptedException {
        ActorSystem<Void> system =
                ActorSystem.create(Behaviors.empty(), "watched", ConfigFactory.parseString(SETTINGS));
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        try {
            ActorRef<String> actor = system.systemActorOf(
                    Behaviors.receiveMessage(_ -> {
                        entered.countDown();
                        released.await();
                        return Behaviors.same();
                    }),
                    "stuck",
                    WatchedMailbox.PROPS);

            actor.tell("first");
            assertThat(entered.await(30, TimeUnit.SECONDS)).isTrue();
            List<Backlog> stuck = WatchedMailbox.backlogs(system);
            actor.tell("second");
            assertThat(WatchedMailbox.backlogs(system)).hasSize(1).isEqualTo(stuck);
            await().until(
                            () -> stuck.getFirst().source().toString(),
                            it -> it.matches(".*/stuck at .*CountDownLatch.*"));

            released.countDown();
            await().until(() -> WatchedMailbox.backlogs(system).isEmpty());
        } finally {
            released.countDown();
            system.terminate();
        }
    }
}
