package io.craton.hsm.ops.program;

import io.craton.hsm.core.shares.Share;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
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

    private static final int MAX_BYTES = 1_024;

    private SecretSource() {}

    /**
     * Returns the secret. The caller must wipe it.
     *
     * @param from a file, {@code -} for a line of standard input, {@code fd:N}, or null to prompt
     * @param name the name of the secret in the prompt and in error messages
     * @param option the option that sets {@code from}
     */
    public static char[] read(@Nullable String from, String name, String option) throws CliException {
        if (from == null) {
            return prompt(name, option);
        }
        byte[] bytes = {};
        try {
            if (from.equals("-")) {
                bytes = line(System.in);
            } else {
                if (from.startsWith("fd:") && !from.matches("fd:\\d{1,6}")) {
                    throw new CliException(ExitCode.USAGE, "fd: must be followed by a number");
                }
                Path file = from.startsWith("fd:")
                        ? Path.of("/proc/self/fd", from.substring("fd:".length()))
                        : Path.of(from);
                try (InputStream in = Files.newInputStream(file)) {
                    bytes = line(in);
                }
            }
            return decoded(bytes, name);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, name + " cannot be read from " + from + ": " + FileErrors.reason(e));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** As {@link #read}, in UTF-8. */
    public static byte[] readBytes(@Nullable String from, String name, String option) throws CliException {
        char[] characters = read(from, name, option);
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(characters));
        try {
            return Arrays.copyOf(encoded.array(), encoded.limit());
        } finally {
            Arrays.fill(characters, '\0');
            Arrays.fill(encoded.array(), (byte) 0);
        }
    }

    /** As {@link #read}, but a prompt asks twice, because a mistyped new secret would be lost. */
    public static char[] readNew(@Nullable String from, String name, String option) throws CliException {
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
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(typed));
        boolean isUnfinished = isUnfinishedShare(encoded.array(), encoded.limit());
        Arrays.fill(encoded.array(), (byte) 0);
        char[] more = isUnfinished ? console.readPassword("Rest of the share: ") : null;
        if (more == null || more.length == 0) {
            return typed;
        }
        char[] both = Arrays.copyOf(typed, typed.length + more.length);
        System.arraycopy(more, 0, both, typed.length, more.length);
        Arrays.fill(typed, '\0');
        Arrays.fill(more, '\0');
        return withRestOfShare(console, both);
    }

    /**
     * Reads the first line one byte at a time, so that the rest of the stream remains for the next reader. A share may
     * be wrapped over several lines.
     */
    private static byte[] line(InputStream in) throws IOException, CliException {
        byte[] bytes = new byte[MAX_BYTES + 1];
        int length = 0;
        try {
            int next = in.read();
            while (next >= 0 && (next != '\n' || isUnfinishedShare(bytes, length))) {
                if (length == MAX_BYTES) {
                    throw new CliException(
                            ExitCode.USAGE, "a PIN or password must not be longer than " + MAX_BYTES + " bytes");
                }
                bytes[length++] = (byte) next;
                next = in.read();
            }
            return Arrays.copyOf(bytes, length > 0 && bytes[length - 1] == '\r' ? length - 1 : length);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static boolean isUnfinishedShare(byte[] bytes, int length) {
        byte[] text = Arrays.copyOf(bytes, length);
        try {
            return Share.isUnfinished(text);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private static char[] decoded(byte[] bytes, String name) throws CliException {
        if (bytes.length == 0) {
            throw new CliException(ExitCode.USAGE, name + " is empty");
        }
        try {
            CharBuffer decoded = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            char[] characters = Arrays.copyOf(decoded.array(), decoded.limit());
            Arrays.fill(decoded.array(), '\0');
            return characters;
        } catch (CharacterCodingException e) {
            throw new CliException(ExitCode.USAGE, name + " is not valid UTF-8");
        }
    }
}
