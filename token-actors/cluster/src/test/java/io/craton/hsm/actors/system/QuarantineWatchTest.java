package io.craton.hsm.actors.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RARP;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

class QuarantineWatchTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PING = Duration.ofSeconds(1);

    /** The nodes are last in a long list, so they do not form a cluster meanwhile. */
    @Test
    void endsASystemThatWasQuarantinedBeforeItJoined(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 9)) {
            NodeSystem judge = cluster.start("n8");
            NodeSystem victim = cluster.start("n9");
            QuarantineWatch.begin(Adapter.toClassic(victim.system()), Duration.ZERO);
            await().atMost(PATIENCE).ignoreExceptions().until(() -> ping(victim));

            var address = Cluster.get(victim.system()).selfUniqueAddress();
            ((RARP) RARP.get(judge.system()))
                    .provider()
                    .quarantine(address.address(), Option.apply(address.longUid()), "test");

            await().atMost(PATIENCE).ignoreExceptions().until(() -> victim.isEnding() || !ping(victim));
            await().atMost(PATIENCE).until(victim.ended().toCompletableFuture()::isDone);
            assertThat(judge.isEnding()).isFalse();
        }
    }

    /** Throws if there is no answer. A system that ends meanwhile no longer times out its requests. */
    private static boolean ping(NodeSystem from) throws Exception {
        return TestCluster.ping(from, "n8", "hello", PING)
                        .toCompletableFuture()
                        .get(PING.toMillis(), TimeUnit.MILLISECONDS)
                != null;
    }
}
