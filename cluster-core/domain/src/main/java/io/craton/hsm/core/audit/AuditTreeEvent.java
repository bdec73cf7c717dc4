package io.craton.hsm.core.audit;

/**
 * An event for the {@link AuditTree}. Any node can append any event, so the tree validates each one and may ignore it.
 */
public sealed interface AuditTreeEvent {
    /** Registers the signing key of a node whose log is not known yet. */
    record Joined(String node, NoteKey key) implements AuditTreeEvent {}

    /** A node has anchored its latest records. */
    record Anchored(Anchor.Signed anchor) implements AuditTreeEvent {}

    /** Proposes the current tree as the next checkpoint to cosign. */
    record Proposed(String origin) implements AuditTreeEvent {}

    /** A node has cosigned the checkpoint of this size. */
    record Cosigned(long size, Checkpoint.Cosignature signature) implements AuditTreeEvent {}

    /** An operator allows a node to start a new log, because its log is broken or its key was lost. */
    record Renewed(String node) implements AuditTreeEvent {}
}
