package io.craton.hsm.ops.cert.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.cert.evidence.Coverage.Entry;
import io.craton.hsm.ops.cert.evidence.Coverage.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoverageTest {
    private static final String TABLE = "acvp-samples/amvp/TETables_v2.9.12.json.gz";

    private static final String REPORT = """
            <testsuite name="io.craton.hsm.crypto.ModuleGateTest">
              <testcase name="refusesEveryServiceOnceASelfTestHasFailed(Method)[1]" classname="io.craton.hsm.crypto.ModuleGateTest"/>
              <testcase name="refusesEveryServiceOnceASelfTestHasFailed(Method)[2]" classname="io.craton.hsm.crypto.ModuleGateTest">%s</testcase>
              <testcase name="failsWithAGeneratedPairThatIsNone" classname="io.craton.hsm.crypto.ModuleGateTest">
                <flakyFailure message="the first time"/>
              </testcase>
            </testsuite>
            """;

    @TempDir
    private Path repository;

    private Coverage after(String outcome) throws IOException {
        Path folder = Files.createDirectories(
                repository.resolve("crypto-backend/module/target/test-reports/io.craton.hsm.crypto.ModuleGateTest"));
        Files.writeString(folder.resolve("TEST-junit-jupiter.xml"), REPORT.formatted(outcome));
        return Coverage.of(repository, Validation.NONE);
    }

    private static State state(Coverage coverage, String id) {
        return coverage.requirements().stream()
                .filter(entry -> entry.id().equals(id))
                .map(Entry::state)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void reportsWhatTheTestsOfTheLatestRunShow() throws IOException {
        Coverage coverage = after("");

        assertThat(state(coverage, "TE10.09.03")).isEqualTo(State.COVERED);
        assertThat(state(coverage, "TE10.35.04")).isEqualTo(State.COVERED);
        assertThat(state(coverage, "TE03.07.02")).isEqualTo(State.NOT_RUN);
        assertThat(state(coverage, "TE02.22.02")).isEqualTo(State.NOT_COVERED);
        assertThat(state(coverage, "TE02.03.01")).isEqualTo(State.REVIEW_ONLY);
        assertThat(state(after("<failure/>"), "TE10.09.03")).isEqualTo(State.FAILED);
        assertThat(state(after("<error/>"), "TE10.09.03")).isEqualTo(State.FAILED);
        assertThat(state(after("<skipped/>"), "TE10.09.03")).isEqualTo(State.NOT_RUN);
    }

    @Test
    void showsOneLineForEachRequirementOfTests() throws IOException {
        Coverage coverage = after("");
        assertThat(coverage.text())
                .startsWith("Pre-validation evidence; no CMVP certificate\n")
                .contains("\nTE10.35.04  covered      crypto.ModuleGateTest#failsWithAGeneratedPairThatIsNone\n")
                .contains("\nTE02.22.02  not covered  standard mode uses keys that were created in approved mode\n")
                .endsWith(coverage.summary() + "\n");
    }

    @Test
    void namesTestsThatExist() {
        assertThat(TestRequirement.all())
                .flatMap(TestRequirement::tests)
                .isNotEmpty()
                .allSatisfy(test -> assertThat(TestSources.has(test)).as(test).isTrue());
    }

    @Test
    void reportsWhyIfNoTestIsNamed() {
        assertThat(TestRequirement.all())
                .filteredOn(it -> it.applies() && it.isForTests())
                .hasSize(90)
                .allSatisfy(it -> assertThat(it.reason().isEmpty())
                        .as(it.id())
                        .isNotEqualTo(it.tests().isEmpty()));
    }

    /** The table is stored with the external test vectors. */
    @Test
    void hasTheRequirementsOfTheCmvpForSoftwareAtLevelOne() throws IOException {
        String folder = System.getenv("CRATON_VECTORS");
        Assumptions.assumeTrue(folder != null, "CRATON_VECTORS is not set: no table of requirements");
        List<TestRequirement> expected = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(Path.of(folder, TABLE)))) {
            for (JsonNode row : new ObjectMapper().readTree(in).path("TETable")) {
                if (has(row, "appliesToSecLevel", "1")
                        && has(row, "moduleType", "software")
                        && has(row, "moduleEmbodiment", "multichip-standalone")
                        && has(row, "opEnvType", "modifiable")) {
                    expected.add(
                            new TestRequirement(row.path("name").asText(), kinds(row), properties(row), List.of(), ""));
                }
            }
        }
        assertThat(TestRequirement.all())
                .extracting(it -> new TestRequirement(it.id(), it.kinds(), it.properties(), List.of(), ""))
                .hasSize(317)
                .isEqualTo(expected);
    }

    private static boolean has(JsonNode row, String field, String value) {
        return row.path(field).valueStream().anyMatch(it -> it.asText().equals(value));
    }

    private static List<String> kinds(JsonNode row) {
        return row.path("TE-Tag")
                .valueStream()
                .flatMap(tag -> List.of(tag.asText().split("/")).stream())
                .map(tag -> tag.substring(0, 2))
                .sorted()
                .toList();
    }

    private static List<String> properties(JsonNode row) {
        return row.path("filterProperty")
                .propertyStream()
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
