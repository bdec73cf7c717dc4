package io.craton.hsm.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusSocketsTest {
    @TempDir
    Path directory;

    @Test
    void namesAStoppedNodeAfterItsServiceAndSaysWhatToDo() throws IOException {
        assertThat(stopped().reports()).singleElement().satisfies(report -> {
            assertThat(report.name()).isEqualTo("craton-hsm-second");
            assertThat(report.state()).isEqualTo("down");
            assertThat(report.reason()).contains("start the service");
        });
    }

    @Test
    void waitsForANodeThatHasNoSocketYet() throws IOException, InterruptedException {
        List<String> progress = new ArrayList<>();
        assertThat(stopped().awaitServing(_ -> true, Duration.ZERO, progress::add))
                .isFalse();
        assertThat(progress).last().asString().startsWith("not all nodes are serving after");
    }

    private StatusSockets stopped() {
        return new StatusSockets(List.of(directory.resolve("craton-hsm-second/status.sock")));
    }
}
