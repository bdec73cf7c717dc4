package io.craton.hsm.ops.approvals;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.approval.ApprovalCodec;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ApprovalMachine;
import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import java.time.Duration;

/** The state of approvals as the cluster agrees on it. Thread-safe. */
public final class AgreedApprovals implements ApprovalState {
    public static final AgreedKind<ChangeRequests, ApprovalEvent> KIND = new AgreedKind<>(
            6,
            "approvals",
            ChangeRequests.NONE,
            ApprovalMachine::evolve,
            new PersistedType<>("approvals.state", ChangeRequests.class, ApprovalCodec::encode, ApprovalCodec::decode),
            new PersistedType<>(
                    "approvals.event", ApprovalEvent.class, ApprovalCodec::encodeEvent, ApprovalCodec::decodeEvent));

    /** Longer than a fail-over takes. */
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    private final AgreedState<ChangeRequests, ApprovalEvent> state;

    public AgreedApprovals(AgreedState<ChangeRequests, ApprovalEvent> state) {
        this.state = state;
    }

    @Override
    public CommandResult<ApprovalEvent, ApprovalCommand.Fault> submit(ApprovalCommand command) {
        try {
            return state.change(PATIENCE, now -> {
                var result = ApprovalMachine.decide(now, command);
                return new Change<>(result.events(), result);
            });
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public ChangeRequests current() {
        try {
            return state.refresh(PATIENCE);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public ChangeRequests recent() {
        try {
            return state.follow(PATIENCE);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }
}
