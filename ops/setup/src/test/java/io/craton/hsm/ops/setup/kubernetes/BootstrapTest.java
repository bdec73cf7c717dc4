package io.craton.hsm.ops.setup.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.setup.cluster.BootstrapFile;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.raft.storage.DataDirectory;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapTest {
    /** Nothing listens on it. */
    private static final int CLOSED_PORT = 1;

    private static final Volume USED = new Volume.Used();
    private static final Volume SILENT = new Volume.Unknown();
    private static final Volume EMPTY = new Volume.Empty("other");

    @TempDir
    Path data;

    @TempDir
    Path secret;

    @Test
    void aListedVolumeFoundsWhateverTheOthersDo() throws IOException {
        list(pod().volume());

        assertThat(pod(USED, SILENT).admit()).isEmpty();
        assertThat(founds()).isTrue();
        assertThat(pod(SILENT, SILENT).admit()).as("after a restart").isEmpty();
    }

    @Test
    void aFounderThatLosesItsDataNeverFoundsAgain() throws IOException {
        list(pod().volume());
        assertThat(pod().admit()).isEmpty();
        SafeFiles.delete(data.resolve("raft"));

        assertThat(pod(EMPTY, EMPTY).admit()).get().asString().contains("created before");
        assertThat(pod(EMPTY, SILENT).admit()).isPresent();
        assertThat(pod(EMPTY, USED).admit()).isEmpty();
        assertThat(founds()).isFalse();
    }

    @Test
    void aCrashAfterWritingTheMarkerLeavesNoRightToFoundAgain() throws IOException {
        Volume listed = pod().volume();
        list(listed);
        BootstrapFile.write(data, FileAccess.PRIVATE);

        assertThat(pod().admit()).isEmpty();
        SafeFiles.delete(data.resolve("raft"));
        assertThat(pod().volume()).isNotEqualTo(listed);
    }

    @Test
    void allFoundersHaveTheSameMembers() throws IOException {
        list(pod().volume());

        assertThat(new Bootstrap(data, secret, Set.of("hsm-0"), List::of).admit())
                .get()
                .asString()
                .contains("with 3 nodes");
        assertThat(founds()).isFalse();
    }

    @Test
    void copiesOnlyTheNamedEntriesOnceAllAreThere(@TempDir Path files) throws IOException {
        assertThat(pod().copy(List.of(), files)).isPresent();
        list(EMPTY);
        Files.writeString(secret.resolve("hsm-1.key"), "other");
        assertThat(pod().copy(List.of("hsm-0.key"), files)).get().asString().contains("hsm-0.key");
        Files.writeString(secret.resolve("hsm-0.key"), "own");

        assertThat(pod().copy(List.of("hsm-0.key"), files)).isEmpty();
        assertThat(SafeFiles.list(files)).containsExactly(files.resolve("hsm-0.key"));
    }

    @Test
    void podsLearnOfEachOthersVolumesFromTheirPorts() throws IOException {
        Member stopped = new Member("hsm-1", "127.0.0.1", CLOSED_PORT, CLOSED_PORT);
        for (Volume volume : List.of(pod().volume(), USED)) {
            try (BootstrapPort port = new BootstrapPort(0, volume)) {
                assertThat(BootstrapPort.ask(stopped, port.port())).isEqualTo(volume);
            }
        }
        assertThat(BootstrapPort.ask(stopped, CLOSED_PORT)).isEqualTo(SILENT);
        try (ServerSocket raft = new ServerSocket(0)) {
            Member running = new Member("hsm-1", "127.0.0.1", raft.getLocalPort(), CLOSED_PORT);
            assertThat(BootstrapPort.ask(running, CLOSED_PORT)).isEqualTo(USED);
        }
    }

    @Test
    void givesUpOnAPodThatAcceptsAndStaysSilent() throws IOException {
        try (ServerSocket silent = new ServerSocket(0)) {
            Member member = new Member("hsm-1", "127.0.0.1", CLOSED_PORT, CLOSED_PORT);

            assertThat(CompletableFuture.supplyAsync(() -> BootstrapPort.ask(member, silent.getLocalPort())))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(SILENT);
        }
    }

    private void list(Volume own) throws IOException {
        Files.writeString(
                secret.resolve(ClusterSecrets.FOUNDERS),
                Bootstrap.founders(Map.of("hsm-0", ((Volume.Empty) own).id(), "hsm-1", "one", "hsm-2", "two")));
    }

    private Bootstrap pod(Volume... others) {
        return new Bootstrap(data, secret, Set.of("hsm-0", "hsm-1", "hsm-2"), () -> List.of(others));
    }

    private boolean founds() {
        return new DataDirectory(data.resolve("raft")).founding();
    }
}
