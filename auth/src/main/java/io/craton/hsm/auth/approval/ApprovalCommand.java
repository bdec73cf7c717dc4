package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.id.SlotId;
import java.util.List;
import java.util.Optional;

/**
 * A command for the replicated approval state. The caller supplies the time ({@code atMillis}, since the epoch) and the
 * random ids.
 */
public sealed interface ApprovalCommand {
    /** @param request must be open and have no approvals */
    record Ask(String id, ChangeRequest request) implements ApprovalCommand {}

    record Approve(long atMillis, String id, OperatorId by) implements ApprovalCommand {}

    record Deny(long atMillis, String id, OperatorId by) implements ApprovalCommand {}

    /**
     * Claims the request before it is executed. Only one of several competing claims is accepted.
     *
     * @param run identifies this attempt
     */
    record Begin(long atMillis, String id, String run) implements ApprovalCommand {}

    /** @param done false if the change was refused and had no effect; the approvals then remain valid */
    record Finish(long atMillis, String id, String run, boolean done) implements ApprovalCommand {}

    /**
     * Takes one use from a temporary right. It is never given back.
     *
     * @param run of the node that asks
     * @param use with its input; the repetition of a recent one takes nothing
     */
    record Use(long atMillis, String id, long run, Optional<UseId> use) implements ApprovalCommand {}

    /**
     * Makes these runs of nodes the {@linkplain ChangeRequests#witnesses witnesses}. All rights end unless one of them was
     * a witness before.
     */
    record Witness(List<Long> running) implements ApprovalCommand {}

    /** A token is deleted. Its requests then concern the whole cluster, so the next team in its slot does not see them. */
    record Disown(SlotId token) implements ApprovalCommand {}

    /** Sent periodically. Marks expired requests and deletes old ones. */
    record Sweep(long atMillis) implements ApprovalCommand {}

    /** Why a command is refused. */
    enum Fault {
        /** The request does not exist or was deleted. */
        UNKNOWN,
        /** The request was denied, has expired, or is being or has been executed. */
        ENDED,
        /** Operators cannot approve their own requests. */
        OWN_REQUEST,
        /** The request does not have enough approvals. */
        NOT_APPROVED,
        /** The node has started since the witnesses were recorded. */
        NO_WITNESS,
        /** The id was used before, or {@linkplain ChangeRequests#insteadOf another request} takes the place of this one. */
        DUPLICATE,
        /** The operator, the application or the cluster has reached the limit of open requests. */
        FULL
    }
}
