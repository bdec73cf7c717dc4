package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.status.StatusClient;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.SupportBundle;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills two of three nodes while applications use the third, which may continue to verify signatures. */
@Tag("faults")
@Tag("full")
class MinorityIT {
    private static final Duration PATIENCE = Duration.ofSeconds(100);

    /** Well below the call timeout, but above the delay on a busy machine. */
    private static final Duration SOON = Duration.ofSeconds(4);

    /** Keys may be used as long as the last lease is valid. */
    private static final Duration LEASE = Duration.ofSeconds(5);

    /** Longer than the whole test; the test stops the clients. */
    private static final int LOOP_SECONDS = 300;

    private static final String ALONE = TestCluster.VERIFYING;

    private final TestCluster cluster = TestCluster.shared();

    @TempDir
    Path directory;

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @Test
    void failsFastStillVerifiesAndRecoversWithTheMajority() throws IOException {
        LoopClient signer = cluster.loop(patient(cluster.preferring(ALONE)), "sign", "minority-signer", LOOP_SECONDS);
        // A session can move to the remaining node only with a majority, so the verifier must not begin at another.
        LoopClient verifier =
                cluster.loop(patient(cluster.clientConfiguration(ALONE)), "verify", "minority-verifier", LOOP_SECONDS);
        awaitMore(signer);
        awaitMore(verifier);

        Outage outage = loseAndRegainTheMajority(signer, verifier);
        awaitMore(signer);
        signer.stop();
        verifier.stop();
        List<Operation> signatures = signer.operations();
        List<Operation> verifications = verifier.operations();
        print(outage, signatures, verifications);

        assertThat(signatures)
                .filteredOn(outage::isAlone)
                .isNotEmpty()
                .noneMatch(Operation::succeeded)
                .allMatch(it -> it.detail().equals("0x30"), "CKR_DEVICE_ERROR");
        assertThat(signatures)
                .filteredOn(it -> it.endNanos() > outage.known() && it.endNanos() < outage.ending())
                .allMatch(
                        it -> it.endNanos() - Math.max(outage.known(), it.startNanos()) < SOON.toNanos(),
                        "answered soon");
        assertThat(signatures)
                .filteredOn(it -> it.startNanos() > outage.over())
                .isNotEmpty()
                .allMatch(Operation::succeeded, "in the same session, with the same handle");
        assertThat(verifications).filteredOn(outage::isAlone).isNotEmpty();
        assertThat(verifications).allMatch(Operation::succeeded, "verified");
    }

    /** The node that returns may be elected before its actors have started. Calls then wait for it, which takes long on a busy machine. */
    private static Path patient(Path configuration) throws IOException {
        return Files.writeString(
                configuration.resolveSibling("patient-" + configuration.getFileName()),
                Files.readString(configuration) + "call_timeout_ms = " + PATIENCE.toMillis() + "\n");
    }

    /**
     * Times from {@link System#nanoTime}.
     *
     * @param killed when the second node died
     * @param known when the third node reported that it had no majority
     * @param ending when a second node was being restarted
     * @param over when the third node reported a majority again
     */
    private record Outage(long killed, long known, long ending, long over) {
        /** Whether the operation ran while no lease was valid. */
        boolean isAlone(Operation operation) {
            return operation.startNanos() > killed + LEASE.toNanos() && operation.endNanos() < ending;
        }
    }

    private Outage loseAndRegainTheMajority(LoopClient signer, LoopClient verifier) {
        cluster.craton("kill", "n1");
        cluster.craton("kill", "n2");
        long killed = System.nanoTime();
        awaitState(state -> state.equals("no-majority"));
        long known = System.nanoTime();
        cluster.awaitKmsHealth(ALONE, 503);
        signer.awaitOperationsAfter(killed + LEASE.toNanos(), 20);
        verifier.awaitOperationsAfter(killed + LEASE.toNanos(), 20);
        checkSupportBundle();
        long ending = System.nanoTime();
        CompletableFuture<Void> starting = CompletableFuture.runAsync(() -> cluster.craton("start", "n1"));
        awaitState(state -> !state.equals("no-majority"));
        long over = System.nanoTime();
        starting.join();
        return new Outage(killed, known, ending, over);
    }

    private void checkSupportBundle() {
        SupportBundle bundle =
                SupportBundle.collect(AdminProgram.demo(cluster, directory), directory.resolve("bundle.zip"), "");

        assertThat(bundle.manifest().at("/membersNotReached")).hasToString("[\"n1\",\"n2\"]");
        assertThat(bundle.file(0, "connection.txt")).contains("TCP connection failed");
        assertThat(bundle.file(2, "status.txt")).contains("NO QUORUM", "No response from n1, n2");
        assertThat(bundle.file(2, "log.txt")).contains("io.craton.hsm");
        assertThat(bundle.file(2, "threads.txt")).contains("Deadlocked: none");
    }

    /** Polls the remaining node on its socket, which is fast. */
    private void awaitState(Predicate<String> wanted) {
        Path socket = cluster.home().resolve(ALONE).resolve("status.sock");
        Awaitility.await()
                .pollInterval(Duration.ofMillis(50))
                .atMost(PATIENCE)
                .until(() -> wanted.test(StatusClient.ask(socket, SOON).state()));
    }

    private static void awaitMore(LoopClient client) {
        int before = client.linesSoFar().size();
        Awaitility.await().atMost(PATIENCE).until(() -> client.linesSoFar().size() > before + 20);
    }

    @SuppressWarnings("SystemOut") // the measurement is the test's report
    private static void print(Outage outage, List<Operation> signatures, List<Operation> verifications) {
        System.out.printf(
                "no majority was reported %d ms after the second kill%n", millis(outage.known() - outage.killed()));
        System.out.printf("it was over %d ms after that kill%n", millis(outage.over() - outage.killed()));
        print("signatures", outage.killed(), signatures);
        print("verifications", outage.killed(), verifications);
    }

    @SuppressWarnings("SystemOut")
    private static void print(String what, long killed, List<Operation> operations) {
        List<Operation> after =
                operations.stream().filter(it -> it.endNanos() > killed).toList();
        List<Operation> refused = after.stream().filter(it -> !it.succeeded()).toList();
        List<Long> times = refused.stream()
                .map(it -> it.endNanos() - it.startNanos())
                .sorted()
                .toList();
        System.out.printf("%s after it: %d, refused %d", what, after.size(), refused.size());
        if (!refused.isEmpty()) {
            System.out.printf(
                    ", from %d to %d ms; a refusal took %d us (p50), %d ms at most",
                    millis(refused.getFirst().endNanos() - killed),
                    millis(refused.getLast().endNanos() - killed),
                    times.get(times.size() / 2) / 1_000,
                    millis(times.getLast()));
        }
        System.out.println();
    }

    private static long millis(long nanos) {
        return Duration.ofNanos(nanos).toMillis();
    }
}
