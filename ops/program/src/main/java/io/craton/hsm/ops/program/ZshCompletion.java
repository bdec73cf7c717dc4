package io.craton.hsm.ops.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates a completion function for zsh, which zsh loads by itself from a file {@code _NAME} in its {@code fpath}. */
final class ZshCompletion {
    private ZshCompletion() {}

    static String of(CommandSpec program) {
        return "#compdef " + program.name() + "\n# Generated from the program's commands. Do not edit.\n"
                + functions(program) + "\n" + function(program) + " \"$@\"\n";
    }

    private static String function(CommandSpec command) {
        return "_" + command.qualifiedName("_") + "_arguments";
    }

    private static String functions(CommandSpec command) {
        List<String> specifications = new ArrayList<>();
        command.options().stream()
                .filter(option -> !option.hidden())
                .sorted(ManualPage.BY_NAME)
                .forEach(option -> {
                    for (String name : option.names()) {
                        specifications.add(option(option, name));
                    }
                });
        List<CommandSpec> subcommands = ManualPage.subcommands(command);
        if (subcommands.isEmpty()) {
            command.positionalParameters()
                    .forEach(parameter ->
                            specifications.add(quote((parameter.isMultiValue() ? "*" : "") + value(parameter))));
        } else {
            specifications.addAll(List.of("': :->command'", "'*:: :->arguments'"));
        }
        StringBuilder text = new StringBuilder("\n" + function(command) + "() {\n"
                + "    local curcontext=$curcontext state state_descr line\n    local -A opt_args\n"
                + "    _arguments -C \\\n        " + String.join(" \\\n        ", specifications) + " && return\n"
                + dispatch(subcommands) + "}\n");
        subcommands.forEach(subcommand -> text.append(functions(subcommand)));
        return text.toString();
    }

    private static String dispatch(List<CommandSpec> subcommands) {
        if (subcommands.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("    local -a choices=(\n");
        subcommands.forEach(it -> text.append("        ")
                .append(quote(it.name() + ":" + ManualPage.summary(it)))
                .append('\n'));
        text.append("    )\n    case $state:$words[1] in\n        command:*) _describe command choices ;;\n");
        subcommands.forEach(it -> text.append("        arguments:" + it.name() + ") " + function(it) + " ;;\n"));
        return text.append("    esac\n").toString();
    }

    private static String option(OptionSpec option, String name) {
        String help = String.join(" ", option.description()).replace("%n", " ").split("\\.( |$)", 2)[0];
        boolean hasValue = option.arity().max() > 0;
        return quote((option.isMultiValue() ? "*" : "") + name + (hasValue && name.startsWith("--") ? "=" : "") + "["
                + escape(help) + "]" + (hasValue ? value(option) : ""));
    }

    private static String value(ArgSpec argument) {
        String label = argument.paramLabel();
        String action = label.contains("FILE") || label.contains("DIR") || label.contains("PATH") ? "_files" : " ";
        Iterable<String> candidates = Objects.requireNonNullElse(argument.completionCandidates(), List.of());
        return ":" + escape(label) + ":"
                + (candidates.iterator().hasNext() ? "(" + String.join(" ", candidates) + ")" : action);
    }

    private static String escape(String text) {
        return text.replaceAll("[\\[\\]:\\\\]", "\\\\$0");
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
