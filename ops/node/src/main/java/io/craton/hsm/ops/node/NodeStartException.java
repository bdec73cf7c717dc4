package io.craton.hsm.ops.node;

import java.net.BindException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;

/** A node could not start. The message is one line that describes the problem and contains no secrets. */
public final class NodeStartException extends Exception {
    private static final long serialVersionUID = 1L;

    private enum Kind {
        FAILURE,
        TEMPORARY,
        REMOVAL
    }

    private final Kind kind;

    public NodeStartException(String line) {
        this(line, Kind.FAILURE);
    }

    private NodeStartException(String line, Kind kind) {
        super(line);
        this.kind = kind;
    }

    public NodeStartException(String line, Throwable cause) {
        super(line, cause);
        this.kind = Kind.FAILURE;
    }

    /** The node was removed from its cluster, so restarting it does not help. */
    static NodeStartException removal(String line) {
        return new NodeStartException(line, Kind.REMOVAL);
    }

    static NodeStartException temporary(String line) {
        return new NodeStartException(line, Kind.TEMPORARY);
    }

    public boolean isRemoval() {
        return kind == Kind.REMOVAL;
    }

    /**
     * Whether a retry may succeed: an address could not be resolved or bound, an operation timed out, or the disk
     * is full. All other failures, such as a wrong key, are permanent and stop the node at once.
     */
    public boolean isTemporary() {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException
                    || cause instanceof UnknownHostException
                    || cause instanceof TimeoutException
                    || String.valueOf(cause.getMessage()).contains("No space left on device")) {
                return true;
            }
        }
        return kind == Kind.TEMPORARY;
    }
}
