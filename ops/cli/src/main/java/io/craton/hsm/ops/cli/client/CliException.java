package io.craton.hsm.ops.cli.client;

import io.craton.hsm.ops.program.ExitCode;

/** A command failed. The message is one line for the user and contains no secrets. */
public final class CliException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String kind;

    /** @param exitCode one of {@link io.craton.hsm.ops.program.ExitCode} */
    public CliException(int exitCode, String message) {
        this(exitCode, message, "");
    }

    /** @param kind the problem type that the API returned */
    public CliException(int exitCode, String message, String kind) {
        super(message);
        this.exitCode = exitCode;
        this.kind = kind;
    }

    /** The same failure in other words. */
    public CliException withMessage(String message) {
        return new CliException(exitCode, message, kind);
    }

    /** Whether the API returned this problem type. */
    public boolean hasKind(String expected) {
        return kind.equals(expected);
    }

    /** Whether the command certainly had no effect. */
    public boolean isRefusal() {
        return exitCode == ExitCode.USAGE || exitCode == ExitCode.DENIED || hasKind("conflict") || hasKind("full");
    }

    public int exitCode() {
        return exitCode;
    }
}
