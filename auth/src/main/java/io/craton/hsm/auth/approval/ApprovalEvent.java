package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import java.util.List;

/** A change of the approval state. It is persisted and replicated before it is acknowledged. */
public sealed interface ApprovalEvent {
    record ApprovalRequested(String id, ChangeRequest request) implements ApprovalEvent {}

    record Approved(String id, OperatorId by, long atMillis) implements ApprovalEvent {}

    record Progressed(String id, Progress to) implements ApprovalEvent {}

    record Used(String id) implements ApprovalEvent {}

    /** Follows {@link Used}, unless the use repeats an earlier one. */
    record UseNoted(String id, RecentUses.Use use, boolean isRepeated) implements ApprovalEvent {}

    record Witnessed(List<Long> runs) implements ApprovalEvent {
        public Witnessed {
            runs = List.copyOf(runs);
        }
    }

    record Forgotten(List<String> ids) implements ApprovalEvent {
        public Forgotten {
            ids = List.copyOf(ids);
        }
    }
}
