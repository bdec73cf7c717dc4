package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SessionHandle;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles administrative requests for one node. Permissions are checked on the requesting node, which knows the
 * operator.
 */
final class AdminActor {
    private static final Logger LOG = LoggerFactory.getLogger(AdminActor.class);

    private final NodeFacts node;
    private final Function<SessionHandle, Optional<SessionIndicator>> indicators;
    private final PollingPace pace;

    private AdminActor(
            NodeFacts node, Function<SessionHandle, Optional<SessionIndicator>> indicators, PollingPace pace) {
        this.node = node;
        this.indicators = indicators;
        this.pace = pace;
    }

    static Behavior<AdminMessage> create(
            NodeFacts node, Function<SessionHandle, Optional<SessionIndicator>> indicators, PollingPace pace) {
        AdminActor actor = new AdminActor(node, indicators, pace);
        return Behaviors.receiveMessage(message -> {
            actor.handle(message);
            return Behaviors.same();
        });
    }

    private void handle(AdminMessage message) {
        switch (message) {
            case AdminMessage.DescribeNode(var replyTo) -> replyTo.tell(new AdminReply.Described(node.describe()));
            case AdminMessage.StatusChanged() -> pace.changed();
            case AdminMessage.ReadIndicators(var sessions, var replyTo) ->
                replyTo.tell(new AdminReply.Indicators(sessions.stream()
                        .map(indicators)
                        .flatMap(Optional::stream)
                        .toList()));
            case AdminMessage.TransferLeadership(String group, String toNode, var replyTo) ->
                answer(node.transferLeadership(group, toNode), replyTo);
            case AdminMessage.AddNode(NewNode added, var replyTo) -> tell(node.addNode(added), replyTo);
            case AdminMessage.RemoveNode(String removed, boolean force, var replyTo) ->
                tell(node.removeNode(removed, force), replyTo);
            case AdminMessage.Drain(boolean draining, var replyTo) -> answer(node.drain(draining), replyTo);
        }
    }

    private static void tell(CompletionStage<MembersAnswer> work, ActorRef<AdminReply> replyTo) {
        var _ = work.whenComplete((answer, failure) -> {
            if (failure != null) {
                LOG.warn("a membership change failed: {}", failure.toString());
            }
            replyTo.tell(new AdminReply.Members(
                    failure == null
                            ? answer
                            : MembersAnswer.unavailable(
                                    "the membership change failed; see the log of the leader of meta")));
        });
    }

    private static void answer(CompletionStage<Outcome<Outcome.Unit>> work, ActorRef<AdminReply> replyTo) {
        var _ = work.whenComplete((outcome, failure) -> {
            if (failure != null) {
                LOG.warn("an operator's request failed: {}", failure.toString());
                replyTo.tell(new AdminReply.Refused(Fault.DEVICE_ERROR));
                return;
            }
            replyTo.tell(
                    switch (outcome) {
                        case Outcome.Done<Outcome.Unit> _ -> new AdminReply.Done();
                        case Outcome.Refused<Outcome.Unit>(Fault fault, var _) -> new AdminReply.Refused(fault);
                    });
        });
    }
}
