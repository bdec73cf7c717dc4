package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.Console;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --yes} of a command that cannot be undone. Without it, the command asks on the terminal. */
public final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation. Required in scripts.")
    private boolean given;

    /** Says what a command would do. It may call the API. */
    @FunctionalInterface
    public interface Consequence {
        String words() throws CliException;
    }

    /** Returns if the user agrees. {@code consequence} is one or more sentences, and is not called with --yes. */
    public void require(Consequence consequence) throws CliException {
        if (!given) {
            Console console = System.console();
            ask(
                    PlainText.of(consequence.words()),
                    console == null || !console.isTerminal()
                            ? Optional.empty()
                            : Optional.of(question -> orEmpty(console.readLine("%s", question))));
        }
    }

    /** @param terminal shows a question and returns the answer */
    static void ask(String consequence, Optional<UnaryOperator<String>> terminal) throws CliException {
        if (terminal.isEmpty()) {
            throw new CliException(ExitCode.USAGE, consequence + " Nothing was changed. To confirm, add --yes.");
        }
        String answer =
                terminal.get().apply(consequence + " Continue? [y/N] ").strip().toLowerCase(Locale.ROOT);
        if (!answer.equals("y") && !answer.equals("yes")) {
            throw new CliException(ExitCode.FAILED, "cancelled; nothing was changed");
        }
    }

    private static String orEmpty(@Nullable String line) {
        return line == null ? "" : line;
    }
}
