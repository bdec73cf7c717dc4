package io.craton.hsm.audit;

/**
 * A problem with a node's audit log.
 *
 * @param message describes the problem and what to do about it
 */
public record AuditProblem(Kind kind, String node, String message) {
    public enum Kind {
        /** The log cannot be written, or is not intact. */
        FAULT,
        /** The node anchors nothing. This is expected if it was removed from the cluster. */
        SILENT,
        /** Records will be deleted, or the log will fill the disk. */
        FILLING
    }
}
