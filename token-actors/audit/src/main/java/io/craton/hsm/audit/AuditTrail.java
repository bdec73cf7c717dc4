package io.craton.hsm.audit;

import io.craton.hsm.core.audit.AuditEntry;

/**
 * The sink for audit records. If a write returns {@code false}, the record may be missing and the caller must not
 * reveal the result of the operation. Thread-safe.
 */
public interface AuditTrail {
    /** False while records cannot be written; audited operations must not start then. Never blocks. */
    boolean isWritable();

    /** Writes a record and waits until it is on disk. */
    boolean write(AuditEntry entry);

    /** Queues a record to be written within {@link AuditLog#LAG}. Blocks only if the queue is full. */
    boolean writeSoon(AuditEntry entry);
}
