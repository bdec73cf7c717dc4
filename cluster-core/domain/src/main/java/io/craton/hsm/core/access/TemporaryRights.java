package io.craton.hsm.core.access;

import io.craton.hsm.core.fault.Outcome;
import java.time.Duration;
import java.util.Optional;

/**
 * The rights that approvers have given to applications, and the requests for them (ADR 36). The caller has checked that
 * the application may ask. Methods block, and refuse with NO_MAJORITY if the cluster does not answer. Thread-safe.
 */
public interface TemporaryRights {
    /**
     * Whether a right {@linkplain AccessTerms#mayCover may cover} a call. If none does, this requests one, unless there
     * is a request already. The refusal then has a {@link MissingApproval}.
     */
    Outcome<Outcome.Unit> check(AccessRequest call, Optional<UseId> use);

    /**
     * Commits one use of a right that covers a call, or refuses as {@link #check} does.
     *
     * @param use with its input. The repetition of a recent use is not counted, and is allowed even if that was the last.
     */
    Outcome<Approval> use(AccessRequest call, Optional<UseId> use);

    /** Stores a request, or returns the open and unused one that has the same terms. */
    Outcome<AccessStatus> request(AccessRequest request);

    /**
     * Empty unless the request is for this application.
     *
     * @param wait how long to wait while the request is pending
     */
    Outcome<Optional<AccessStatus>> status(String application, String id, Duration wait);
}
