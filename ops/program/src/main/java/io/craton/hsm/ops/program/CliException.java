package io.craton.hsm.ops.program;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.fault.Fault;
import java.util.Optional;

/** A command failed. The message is one line for the user and contains no secrets. */
public final class CliException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String kind;
    private final String fault;
    private String approval = "";

    /** @param exitCode one of {@link ExitCode} */
    public CliException(int exitCode, String message) {
        this(exitCode, message, "");
    }

    /** @param kind the problem type that the API returned */
    public CliException(int exitCode, String message, String kind) {
        this(exitCode, message, kind, "");
    }

    /** @param fault the token's return value in the problem; empty if it has none */
    public CliException(int exitCode, String message, String kind, String fault) {
        super(PastedSecrets.masked(message));
        this.fault = fault;
        this.exitCode = exitCode;
        this.kind = kind;
    }

    /** The change was not made, because it waits for the approval with this ID. */
    public static CliException pending(String message, String approval) {
        CliException pending = new CliException(ExitCode.APPROVAL_PENDING, message);
        pending.approval = approval;
        return pending;
    }

    /** The ID of the approval request, if the change waits for one. */
    public Optional<String> approval() {
        return Optional.of(approval).filter(id -> !id.isEmpty());
    }

    /** The same failure in other words. */
    public CliException withMessage(String message) {
        return new CliException(exitCode, message, kind, fault);
    }

    /** Whether the API returned this problem type. */
    public boolean hasKind(String expected) {
        return kind.equals(expected);
    }

    /** Whether the token has no such key. A token that is missing has the same problem type. */
    public boolean isMissingKey() {
        return fault.equals(Fault.OBJECT_HANDLE_INVALID.name());
    }

    /** Whether the command certainly had no effect. */
    public boolean isRefusal() {
        return exitCode == ExitCode.USAGE || exitCode == ExitCode.DENIED || hasKind("conflict") || hasKind("full");
    }

    public int exitCode() {
        return exitCode;
    }
}
