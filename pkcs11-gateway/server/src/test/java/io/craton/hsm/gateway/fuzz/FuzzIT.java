package io.craton.hsm.gateway.fuzz;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Fuzzers;
import io.craton.hsm.gateway.library.NativeTests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for inputs that break the gateway (Jazzer) and the client library (libFuzzer). {@link CorpusTest} runs only the corpus. */
@Tag("long")
class FuzzIT {
    @ParameterizedTest
    @ValueSource(classes = {RequestFuzz.class, StateMachineFuzz.class, RecordFuzz.class})
    void noInputBreaksTheGateway(Class<?> target) throws Exception {
        Fuzzers.fuzz(target, "--instrumentation_includes=io.craton.hsm.**");
    }

    @Test
    void noReplyBreaksTheClientLibrary() throws Exception {
        Path program = NativeTests.built("fuzz_library");
        assumeTrue(Files.exists(program), "built without clang: the client library is not fuzzed");
        Fuzzers.fuzz("library", List.of(program.toString()));
    }
}
