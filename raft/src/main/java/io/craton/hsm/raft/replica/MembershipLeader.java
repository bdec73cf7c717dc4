package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.membership.MembershipStep;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.jspecify.annotations.Nullable;

/** Adapts the leader's replica for {@link MembershipStep}. */
record MembershipLeader(GroupReplica replica) implements MembershipStep.Leader {
    @Override
    public GroupId group() {
        return replica.group();
    }

    @Override
    public String self() {
        return replica.self();
    }

    @Override
    public void require() {
        replica.requireReadyLeader();
    }

    @Override
    public boolean propose(SetConfigurationRequest.Arguments arguments, Duration deadline) {
        RaftClientReply reply;
        try {
            reply = replica.setConfiguration(arguments).copy().get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            JournalException failure = Failures.journal(e.getCause());
            return retried(failure.getCause(), failure);
        } catch (TimeoutException | InterruptedException e) {
            throw timedOut(e);
        }
        return reply.isSuccess() || retried(reply.getException(), replica.refused(reply));
    }

    /**
     * Returns false after a conflict with another change, so that the step is retried. Throws for any other failure.
     */
    private boolean retried(@Nullable Throwable cause, JournalException failure) {
        return switch (cause) {
            case ReconfigurationInProgressException _, SetConfigurationException _ -> false;
            case ReconfigurationTimeoutException _ ->
                throw new JournalException.Unavailable(group() + ": the node to be added does not answer");
            case null, default -> throw failure;
        };
    }

    @Override
    public void transferTo(String name, Duration deadline) {
        Future<Void> transfer = replica.transferLeadership(RaftPeerId.valueOf(name), deadline);
        try {
            transfer.get(deadline.toMillis() + 1_000, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Failures.journal(e.getCause());
        } catch (TimeoutException | InterruptedException e) {
            throw timedOut(e);
        }
    }

    private JournalException timedOut(Exception cause) {
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        return new JournalException.Unavailable(
                group() + ": the change was not committed before the deadline; repeat the request to complete it");
    }
}
