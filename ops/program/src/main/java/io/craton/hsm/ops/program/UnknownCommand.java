package io.craton.hsm.ops.program;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a mistyped command, and suggests the most similar one. */
public final class UnknownCommand {
    private static final int MAX_EDITS = 2;

    /** Longer than the name of any command. */
    private static final int MAX_LENGTH = 40;

    private UnknownCommand() {}

    /**
     * Returns a message, or nothing if the failure has another cause.
     *
     * @param topLevel further top-level commands, which the parser does not know
     */
    public static Optional<String> message(ParameterException failure, Collection<String> topLevel) {
        CommandLine command = failure.getCommandLine();
        if (!(failure instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()
                || command.getSubcommands().isEmpty()) {
            return Optional.empty();
        }
        String typed = unmatched.getUnmatched().getFirst();
        if (!typed.matches("\\w[\\w-]{0," + MAX_LENGTH + "}")) {
            return Optional.empty();
        }
        Stream<String> known = command.getSubcommands().values().stream()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName);
        return Optional.of("unknown command '" + typed + "'"
                + Stream.concat(known, command.getParent() == null ? topLevel.stream() : Stream.empty())
                        .filter(name -> distance(typed, name) <= Math.min(MAX_EDITS, name.length() / 2))
                        .min(Comparator.comparing((String name) -> !repeats(typed, name))
                                .thenComparingInt(name -> distance(typed, name)))
                        .map(name -> "; did you mean '" + name + "'?")
                        .orElse(""));
    }

    /** "reactivate" means "activate", although its opposite "deactivate" is more similar. */
    private static boolean repeats(String typed, String name) {
        return typed.equals("re" + name);
    }

    /** The number of insertions, deletions, replacements and swaps of neighbours that turn one word into the other. */
    private static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
