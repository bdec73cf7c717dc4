package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key states on real nodes whose clocks jump and whose leader is killed. */
@Tag("long")
@Tag("own-cluster")
@Timeout(600)
class KeyStateFaultsIT {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    /** The word of {@code fault_shim.c} that moves the clock. */
    private static final int CLOCK_WORD = 2;

    private static final long KEY_FUNCTION_NOT_PERMITTED = 0x68;

    @TempDir
    private Path directory;

    private final TestCluster cluster = TestCluster.up(3);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aClockThatJumpsByAYearChangesNoState() throws IOException {
        generate("ends", "active", 3);
        generate("ends", "ended", -2);
        generate("starts", "future", 3);
        moveClock(Duration.ZERO);
        restartWithMovableClock();
        cluster.lead("n2");
        assertStatesOn("n2");

        moveClock(YEAR.negated());
        await().atMost(DEADLINE).until(() -> cluster.log("n2").contains("behind the cluster time"));
        assertStatesOn("n2");
        assertStatesOn("n1");

        moveClock(YEAR);
        assertStatesOn("n2");
    }

    @Test
    void aNodeThatStartsWithAWrongClockWhileAnotherIsDownLearnsTheTime() throws IOException {
        generate("ends", "active", 3);
        generate("ends", "ended", -2);
        generate("starts", "future", 3);
        assertStatesOn("n1");
        cluster.signal("n3", "KILL");
        moveClock(YEAR);

        restartWithMovableClock();

        assertStatesOn("n2");
        assertStatesOn("n1");
    }

    @Test
    void noNodeSignsAfterASuspensionDuringWhichTheLeaderWasKilled() {
        cluster.lead("n3");
        List<LoopClient> clients = new ArrayList<>();
        for (String node : List.of("n1", "n2", "n3")) {
            clients.add(cluster.loop(cluster.preferring(node), "sign", "signing", 300));
            clients.getLast().awaitOperationsAfter(0, 10);
        }
        String key = LoopClient.Operation.parse(clients.getFirst().linesSoFar().getFirst())
                .detail();

        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            String path = "/api/v1/tokens/slot:0/keys/" + key;
            assertThat(api.get(path + "/state").status()).isEqualTo(200);
            cluster.signal("n3", "KILL");
            await().atMost(DEADLINE)
                    .pollDelay(Duration.ZERO)
                    .until(() ->
                            api.post(path + "/suspend", "{\"reason\":\"test\"}").status() == 200);
        }
        long suspended = System.nanoTime();

        for (LoopClient client : clients) {
            client.awaitOperationsAfter(suspended, 10);
            client.stop();
            assertThat(client.operations())
                    .filteredOn(it -> it.startNanos() > suspended)
                    .allMatch(KeyStateFaultsIT::isRefused);
        }
    }

    private void generate(String mode, String label, int days) {
        String date = LocalDate.now(ZoneOffset.UTC).plusDays(days).format(DateTimeFormatter.BASIC_ISO_DATE);
        var _ = cluster.loop(cluster.clientConfiguration("n1"), mode, label, Integer.parseInt(date))
                .lines();
    }

    private void moveClock(Duration offset) throws IOException {
        try (FileChannel file =
                FileChannel.open(directory.resolve("words"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer word = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
            file.write(word.putLong(0, offset.toNanos()), CLOCK_WORD * Long.BYTES);
        }
    }

    private void restartWithMovableClock() {
        cluster.craton("down", "n2");
        cluster.start(
                "n2",
                Map.of(
                        "LD_PRELOAD",
                        cluster.compile("fault_shim", "-shared", "-fPIC").toString(),
                        "FAULT_SHIM",
                        directory.resolve("words").toString()));
    }

    private void assertStatesOn(String node) {
        assertThat(sign(node, "active")).allMatch(LoopClient.Operation::succeeded);
        assertThat(sign(node, "ended")).allMatch(KeyStateFaultsIT::isRefused);
        assertThat(sign(node, "future")).allMatch(KeyStateFaultsIT::isRefused);
    }

    /** Waits until the node answers, whether with a signature or with the state of the key. */
    private List<LoopClient.Operation> sign(String node, String label) {
        return await().atMost(DEADLINE)
                .ignoreException(AssertionError.class)
                .until(
                        () -> cluster.loop(cluster.clientConfiguration(node), "sign", label, 1)
                                .operations(),
                        all -> !all.isEmpty() && all.stream().allMatch(it -> it.succeeded() || isRefused(it)));
    }

    private static boolean isRefused(LoopClient.Operation operation) {
        return !operation.succeeded() && Long.decode(operation.detail()) == KEY_FUNCTION_NOT_PERMITTED;
    }
}
