package io.craton.hsm.keys.attest;

import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.statement.AttestationKeys;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The replicated state that the {@link AttestationService} needs. Methods block at most for their timeout, and throw a
 * {@link Refusal} if the cluster does not answer. Thread-safe.
 */
public interface AttestationStore {
    AttestationKeys read(Duration timeout);

    /** As {@link #read}, for polling: it costs no message while nothing changes. */
    AttestationKeys follow(Duration timeout);

    /** Replaces the keys atomically, and returns them. The function may run several times, and may change nothing. */
    AttestationKeys update(Duration timeout, UnaryOperator<AttestationKeys> change);

    /** The tree over the audit logs of all nodes. */
    AuditTree auditTree(Duration timeout);
}
