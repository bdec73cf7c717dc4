package io.craton.hsm.ops.route;

import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.fault.Refusal;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The approvals with which a call has passed the {@code ApprovalGate}. If the state that a change modifies determines how
 * many it needs, its handler checks them again in the commit.
 *
 * @param approved what the approvers were told; empty if there were none
 * @param keyUse present if they are also enough for using a key that demands approval
 */
public record GivenApprovals(int approvals, Optional<ChangeSummary> approved, Optional<Approval> keyUse) {
    static final GivenApprovals NONE = new GivenApprovals(0, Optional.empty(), Optional.empty());

    /** The refusal of a change that its clearance does not cover. */
    public static final String OVERTAKEN =
            "Nothing was changed: another change came first, and this one now needs a new approval. Repeat the"
                    + " request.";

    /** Refuses an approved call that would now do something else than its approvers were told. */
    public void requireAsApproved(Supplier<ChangeSummary> change) {
        approved.ifPresent(told -> {
            ChangeSummary now = change.get();
            if (now.mayBeReworded() ? !now.basis().equals(told.basis()) : !now.equals(told)) {
                throw Refusal.conflict(OVERTAKEN);
            }
        });
    }
}
