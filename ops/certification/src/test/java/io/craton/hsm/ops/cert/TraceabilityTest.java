package io.craton.hsm.ops.cert;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cert.evidence.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TraceabilityTest {
    private static final Path DOCUMENTS = Repository.resolve("docs");

    private static final Pattern ROW = Pattern.compile("(?m)^\\| FIPS-(\\d{3}) \\| [^|]+ \\| ([^|]+) \\|$");
    private static final Pattern TEST = Pattern.compile("`([^`]+)`");
    private static final Pattern CLAIM = Pattern.compile("(?i)fips( 140-[23])?[- ](validated|certified)");

    private static List<MatchResult> rows() throws IOException {
        return ROW.matcher(Files.readString(DOCUMENTS.resolve("fips/traceability.md")))
                .results()
                .toList();
    }

    @Test
    void everyRequirementHasItsRow() throws IOException {
        assertThat(rows())
                .extracting(row -> Integer.parseInt(row.group(1)))
                .containsExactlyElementsOf(Stream.of(
                                IntStream.rangeClosed(1, 11),
                                IntStream.rangeClosed(20, 23),
                                IntStream.rangeClosed(30, 37),
                                IntStream.rangeClosed(40, 47),
                                IntStream.of(60))
                        .flatMap(IntStream::boxed)
                        .toList());
    }

    @Test
    void everyTestThatIsNamedExists() throws IOException {
        assertThat(rows()).allSatisfy(row -> {
            List<String> tests = TEST.matcher(row.group(2))
                    .results()
                    .map(test -> test.group(1))
                    .toList();
            assertThat(tests)
                    .allSatisfy(
                            test -> assertThat(TestSources.has(test)).as(test).isTrue());
            assertThat(tests.isEmpty()).isEqualTo(row.group(2).startsWith("not shown"));
        });
    }

    @Test
    void everyObjectionCitesTestsThatExist() throws IOException {
        assertThat(Files.readAllLines(DOCUMENTS.resolve("fips/gap-analysis.md")).stream()
                        .filter(line -> line.startsWith("| "))
                        .skip(1)
                        .map(line -> line.split(" \\| ", -1)[2]))
                .hasSizeGreaterThan(10)
                .filteredOn(cell -> !cell.equals("not shown"))
                .allSatisfy(cell -> assertThat(TEST.matcher(cell).results().map(test -> test.group(1)))
                        .isNotEmpty()
                        .allMatch(TestSources::has));
    }

    /** The pages must also match the output of the commands. */
    @Test
    void nothingClaimsAValidation() throws IOException {
        try (Stream<Path> files = Stream.concat(Files.walk(DOCUMENTS), Stream.of(Repository.resolve("README.md")))) {
            assertThat(files.filter(file -> file.toString().endsWith(".md")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContainPattern(CLAIM));
        }
    }
}
