package io.craton.hsm.gateway.library;

import static io.craton.hsm.gateway.library.NativeTests.LIBRARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.craton.hsm.gateway.library.NativeTests.Outcome;
import io.craton.hsm.gateway.library.NativeTests.Suite;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The client library against a fake gateway in processes of its own: once as it ships, once under the address and undefined-behaviour
 * sanitizers.
 */
final class ClientLibraryTest {
    /** Each test is a process that mostly waits. */
    private static final int AT_ONCE = 6;

    @TestFactory
    Stream<DynamicTest> asItShips() throws Exception {
        return each(Suite.plain(List.of()));
    }

    @TestFactory
    @Tag("full")
    Stream<DynamicTest> underTheSanitizers() throws Exception {
        return each(Suite.checked("sanitized"));
    }

    @Test
    void codecReadsNothingBeyondAFrame() throws Exception {
        NativeTests.assertPassed(
                NativeTests.run(List.of(NativeTests.built("codec_test").toString())));
    }

    @Test
    void exportsOnlyFunctionsOfTheStandard() throws Exception {
        Outcome symbols = NativeTests.run(List.of("nm", "-D", "--defined-only", LIBRARY.toString()));
        assertThat(symbols.output().lines().map(line -> line.substring(line.lastIndexOf(' ') + 1)))
                .hasSize(104)
                .allMatch(name -> name.startsWith("C_"));
    }

    @Test
    void dependsOnlyOnLibc() throws Exception {
        Outcome sections = NativeTests.run(List.of("readelf", "-d", LIBRARY.toString()));
        assertThat(sections.output().lines().filter(line -> line.contains("(NEEDED)")))
                .singleElement()
                .asString()
                .contains("[libc.so.6]");
        assertThat(sections.output()).contains("NODELETE").contains("BIND_NOW");
    }

    private static Stream<DynamicTest> each(Suite suite) throws Exception {
        ExecutorService processes =
                Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory());
        List<DynamicTest> tests = suite.list()
                .output()
                .lines()
                .map(name -> {
                    Future<Outcome> outcome = processes.submit(() -> suite.run(List.of(name)));
                    return dynamicTest(name, () -> NativeTests.assertPassed(outcome.get()));
                })
                .toList();
        processes.shutdown();
        return tests.stream();
    }
}
