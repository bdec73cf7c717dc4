package io.craton.hsm.ops.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.Main;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.setup.SetupMain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Checks the commands in the documentation and in messages against the programs, without running them. */
class DocumentedCommandsTest {
    /** The script craton-hsm handles them itself. */
    private static final Set<String> LAUNCHER_COMMANDS = Set.of("dev", "demo", "train", "help");

    /** A token label, gRPC trailers, the packages' user and units, and the program that only Windows has. */
    private static final Pattern OTHER_NAME = Pattern.compile("craton-(demo|problem|fault|hsm-.*|cng)");

    private static final Pattern SECRET_ARGUMENT = Pattern.compile(
            "--(so-|new-)?pin[ =]\"?\\\\?\\$|sudo [^|\n']*(\\$\\((sudo )?cat |\\$\\{?(?i:pin|pass)|pin-value=|pass:|craton1-)");

    private static final Pattern SOURCE_TREE = Pattern.compile(
            "(?<![\\w*}]/)\\bbin/(craton|test|package|bench|chaos|fuzz|docs)\\S*|\\.craton/|\\btarget/\\S*|source\\s+tree");

    /** The first steps, and the pages for developers and for vendors who prepare a submission. */
    private static final Pattern FOR_THE_SOURCE_TREE = Pattern.compile("(README|docs/(\\w+/getting-started"
            + "|architecture|internals/.*|reference/(dependencies|performance)|fips/.*))\\.md");

    private final CommandLine admin = AdminCli.commandLine().setExpandAtFiles(false);
    private final CommandLine setup = SetupMain.commandLine();
    private final CommandLine node = new CommandLine(Main.class);

    @Test
    void everyCommandInTheDocumentationParses() {
        assertThat(inFiles(pages(), MentionedCommand::inMarkdown)).hasSizeGreaterThan(400);
        assertThat(inFiles(pages(), text -> MentionedCommand.inMarkdown(text).flatMap(it -> error(it).stream())))
                .isEmpty();
    }

    @Test
    void everyCommandThatAMessageSuggestsExists() {
        assertThat(inFiles(sources(), MentionedCommand::inJava)).hasSizeGreaterThan(40);
        assertThat(inFiles(sources(), text -> MentionedCommand.inJava(text).flatMap(it -> error(it).stream())))
                .isEmpty();
    }

    @Test
    void noticesUnknownCommandsUnknownOptionsAndMissingArguments() {
        String page = """
                Run `craton-admin token
                lsit`, or `craton-admin node add`.

                    sudo craton-hsm join --tokens FILE 192.0.2.11
                    echo | bin/craton-admin node add \\
                        n4
                """;

        assertThat(MentionedCommand.inMarkdown(page).flatMap(it -> error(it).stream()))
                .hasSize(3);
    }

    @Test
    void theDocumentationNamesOnlyProgramsThatExist() {
        List<String> programs = files("bin", "pkcs11-gateway/client/target/native", "ops/packaging/node/bin")
                .map(file -> file.getFileName().toString())
                .toList();

        assertThat(inFiles(
                        pages(),
                        text -> Pattern.compile("(?<=`)craton-[a-z-]+(?=[` ])")
                                .matcher(text)
                                .results()
                                .map(MatchResult::group)
                                .filter(name -> !programs.contains(name)
                                        && !OTHER_NAME.matcher(name).matches())))
                .isEmpty();
    }

    @Test
    void pagesForUsersNeedNoSourceTree() {
        Stream<Path> forUsers = pages().filter(page -> !FOR_THE_SOURCE_TREE
                .matcher(Repository.ROOT.relativize(page).toString())
                .matches());

        assertThat(inFiles(forUsers, text -> SOURCE_TREE.matcher(text).results().map(MatchResult::group)))
                .isEmpty();
    }

    /** The script has its own help texts, because it must show them without a build. */
    @ParameterizedTest
    @ValueSource(strings = {"node", "recover", "restore"})
    void theHelpOfTheSourceTreeNamesEveryOption(String command) {
        String help = read(Repository.resolve("bin/craton"))
                .split("Usage: \\$command_name " + command + " ", 2)[1]
                .split("\nEOF", 2)[0];

        assertThat(node.getSubcommands().get(command).getCommandSpec().options())
                .filteredOn(option -> !option.usageHelp() && !option.versionHelp())
                .allSatisfy(option -> assertThat(help).contains(option.longestName()));
    }

    /** Other users see arguments in the process list, and sudo writes them to the system log. */
    @Test
    void noSuggestedCommandHasASecretAmongItsArguments() {
        Stream<Path> files = Stream.concat(pages(), files("bin/craton", "ops/setup/src/main"));

        assertThat(inFiles(
                        files,
                        text -> SECRET_ARGUMENT
                                .matcher(text.replaceAll("\\\\+\n", " "))
                                .results()
                                .map(MatchResult::group)))
                .isEmpty();
    }

    private Optional<String> error(MentionedCommand command) {
        List<String> arguments = new ArrayList<>(command.arguments());
        String first = arguments.isEmpty() ? "" : arguments.getFirst();
        CommandLine parser = admin;
        if (command.program().equals("craton-hsm")) {
            if (LAUNCHER_COMMANDS.contains(first)) {
                return Optional.empty();
            }
            parser = node.getSubcommands().containsKey(first) ? node : setup;
            if (parser == node && !first.equals("status") && !arguments.contains("--config")) {
                arguments.addAll(1, List.of("--config", "node.conf"));
            }
        }
        try {
            parser.parseArgs(arguments.toArray(String[]::new));
            return Optional.empty();
        } catch (ParameterException e) {
            return Optional.of(command + ": " + e.getMessage()).filter(_ -> isMistake(e, command));
        }
    }

    private static boolean isMistake(ParameterException failure, MentionedCommand command) {
        boolean isPlaceholder = String.valueOf(failure.getValue()).matches("[A-Z]+|.*\\$.*");
        return switch (failure) {
            case UnmatchedArgumentException _ -> true;
            case MissingParameterException _ -> command.isComplete();
            default -> command.isComplete() && !isPlaceholder;
        };
    }

    /** What {@code search} finds in each file, after the file's name. */
    private static List<String> inFiles(Stream<Path> files, Function<String, Stream<?>> search) {
        return files.flatMap(file -> search.apply(read(file)).map(found -> file.getFileName() + ": " + found))
                .toList();
    }

    /** Decision records may name commands that were rejected. */
    private static Stream<Path> pages() {
        return files("README.md", "SECURITY.md", "docs")
                .filter(file ->
                        file.toString().endsWith(".md") && !file.getParent().endsWith("adr"));
    }

    private static Stream<Path> sources() {
        return files(
                        "ops/admin/src/main",
                        "ops/console/src/main",
                        "ops/cli/src/main",
                        "ops/cluster/src/main",
                        "ops/node/src/main",
                        "ops/setup/src/main")
                .filter(file -> file.toString().endsWith(".java"));
    }

    private static Stream<Path> files(String... roots) {
        List<Path> files = new ArrayList<>();
        for (String root : roots) {
            try (Stream<Path> tree = Files.walk(Repository.resolve(root))) {
                tree.filter(Files::isRegularFile).forEach(files::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files.stream();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
