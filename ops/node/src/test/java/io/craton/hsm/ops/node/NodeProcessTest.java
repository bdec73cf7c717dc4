package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.StatusClient;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.members.RemovalMarker;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class NodeProcessTest {
    private static final Duration SOON = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    private final Parts parts = new Parts();
    private final CountDownLatch hang = new CountDownLatch(1);
    private NodeConfiguration configuration;

    @BeforeEach
    void loadConfiguration() throws ConfigurationException {
        configuration = new NodeFiles(directory)
                .with("limits.start-seconds", "1")
                .with("limits.stop-seconds", "1")
                .load();
    }

    @AfterEach
    void releaseWhatHangs() {
        hang.countDown();
    }

    @Test
    void reportsOnItsSocketUntilItIsStopped() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> parts);
        CompletableFuture<Void> run = run(node);
        awaitState("waiting");

        parts.serving = true;
        NodeReport report = ask();
        assertThat(report.serving()).isTrue();
        assertThat(report.name()).isEqualTo("n1");
        assertThat(report.pid()).isEqualTo(ProcessHandle.current().pid());
        assertThat(report.groupsLed()).containsExactly("g1");
        assertThat(report.gatewaySocket())
                .isEqualTo(directory.resolve("gateway.sock").toString());

        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
        assertThat(parts.closed).isTrue();
        assertThat(configuration.status().socket()).doesNotExist();
    }

    @Test
    void reportsThatItReachesNoMajority() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> parts);
        CompletableFuture<Void> run = run(node);
        parts.withoutMajority = true;
        awaitState("no-majority");
        awaitReason("no leader has been elected for g2");
        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
    }

    @Test
    void namesAFullDiskRatherThanTheMissingLeaderAndRestartsItsComponents() throws Exception {
        Parts second = new Parts();
        second.serving = true;
        NodeProcess node = new NodeProcess(configuration, c -> parts.closed ? second : parts);
        CompletableFuture<Void> run = run(node);
        parts.withoutMajority = true;
        parts.fault = Optional.of("the disk is full");
        awaitReason("the disk is full");

        parts.restart.complete("the replica of g1 has stopped");

        awaitState("serving");
        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
        assertThat(second.closed).isTrue();
    }

    @Test
    void reportsThatASelfTestHasFailed() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> parts);
        CompletableFuture<Void> run = run(node);
        parts.withoutMajority = true;
        parts.failedSelfTest = true;
        awaitState("error");
        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
    }

    @Test
    void refusesADataDirectoryThatAnotherNodeHolds() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> parts);
        CompletableFuture<Void> run = run(node);
        awaitState("waiting");

        assertThatThrownBy(() -> new NodeProcess(configuration, c -> new Parts()).run())
                .isInstanceOf(NodeStartException.class)
                .hasMessage("data directory " + directory.resolve("data") + " is in use by another process");

        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
    }

    @Test
    void passesOnWhyAPartCouldNotStart() {
        assertThatThrownBy(() -> new NodeProcess(configuration, c -> {
                            throw new NodeStartException("port 7001 is in use");
                        })
                        .run())
                .isInstanceOf(NodeStartException.class)
                .hasMessage("port 7001 is in use");
    }

    @Test
    void tellsARemovalFromOtherFailures() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        parts.failure().toCompletableFuture().complete("the end");
        assertThatThrownBy(() -> new NodeProcess(configuration, c -> parts).run())
                .isInstanceOfSatisfying(
                        NodeStartException.class, e -> assertThat(e.isRemoval()).isFalse());

        Path loginSecret =
                Files.write(Files.createDirectory(data.resolve("logins")).resolve("secret"), new byte[32]);
        new RemovalMarker(data).create();

        assertThat(loginSecret).doesNotExist();

        for (NodeAssembly assembly : List.<NodeAssembly>of(c -> parts, ClusteredNode::start)) {
            assertThatThrownBy(() -> new NodeProcess(configuration, assembly).run())
                    .isInstanceOfSatisfying(
                            NodeStartException.class,
                            e -> assertThat(e.isRemoval()).isTrue());
        }
    }

    @Test
    void turnsAnUnforeseenFailureIntoOneLine() {
        assertThatThrownBy(() -> new NodeProcess(configuration, c -> {
                            throw new IllegalStateException("odd");
                        })
                        .run())
                .isInstanceOf(NodeStartException.class)
                .hasMessage("a component failed to start: java.lang.IllegalStateException: odd");
    }

    @Test
    void continuesWithAPartThatStartsLateAndReportsItMeanwhile() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> {
            awaitRelease();
            return parts;
        });
        CompletableFuture<Void> run = run(node);
        awaitReason("still starting after 1 s (limits.start-seconds)");
        assertThat(ask().state()).isEqualTo("starting");

        hang.countDown();
        awaitState("waiting");
        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
    }

    @Test
    void startsOnceTheAddressThatItNeedsIsFree() throws Exception {
        NodeProcess node = new NodeProcess(configuration, c -> {
            if (hang.getCount() > 0) {
                throw new NodeStartException("port 7001 is in use", new BindException());
            }
            return parts;
        });
        CompletableFuture<Void> run = run(node);
        awaitReason("port 7001 is in use; retrying");
        assertThat(ask().state()).isEqualTo("starting");

        hang.countDown();
        awaitState("waiting");
        assertThat(node.stop()).isTrue();
        run.get(30, TimeUnit.SECONDS);
    }

    @Test
    void canBeStoppedWhileItWaitsForAnAddress() {
        NodeProcess node = new NodeProcess(configuration, c -> {
            throw new NodeStartException("port 7001 is in use", new BindException());
        });
        CompletableFuture<Void> run = run(node);
        awaitReason("port 7001 is in use");
        assertThat(node.stop()).isTrue();
        assertThatThrownBy(() -> run.get(30, TimeUnit.SECONDS)).hasRootCauseMessage("stopped while starting");
    }

    @Test
    void triesAgainLessAndLessOftenButNeverWaitsLong() {
        assertThat(Stream.iterate(NodeStarter.FIRST_PAUSE, NodeStarter::pauseAfter)
                        .limit(7)
                        .map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
    }

    @Test
    void canBeStoppedWhileItIsStarting() {
        NodeProcess node = new NodeProcess(configuration, c -> {
            awaitRelease();
            return parts;
        });
        CompletableFuture<Void> run = run(node);
        awaitState("starting");
        assertThat(node.stop()).isTrue();
        assertThatThrownBy(() -> run.get(30, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseMessage("stopped while starting");
    }

    @Test
    void endsWithTheReasonWhenAPartHasStoppedPermanently() {
        CompletableFuture<Void> run = run(new NodeProcess(configuration, c -> parts));
        awaitState("waiting");
        parts.failure.complete("the replica of g1 has stopped");
        assertThatThrownBy(() -> run.get(30, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseMessage("the replica of g1 has stopped");
        assertThat(parts.closed).isTrue();
    }

    @Test
    void reportsWhenItDidNotStopInTime() {
        parts.closeHangs = true;
        NodeProcess node = new NodeProcess(configuration, c -> parts);
        CompletableFuture<Void> run = run(node);
        awaitState("waiting");
        assertThat(node.stop()).isFalse();
        hang.countDown();
        assertThat(run).succeedsWithin(SOON);
    }

    /** The socket may not be there yet. */
    private void awaitState(String state) {
        await().ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(ask().state()).isEqualTo(state));
    }

    private void awaitReason(String words) {
        await().ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(ask().reason()).contains(words));
    }

    private NodeReport ask() throws IOException {
        return StatusClient.ask(configuration.status().socket(), SOON);
    }

    private void awaitRelease() {
        try {
            assertThat(hang.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static CompletableFuture<Void> run(NodeProcess node) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        node.run();
                    } catch (NodeStartException e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> Thread.ofPlatform().daemon(true).start(task));
    }

    /** Components whose state the test controls. */
    private final class Parts implements NodeAssembly.Running {
        private final CompletableFuture<String> failure = new CompletableFuture<>();
        private final CompletableFuture<String> restart = new CompletableFuture<>();
        private volatile Optional<String> fault = Optional.empty();
        private volatile boolean serving;
        private volatile boolean withoutMajority;
        private volatile boolean failedSelfTest;
        private volatile boolean closed;
        private volatile boolean closeHangs;

        @Override
        public boolean isServing() {
            return serving;
        }

        @Override
        public boolean hasMajority() {
            return !withoutMajority;
        }

        @Override
        public boolean hasFailedSelfTest() {
            return failedSelfTest;
        }

        @Override
        public List<NodeReport.Group> groups() {
            NodeReport.Group led = new NodeReport.Group("g1", "leader", 1, "n1", 2, 2, 2, "");
            return withoutMajority
                    ? List.of(led, new NodeReport.Group("g2", "candidate", 1, null, 2, 2, 2, ""))
                    : List.of(led);
        }

        @Override
        public List<String> groupsLed() {
            return List.of("g1");
        }

        @Override
        public CompletionStage<String> failure() {
            return failure;
        }

        @Override
        public CompletionStage<String> restart() {
            return restart;
        }

        @Override
        public Optional<String> fault() {
            return fault;
        }

        @Override
        public void close() {
            if (closeHangs) {
                awaitRelease();
            }
            closed = true;
        }
    }
}
