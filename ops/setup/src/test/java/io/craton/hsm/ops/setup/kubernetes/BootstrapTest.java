package io.craton.hsm.ops.setup.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.kubernetes.Bootstrap.State;
import io.craton.hsm.raft.storage.DataDirectory;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapTest {
    /** Nothing listens on it. */
    private static final int CLOSED_PORT = 1;

    @TempDir
    Path data;

    @Test
    void emptyPodsNeverCreateAClusterByThemselves() {
        assertThat(pod(State.EMPTY, State.EMPTY).obstacle()).isPresent();
        assertThat(pod(State.MARKED, State.MARKED).obstacle()).isPresent();
        assertThat(founds()).isFalse();
    }

    @Test
    void noNodeStartsBeforeAllPodsHaveTheMarker() {
        assertThat(pod(State.EMPTY, State.MARKED).mark()).isEmpty();
        assertThat(pod(State.EMPTY, State.MARKED).mark()).as("repeated").isEmpty();

        assertThat(founds()).isTrue();
        assertThat(pod(State.EMPTY, State.MARKED).obstacle())
                .hasValueSatisfying(text -> assertThat(text).endsWith("in hsm-1."));
        assertThat(pod(State.UNKNOWN, State.MARKED).obstacle()).isPresent();
        assertThat(pod(State.MARKED, State.MARKED).obstacle()).isEmpty();
        assertThat(pod(State.STARTED, State.UNKNOWN).obstacle()).isEmpty();
    }

    @Test
    void aPodThatLostItsVolumeStartsWithoutTheMarkerAndCannotGetIt() {
        Bootstrap pod = pod(State.STARTED, State.EMPTY);

        assertThat(pod.obstacle()).isEmpty();
        assertThatThrownBy(pod::mark).hasMessage("the cluster already exists: a node runs in hsm-1");
        assertThat(founds()).isFalse();
    }

    @Test
    void aPodThatDoesNotAnswerMayHaveData() {
        assertThat(pod(State.EMPTY, State.UNKNOWN).mark()).containsExactly("hsm-2");
        assertThat(founds()).isFalse();
    }

    @Test
    void aPodWithDataStartsAloneAndCannotGetTheMarker() throws IOException {
        Files.createFile(Files.createDirectory(data.resolve("raft")).resolve("identity"));

        assertThat(pod(State.UNKNOWN, State.UNKNOWN).obstacle()).isEmpty();
        assertThatThrownBy(pod(State.EMPTY, State.EMPTY)::mark).hasMessageContaining("this pod has data");
        assertThat(founds()).isFalse();
    }

    @Test
    void podsLearnEachOthersStatesFromTheirPorts() throws IOException {
        Bootstrap other = pod(State.EMPTY, State.EMPTY);
        Member stopped = new Member("hsm-1", "127.0.0.1", CLOSED_PORT, CLOSED_PORT);
        try (BootstrapPort port = new BootstrapPort(0, other::state);
                ServerSocket raft = new ServerSocket(0)) {
            assertThat(BootstrapPort.ask(stopped, port.port())).isEqualTo(State.EMPTY);
            other.mark();
            assertThat(BootstrapPort.ask(stopped, port.port())).isEqualTo(State.MARKED);
            assertThat(BootstrapPort.ask(stopped, CLOSED_PORT)).isEqualTo(State.UNKNOWN);
            Member running = new Member("hsm-1", "127.0.0.1", raft.getLocalPort(), CLOSED_PORT);
            assertThat(BootstrapPort.ask(running, CLOSED_PORT)).isEqualTo(State.STARTED);
        }
    }

    @Test
    void givesUpOnAPodThatAcceptsAndStaysSilent() throws IOException {
        try (ServerSocket silent = new ServerSocket(0)) {
            Member member = new Member("hsm-1", "127.0.0.1", CLOSED_PORT, CLOSED_PORT);
            assertThat(CompletableFuture.supplyAsync(() -> BootstrapPort.ask(member, silent.getLocalPort())))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(State.UNKNOWN);
        }
    }

    private Bootstrap pod(State first, State second) {
        return new Bootstrap(data, () -> new TreeMap<>(Map.of("hsm-1", first, "hsm-2", second)));
    }

    private boolean founds() {
        return new DataDirectory(data.resolve("raft")).founding();
    }
}
