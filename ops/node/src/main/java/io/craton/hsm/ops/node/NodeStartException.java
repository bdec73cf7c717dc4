package io.craton.hsm.ops.node;

import java.net.BindException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;

/** A node could not start. The message is one line that describes the problem and contains no secrets. */
public final class NodeStartException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean removal;

    public NodeStartException(String line) {
        this(line, false);
    }

    private NodeStartException(String line, boolean removal) {
        super(line);
        this.removal = removal;
    }

    public NodeStartException(String line, Throwable cause) {
        super(line, cause);
        this.removal = false;
    }

    /** The node was removed from its cluster, so restarting it does not help. */
    static NodeStartException removal(String line) {
        return new NodeStartException(line, true);
    }

    public boolean isRemoval() {
        return removal;
    }

    /**
     * Whether a retry may succeed: an address could not be resolved or bound, or an operation timed out. All other
     * failures, such as a wrong key or a damaged file, are permanent and stop the node at once.
     */
    public boolean isTemporary() {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException
                    || cause instanceof UnknownHostException
                    || cause instanceof TimeoutException) {
                return true;
            }
        }
        return false;
    }
}
