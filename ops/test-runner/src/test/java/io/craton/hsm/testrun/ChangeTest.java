package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the classes of this package as its input. */
@Tag("full")
class ChangeTest {
    private static final String MODULE = "ops/test-runner";

    /** Does not exist. A real module may still be compiling while this test runs. */
    private static final String OTHER = "other";

    private static final String TESTS = MODULE + "/src/test/java/io/craton/hsm/testrun/";
    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();

    private static Change of(String... files) throws IOException {
        return new Change(REPOSITORY, List.of(files), List.of(MODULE, OTHER));
    }

    private static boolean affects(Change change, Class<?> test) {
        return change.affects(MODULE, new TestClass(REPOSITORY.resolve(MODULE), test.getName(), Set.of()));
    }

    private static final TestClass PROGRAM = new TestClass(REPOSITORY.resolve("ops"), "io.craton.hsm.SomeIT", Set.of());

    @Test
    void affectsTestsThatUseAChangedClassDirectlyOrThroughOthers() throws IOException {
        Change change = of(TESTS + "TestClass.java");

        assertThat(affects(change, TestClassTest.class)).isTrue();
        assertThat(affects(change, TestQueueTest.class)).isTrue();
        assertThat(affects(change, SelectionTest.class)).isTrue();
        assertThat(affects(of(TESTS + "TestQueue.java"), BuildTest.class)).isFalse();
        assertThat(affects(of(TESTS + "TestClassTest.java"), TestClassTest.class))
                .isTrue();
    }

    @Test
    void affectsIntegrationTestsIfTheProgramChanges() throws IOException {
        assertThat(of(TESTS + "TestClass.java").affects("ops", PROGRAM)).isFalse();
        assertThat(of(MODULE + "/src/main/java/io/craton/hsm/core/Fault.java").affects("ops", PROGRAM))
                .isTrue();
        assertThat(of(OTHER + "/src/main/resources/reference.conf").affects("ops", PROGRAM))
                .isTrue();
        assertThat(of("bin/craton").affects("ops", PROGRAM)).isTrue();
        assertThat(affects(of("bin/craton"), ChangeTest.class)).isFalse();
    }

    @Test
    void affectsAllTestsOfAModuleByItsOtherFiles() throws IOException {
        assertThat(affects(of(MODULE + "/pom.xml"), BuildTest.class)).isTrue();
        assertThat(affects(of(OTHER + "/pom.xml"), BuildTest.class)).isFalse();
        assertThat(affects(of("pom.xml"), BuildTest.class)).isTrue();
    }

    @Test
    void affectsTestsThatReadDocumentsIfOneChanges() throws IOException {
        Change change = of("docs/reference/mechanisms.md");

        assertThat(affects(change, ChangeTest.class)).isTrue();
        assertThat(affects(change, BuildTest.class)).isFalse();
    }
}
