package io.craton.hsm.gateway.library;

import static io.craton.hsm.gateway.library.NativeTests.LIBRARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.craton.hsm.gateway.library.NativeTests.Outcome;
import io.craton.hsm.gateway.library.NativeTests.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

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
    @Tag("full")
    void convertsHandlesAndAttributesToTheTypesOfWindows() throws Exception {
        NativeTests.assertPassed(
                NativeTests.run(List.of(NativeTests.built("narrow_test").toString())));
    }

    @Test
    void theBuildRefusesCallsUpwardsAndInACircle(@TempDir Path directory) throws Exception {
        String low = compiled(directory, "low/a", "void b(void); void a(void) { b(); }");
        String circle = compiled(directory, "low/b", "void a(void); void b(void) { a(); }");
        String high = compiled(directory, "high/b", "void b(void) {}");
        String check = NativeTests.SOURCES.resolve("check-layers").toString();

        NativeTests.assertPassed(NativeTests.run(List.of(check, "high low", low, high)));
        assertThat(NativeTests.run(List.of(check, "low high", low, high)))
                .matches(it -> it.code() != 0 && it.output().contains("uses b of a higher layer"));
        assertThat(NativeTests.run(List.of(check, "low high", low, circle)))
                .matches(it -> it.code() != 0 && it.output().contains("low/a.o"));
    }

    private static String compiled(Path directory, String name, String code) throws Exception {
        Path object = directory.resolve("obj/" + name + ".o");
        Files.createDirectories(object.getParent());
        Path source = Files.writeString(directory.resolve("source.c"), code);
        NativeTests.assertPassed(NativeTests.run(List.of("gcc", "-c", "-o", object.toString(), source.toString())));
        return object.toString();
    }

    @Test
    void noSourceFileTestsForWindows() throws Exception {
        assertThat(NativeTests.run(
                        List.of("grep", "-rnE", "^ *# *(el)?if.*(_WIN|__MINGW)", NativeTests.SOURCES.toString())))
                .isEqualTo(new Outcome(1, ""));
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
