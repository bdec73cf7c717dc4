package io.craton.hsm.ops.cert.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.crypto.TestableModule.Subject;
import io.craton.hsm.crypto.Vectors;
import io.craton.hsm.ops.cert.TestableModules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs every ACVP vector file under CRATON_VECTORS. With craton.long, it also tests each backend separately and
 * includes the slow files.
 */
@Tag("full")
class AcvpConformanceTest {
    private static final Logger LOG = LoggerFactory.getLogger(AcvpConformanceTest.class);

    private static final boolean IS_LONG = Boolean.getBoolean("craton.long");

    /** Substrings of the names of slow files. */
    private static final Set<String> SLOW = Set.of(
            "SLH-DSA",
            "RSA-DecryptionPrimitive-Sp800-56Br2",
            "RSA-SigGen.json.gz",
            "RSA-SignaturePrimitive",
            "aws-lc/vectors/SHA",
            "aws-lc/vectors/ML-DSA");

    @TempDir
    private Path directory;

    private final Map<String, Integer> leftOut = new TreeMap<>();
    private int answered;

    /** Runs one file and returns its row of the summary table. */
    private String line(Subject subject, AcvpFile file) throws IOException {
        Path responses = directory.resolve("responses.json");
        long from = System.nanoTime();
        VectorRun.Result result = new VectorRun(TestableModules.of(subject), true, _ -> {})
                .run(AcvpFile.open(file.prompts()), responses, subject.name(), false);
        result.leftOut().forEach((reason, count) -> leftOut.merge(reason, count, Integer::sum));
        answered += result.answered();
        String line = "%-70s %5d answered, %4d left out"
                .formatted(
                        file.name(),
                        result.answered(),
                        result.leftOut().values().stream()
                                .mapToInt(Integer::intValue)
                                .sum());
        Optional<Comparison.Result> compared =
                result.answered() == 0 ? Optional.empty() : file.check(responses, subject.name());
        if (compared.isPresent()) {
            Comparison.Result found = compared.get();
            assertThat(found.same() + found.chosen()).isEqualTo(result.answered());
            line += ", %5d as expected, %3d chosen".formatted(found.same(), found.chosen());
        }
        return line + ", %5d ms".formatted((System.nanoTime() - from) / 1_000_000);
    }

    private void answersAll(Subject subject) throws IOException {
        List<String> lines = new ArrayList<>();
        for (AcvpFile file : AcvpFile.all()) {
            if (IS_LONG || SLOW.stream().noneMatch(file.name()::contains)) {
                lines.add(line(subject, file));
            }
        }
        LOG.info(
                "ACVP on {}: {} tests answered\n{}\nleft out:\n{}",
                subject,
                answered,
                String.join("\n", lines),
                leftOut.entrySet().stream()
                        .map(entry -> "%5d  %s".formatted(entry.getValue(), entry.getKey()))
                        .collect(Collectors.joining("\n")));
        Vectors.report("ACVP, all algorithms", "the runner, " + subject, answered, 0, leftOut);
    }

    @Test
    void answersAsExpectedOnTheBackendsOfANode() throws IOException {
        answersAll(Subject.AUTO);

        assertThat(answered).isGreaterThan(4000);
    }

    @Test
    void answersAsExpectedOnAwsLcOnly() throws IOException {
        Assumptions.assumeTrue(IS_LONG, "a long test");
        answersAll(Subject.AWSLC);

        assertThat(answered).isGreaterThan(1000);
    }

    @Test
    void answersAsExpectedOnTheJdkOnly() throws IOException {
        Assumptions.assumeTrue(IS_LONG, "a long test");
        answersAll(Subject.JDK);

        assertThat(answered).isGreaterThan(3000);
    }

    @Test
    void answersAsExpectedOnBouncyCastleOnly() throws IOException {
        Assumptions.assumeTrue(IS_LONG, "a long test");
        answersAll(Subject.BC);

        assertThat(answered).isGreaterThan(400);
    }

    @Test
    void answersAsExpectedOnTheValidatedModuleOnly() throws IOException {
        Assumptions.assumeTrue(IS_LONG, "a long test");
        answersAll(Subject.BCFIPS);

        assertThat(answered).isGreaterThan(1000);
    }
}
