package io.craton.hsm.ops.program;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Formats the help of a command as a manual page, with the macros of man(7). */
record ManualPage(int section, String version, LocalDate date) {
    /** The order in which reflection finds options differs from run to run. */
    static final Comparator<OptionSpec> BY_NAME = Comparator.comparing(OptionSpec::longestName);

    String fileName(CommandSpec command) {
        return command.qualifiedName("-") + "." + section;
    }

    /** The commands directly below {@code command} that its help lists. */
    static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .toList();
    }

    /** @param appendix further sections, in roff */
    String text(CommandSpec command, String appendix) {
        String name = command.qualifiedName("-");
        return ".\\\" Generated from the program's commands. Do not edit.\n"
                + ".TH " + escape(name.toUpperCase(Locale.ROOT)) + " " + section + " " + date + " \"Craton HSM "
                + escape(version) + "\" \"Craton HSM Manual\"\n.nh\n.ad l\n"
                + section("NAME", escape(name) + " \\- " + escape(summary(command)) + "\n")
                + section("SYNOPSIS", synopsis(command))
                + section("DESCRIPTION", paragraphs(description(command), ".PP"))
                + section("COMMANDS", commands(command))
                + section("ARGUMENTS", entries(command.positionalParameters()))
                + section("OPTIONS", entries(options(command)))
                + section("NOTES", paragraphs(footer(command), ".PP"))
                + appendix
                + section("SEE ALSO", parents(command));
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
    }

    static List<String> description(CommandSpec command) {
        return lines(command.usageMessage().description());
    }

    /** A footer that is inherited from the program is only on the program's page. */
    static List<String> footer(CommandSpec command) {
        List<String> footer = lines(command.usageMessage().footer());
        CommandSpec root = command.root();
        boolean inherited = command.parent() != null
                && footer.equals(lines(root.usageMessage().footer()));
        return inherited ? List.of() : footer;
    }

    /** Help texts are format strings. */
    static List<String> lines(String[] texts) {
        return String.join("\n", texts)
                .replace("%n", "\n")
                .replace("%%", "%")
                .lines()
                .toList();
    }

    /** The first sentence of the description. */
    static String summary(CommandSpec command) {
        List<String> description = description(command);
        if (description.isEmpty()) {
            throw new IllegalArgumentException(command.qualifiedName() + " has no description");
        }
        return description.getFirst().split("\\.( |$)", 2)[0];
    }

    /** Inherited options are only on the page of the command that declares them. */
    static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.inherited())
                .filter(option -> command.parent() == null || !(option.usageHelp() || option.versionHelp()))
                .sorted(BY_NAME)
                .toList();
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(bold(command.qualifiedName()), "[" + italic("OPTION") + "...]"));
        options(command).stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(label(option)));
        command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .forEach(
                        parameter -> words.add(parameter.required() ? label(parameter) : "[" + label(parameter) + "]"));
        if (!subcommands(command).isEmpty()) {
            words.add(italic("COMMAND"));
        }
        return String.join("\n", words) + "\n";
    }

    private String commands(CommandSpec command) {
        return subcommands(command).stream()
                .map(it -> ".TP\n" + reference(it) + "\n\\&" + escape(summary(it)) + ".\n")
                .collect(Collectors.joining());
    }

    private static String entries(List<? extends ArgSpec> arguments) {
        return arguments.stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> ".TP\n" + label(argument) + "\n" + paragraphs(lines(argument.description()), ".IP"))
                .collect(Collectors.joining());
    }

    private static String label(ArgSpec argument) {
        if (argument instanceof PositionalParamSpec parameter) {
            return italic(parameter.paramLabel()) + (parameter.isMultiValue() ? "..." : "");
        }
        String names = List.of(((OptionSpec) argument).names()).stream()
                .map(ManualPage::bold)
                .collect(Collectors.joining(", "));
        return argument.arity().max() == 0 ? names : names + " " + italic(argument.paramLabel());
    }

    private String parents(CommandSpec command) {
        List<String> references = new ArrayList<>();
        for (CommandSpec parent = command.parent(); parent != null; parent = parent.parent()) {
            references.addFirst(reference(parent));
        }
        return references.isEmpty() ? "" : String.join(",\n", references) + "\n";
    }

    private String reference(CommandSpec command) {
        return bold(command.qualifiedName("-")) + "(" + section + ")";
    }

    /**
     * A line that follows a complete sentence starts a new paragraph. Indented lines, such as examples, stay on lines of
     * their own.
     */
    private static String paragraphs(List<String> lines, String separator) {
        StringBuilder text = new StringBuilder();
        String previous = "";
        for (String line : lines) {
            if (!line.isBlank()) {
                if (line.startsWith(" ")) {
                    text.append(text.isEmpty() ? "" : ".br\n");
                } else if (!text.isEmpty()
                        && (previous.isBlank() || previous.startsWith(" ") || previous.endsWith("."))) {
                    text.append(separator).append('\n');
                }
                text.append("\\&").append(escape(line)).append('\n');
            }
            previous = line;
        }
        return text.toString();
    }

    private static String bold(String text) {
        return "\\fB" + escape(text) + "\\fR";
    }

    private static String italic(String text) {
        return "\\fI" + escape(text) + "\\fR";
    }

    /** Keeps the characters that roff would interpret or beautify, so that commands can be copied from the page. */
    private static String escape(String text) {
        return text.codePoints()
                .mapToObj(point -> switch (point) {
                    case '\\' -> "\\e";
                    case '-' -> "\\-";
                    case '\'' -> "\\(aq";
                    case '"' -> "\\(dq";
                    case '`' -> "\\(ga";
                    case '~' -> "\\(ti";
                    case '^' -> "\\(ha";
                    default -> point < 128 ? Character.toString(point) : String.format("\\[u%04X]", point);
                })
                .collect(Collectors.joining());
    }
}
