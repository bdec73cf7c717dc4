package io.craton.hsm.ops.program;

import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.shares.Share;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads a PIN or password from a file, standard input, a file descriptor or a prompt without echo. Secrets are never
 * taken from the command line.
 */
public final class SecretSource {
    /** The end of the help text of every option that takes a secret. */
    public static final String HELP = " from FILE instead of prompting.";

    private static final int MAX_CHARS = 1_024;

    /** Precedes the source of a secret that version 1.0.0 has read with characters that nobody can type. */
    private static final String RAW = "raw:";

    private SecretSource() {}

    /**
     * Returns the secret. The caller must wipe it.
     *
     * @param from a file, {@code -} for a line of standard input, {@code fd:N}, or null to prompt. After {@code raw:},
     *     the line may contain any character
     * @param name the name of the secret in the prompt and in error messages
     * @param option the option that sets {@code from}
     */
    public static char[] read(@Nullable String from, String name, String option) throws CliException {
        if (from == null) {
            return prompt(name, option);
        }
        boolean isRaw = from.startsWith(RAW);
        String source = isRaw ? from.substring(RAW.length()) : from;
        char[] secret = entry(source, name, option);
        if (secret.length == 0) {
            throw new CliException(ExitCode.USAGE, name + " is empty");
        }
        try {
            return isRaw ? secret : TextInput.requireTypable(secret);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    name + " cannot be read from " + source + ": " + e.getMessage()
                            + ". If version 1.0.0 has set it from this file, use " + option + " " + RAW + source);
        }
    }

    private static char[] entry(String source, String name, String option) throws CliException {
        if (source.equals("-")) {
            try {
                return entry(TextInput.standardInput());
            } catch (IOException e) {
                throw new CliException(ExitCode.USAGE, name + " cannot be read from standard input: " + e.getMessage());
            }
        }
        if (source.startsWith("fd:") && !source.matches("fd:\\d{1,6}")) {
            throw new CliException(ExitCode.USAGE, "fd: must be followed by a number");
        }
        Path file =
                source.startsWith("fd:") ? Path.of("/proc/self/fd", source.substring("fd:".length())) : Path.of(source);
        try (InputStream in = Files.newInputStream(file)) {
            return entry(TextInput.lines(in));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, name + " cannot be read from " + FileErrors.describeSecret(option, file, e));
        }
    }

    /** Reads one line, and the further lines of a share that is wrapped. An empty line ends it. */
    private static char[] entry(TextInput input) throws IOException {
        char[] secret = input.line(MAX_CHARS);
        try {
            while (isUnfinishedShare(secret)) {
                char[] more = input.line(MAX_CHARS - secret.length);
                if (more.length == 0) {
                    break;
                }
                secret = joined(secret, more);
            }
            return secret.clone();
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    /** As {@link #read}, in UTF-8. */
    public static byte[] readBytes(@Nullable String from, String name, String option) throws CliException {
        return Utf8.encodeAndWipe(read(from, name, option));
    }

    /** As {@link #read}, but a prompt asks twice, because a mistyped new secret would be lost. */
    public static char[] readNew(@Nullable String from, String name, String option) throws CliException {
        if (from != null && from.startsWith(RAW)) {
            throw new CliException(ExitCode.USAGE, option + " takes " + RAW + " only for a secret that is already set");
        }
        char[] first = read(from, name, option);
        if (from != null) {
            return first;
        }
        char[] second = {};
        try {
            second = prompt(name + " (again)", option);
            if (!Arrays.equals(first, second)) {
                throw new CliException(ExitCode.USAGE, "the two entries differ");
            }
            return first.clone();
        } finally {
            Arrays.fill(first, '\0');
            Arrays.fill(second, '\0');
        }
    }

    private static char[] prompt(String name, String option) throws CliException {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CliException(
                    ExitCode.USAGE, name + " is required, but there is no terminal to prompt on: use " + option);
        }
        char[] typed = console.readPassword("%s: ", name);
        if (typed == null || typed.length == 0) {
            throw new CliException(ExitCode.USAGE, name + " was not entered");
        }
        return withRestOfShare(console, typed);
    }

    /** The further lines of a pasted share would otherwise go to the shell. An empty line ends the entry. */
    private static char[] withRestOfShare(Console console, char[] typed) {
        char[] more = isUnfinishedShare(typed) ? console.readPassword("Rest of the share: ") : null;
        return more == null || more.length == 0 ? typed : withRestOfShare(console, joined(typed, more));
    }

    /** Wipes both parts. */
    private static char[] joined(char[] first, char[] second) {
        char[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        Arrays.fill(first, '\0');
        Arrays.fill(second, '\0');
        return both;
    }

    private static boolean isUnfinishedShare(char[] secret) {
        byte[] text = Utf8.encodeAndWipe(secret.clone());
        try {
            return Share.isUnfinished(text);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }
}
