package io.craton.hsm.ops.cli;

/** A command failed. The message is one line for the user and contains no secrets. */
public final class CliException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String kind;

    /** @param exitCode one of {@link io.craton.hsm.ops.program.ExitCode} */
    CliException(int exitCode, String message) {
        this(exitCode, message, "");
    }

    /** @param kind the problem type that the API returned */
    CliException(int exitCode, String message, String kind) {
        super(message);
        this.exitCode = exitCode;
        this.kind = kind;
    }

    /** Whether the API returned this problem type. */
    boolean hasKind(String expected) {
        return kind.equals(expected);
    }

    public int exitCode() {
        return exitCode;
    }
}
