package io.craton.hsm.ops.program;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** All programs use the names in docs/operate/cli.md, "Common options". */
class CommandVocabularyTest {
    private static final List<CommandSpec> COMMANDS =
            Programs.all().flatMap(Programs::tree).toList();

    private static final List<OptionSpec> OPTIONS = COMMANDS.stream()
            .flatMap(command -> ManualPage.options(command).stream())
            .toList();

    private static String label(OptionSpec option) {
        return option.arity().max() == 0 ? "no value" : option.paramLabel();
    }

    private static List<String> options(Predicate<OptionSpec> condition) {
        return OPTIONS.stream()
                .filter(condition)
                .map(option -> option.command().qualifiedName() + " " + option.longestName() + " " + label(option))
                .toList();
    }

    @Test
    void anOptionTakesTheSameKindOfValueEverywhere() {
        Map<String, Set<String>> labels = OPTIONS.stream()
                .collect(groupingBy(
                        OptionSpec::longestName, TreeMap::new, mapping(CommandVocabularyTest::label, toSet())));
        assertThat(labels).hasSizeGreaterThan(150);

        labels.values().removeIf(kinds -> kinds.size() == 1);

        assertThat(labels)
                .isEqualTo(Map.of(
                        "--out", Set.of("FILE", "DIRECTORY", "FILE|DIRECTORY"), "--for", Set.of("CLIENT", "PERIOD")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            --out        ; file|dir|directory|destination|out(put)?-.*
            --pin-file   ; user-pin.*
            --token      ; token-(label|name)
            --key        ; key-(label|name)
            --handle     ; object
            --endpoint   ; nodes|url|server
            --trusted-ca ; authorities|issuer-ca|ca-file|cacert
            --audit-keys ; keys
            --dry-run    ; test-only|plan|preview
            --yes        ; assume-yes|no-confirm|auto-approve
            --every      ; interval.*
            --timeout    ; (timeout|wait)-.*
            """)
    void aConceptHasOneName(String name, String synonyms) {
        assertThat(options(option -> option.longestName().equals(name))).isNotEmpty();
        assertThat(options(option -> option.longestName().matches("--(" + synonyms + ")")))
                .as("use %s", name)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            .*-file                           ; FILE
            .*-(seconds|minutes|hours|days)   ; N
            --timeout|--wait                  ; SECONDS
            --(to-|source-)?token|--key|.*-label ; LABEL
            """)
    void theNameTellsTheKindOfValue(String names, String label) {
        assertThat(options(option -> option.longestName().matches(names)))
                .isNotEmpty()
                .allMatch(it -> it.endsWith(" " + label));
    }

    @Test
    void noCommandOrOptionHasAnAlias() {
        assertThat(COMMANDS).allSatisfy(command -> assertThat(command.aliases()).isEmpty());
        assertThat(OPTIONS.stream()
                        .filter(option -> option.names().length > 1)
                        .map(option -> String.join(" ", option.names())))
                .containsOnly("-h --help", "-V --version", "-o --output", "-y --yes");
    }
}
