package io.craton.hsm.crypto;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.Octets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Third-party test vectors under the directory named by CRATON_VECTORS. Files are selected by their declared content.
 */
public final class Vectors {
    private static final Logger LOG = LoggerFactory.getLogger(Vectors.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Whether all cases run, including slow ones. True for the long test run ({@code craton.long}) and for the table
     * that {@code bin/test vectors} prints.
     */
    private static final boolean IS_WHOLE =
            Boolean.getBoolean("craton.long") || System.getenv("CRATON_VECTORS_REPORT") != null;

    /** One test case: its group, the test and, for ACVP, the expected result. */
    public record Case(Path file, JsonNode group, JsonNode test, JsonNode expected) {
        public byte[] bytes(String field) {
            return Vectors.bytes(test.get(field));
        }

        public String text(String field) {
            return test.get(field).asText();
        }

        /** The values of these fields in the test, its group or the expected result. */
        private List<JsonNode> values(String fields) {
            return Stream.of(fields.split(" ", -1))
                    .map(field -> Stream.of(test, group, expected)
                            .filter(part -> part.has(field))
                            .findFirst()
                            .map(part -> part.get(field))
                            .orElse(MissingNode.getInstance()))
                    .toList();
        }

        @Override
        public String toString() {
            return file + ", test " + test.path("tcId").asText();
        }
    }

    private Vectors() {}

    public static byte[] bytes(JsonNode hex) {
        return Octets.ofHex(hex.asText()).toByteArray();
    }

    /** Skips the test if CRATON_VECTORS is not set. */
    public static Stream<Path> files(String suffix) {
        String folder = System.getenv("CRATON_VECTORS");
        Assumptions.assumeTrue(folder != null, "CRATON_VECTORS is not set: no outside vectors to run");
        Path root = Path.of(folder);
        Path vectors = Files.isDirectory(root.resolve("vectors")) ? root.resolve("vectors") : root;
        try (Stream<Path> walk = Files.walk(vectors)) {
            return walk.filter(file -> file.toString().endsWith(suffix)).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode read(Path file) {
        try {
            return JSON.readTree(Files.readString(file, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean mentions(Path file, String word) {
        return contains(file, "\"" + word + "\"");
    }

    public static boolean contains(Path file, String text) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The Wycheproof cases in groups of this type. */
    public static List<Case> wycheproof(String algorithm, String groupType) {
        List<Case> cases = new ArrayList<>();
        files(".json").filter(file -> mentions(file, groupType)).forEach(file -> {
            JsonNode set = read(file);
            if (set.path("algorithm").asText().equals(algorithm)) {
                for (JsonNode group : set.path("testGroups")) {
                    if (group.path("type").asText().equals(groupType)) {
                        group.path("tests")
                                .forEach(test -> cases.add(new Case(file, group, test, MissingNode.getInstance())));
                    }
                }
            }
        });
        return cases;
    }

    /** The ACVP cases, with prompts joined to their expected results. */
    public static List<Case> acvp(String algorithm, String mode) {
        List<Case> cases = new ArrayList<>();
        Stream.of("prompt.json:expectedResults.json", ".vectors.json:.expected.json")
                .map(pair -> pair.split(":", -1))
                .forEach(pair -> files(pair[0])
                        .filter(file -> mentions(file, algorithm))
                        .forEach(file -> {
                            Path answers = file.resolveSibling(
                                    file.getFileName().toString().replace(pair[0], pair[1]));
                            JsonNode prompts = read(file);
                            JsonNode expected = read(answers);
                            if (prompts.isArray()) {
                                for (int i = 0; i < prompts.size(); i++) {
                                    join(file, prompts.get(i), expected.get(i), algorithm, mode, cases::add);
                                }
                            } else {
                                join(file, prompts, expected, algorithm, mode, cases::add);
                            }
                        }));
        return cases;
    }

    private static void join(
            Path file, JsonNode prompts, JsonNode expected, String algorithm, String mode, Consumer<Case> sink) {
        if (!prompts.path("algorithm").asText().equals(algorithm)
                || !prompts.path("mode").asText().equals(mode)) {
            return;
        }
        for (JsonNode group : prompts.path("testGroups")) {
            JsonNode answers = with(expected.path("testGroups"), "tgId", group.get("tgId"));
            for (JsonNode test : group.path("tests")) {
                sink.accept(new Case(file, group, test, with(answers.path("tests"), "tcId", test.get("tcId"))));
            }
        }
    }

    private static JsonNode with(JsonNode list, String field, JsonNode value) {
        for (JsonNode entry : list) {
            if (entry.path(field).equals(value)) {
                return entry;
            }
        }
        return MissingNode.getInstance();
    }

    /** The ACVP cases from files that also contain the results and private values. */
    public static List<Case> projections(String algorithm, String mode) {
        List<Case> cases = new ArrayList<>();
        Stream.of("internalProjection.json", "-sigGen.json")
                .flatMap(Vectors::files)
                .filter(file -> mentions(file, algorithm) && mentions(file, mode))
                .forEach(file -> {
                    JsonNode set = read(file);
                    if (set.path("algorithm").asText().equals(algorithm)
                            && set.path("mode").asText().equals(mode)) {
                        for (JsonNode group : set.path("testGroups")) {
                            group.path("tests").forEach(test -> cases.add(new Case(file, group, test, test)));
                        }
                    }
                });
        return cases;
    }

    /**
     * Reduces slow cases to the first one for each combination of field values. The long test run keeps all cases.
     *
     * @param combinations each a space-separated list of field names
     */
    public static List<Case> covering(List<Case> cases, String... combinations) {
        Set<Map.Entry<String, List<JsonNode>>> seen = new HashSet<>();
        return cases.stream()
                .filter(vector -> Stream.of(combinations)
                                        .filter(fields -> seen.add(Map.entry(fields, vector.values(fields))))
                                        .count()
                                > 0
                        || IS_WHOLE)
                .toList();
    }

    /**
     * The result of a case that did not fail.
     *
     * @param notOffered the unsupported parameter, size or hash; empty if the case ran
     */
    public record Verdict(Optional<String> notOffered) {
        public static final Verdict RAN = new Verdict(Optional.empty());

        public static Verdict notOffered(String what) {
            return new Verdict(Optional.of(what));
        }
    }

    /** Runs one case, and throws an assertion error if it fails. */
    public interface Trial {
        Verdict run(Case vector);
    }

    /**
     * Runs all cases and reports the results. Fails if a case fails or if none ran.
     *
     * @param on the backend or other implementation under test
     */
    public static void run(String what, String on, List<Case> cases, Trial trial) {
        int ran = 0;
        Map<String, Integer> notOffered = new TreeMap<>();
        List<AssertionError> failures = new ArrayList<>();
        for (Case vector : cases) {
            try {
                Verdict verdict = trial.run(vector);
                verdict.notOffered().ifPresent(part -> notOffered.merge(part, 1, Integer::sum));
                ran += verdict.equals(Verdict.RAN) ? 1 : 0;
            } catch (AssertionError | RuntimeException e) {
                failures.add(new AssertionError(vector + ": " + e.getMessage(), e));
            }
        }
        LOG.info("{} on {}: {} cases passed, {} failed, not offered: {}", what, on, ran, failures.size(), notOffered);
        report(what, on, ran, failures.size(), notOffered);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        if (ran == 0) {
            throw new AssertionError(what + ": no case ran of " + cases.size());
        }
    }

    /** Adds a line to the table that {@code bin/test vectors} prints. */
    public static void report(String what, String on, int passed, int failed, Map<String, Integer> notOffered) {
        String file = System.getenv("CRATON_VECTORS_REPORT");
        if (file == null) {
            return;
        }
        String reasons = notOffered.entrySet().stream()
                .map(part -> part.getValue() + " " + part.getKey())
                .collect(Collectors.joining("; "));
        int others = notOffered.values().stream().mapToInt(Integer::intValue).sum();
        String line = "%s\t%s\t%d\t%d\t%d\t%s%n".formatted(what, on, passed, failed, others, reasons);
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
