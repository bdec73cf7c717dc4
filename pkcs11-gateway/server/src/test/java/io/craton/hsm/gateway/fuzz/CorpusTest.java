package io.craton.hsm.gateway.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Fuzzers;
import io.craton.hsm.gateway.library.NativeTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the fuzzing corpus in {@code src/test/fuzz} without a fuzzer. {@link FuzzIT} searches for new inputs. */
@Tag("full")
class CorpusTest {
    private static final long LIMIT_SECONDS = 120;

    @Test
    void noRequestBreaksTheGateway() throws IOException {
        Fuzzers.replay("RequestFuzz", RequestFuzz::fuzzerTestOneInput);
    }

    @Test
    void noCommandBreaksAStateMachine() throws IOException {
        Fuzzers.replay("StateMachineFuzz", StateMachineFuzz::fuzzerTestOneInput);
    }

    @Test
    void noRecordBreaksACodec() throws IOException {
        Fuzzers.replay("RecordFuzz", RecordFuzz::fuzzerTestOneInput);
    }

    /** Under the address and undefined-behaviour sanitizers. */
    @Test
    void noReplyBreaksTheClientLibrary(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        NativeTests.built("replay_library").toString(),
                        Fuzzers.CORPUS.resolve("library").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
        process.destroyForcibly();
        assertThat(ended && process.exitValue() == 0).as(Files.readString(log)).isTrue();
    }
}
