package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.CommandResult;
import java.util.ArrayList;
import java.util.List;

/** An in-memory replicated state that encodes and decodes every event, as the journal does. */
public final class InMemoryApprovalState implements ApprovalState {
    private final List<ApprovalEvent> events = new ArrayList<>();
    private ChangeRequests state = ChangeRequests.NONE;

    @Override
    public synchronized CommandResult<ApprovalEvent, ApprovalCommand.Fault> submit(ApprovalCommand command) {
        CommandResult<ApprovalEvent, ApprovalCommand.Fault> decision = ApprovalMachine.decide(state, command);
        if (decision instanceof CommandResult.Accepted(List<ApprovalEvent> accepted)) {
            for (ApprovalEvent event : accepted) {
                ApprovalEvent read = ApprovalCodec.decodeEvent(ApprovalCodec.encodeEvent(event));
                events.add(read);
                state = ApprovalMachine.evolve(state, read);
            }
        }
        return decision;
    }

    @Override
    public synchronized ChangeRequests current() {
        return state;
    }

    /** The state that another node would build from the same events. */
    public synchronized ChangeRequests replayed() {
        ChangeRequests replay = ChangeRequests.NONE;
        for (ApprovalEvent event : events) {
            replay = ApprovalMachine.evolve(replay, event);
        }
        return replay;
    }
}
