package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.SessionBuffer;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * The calls that use a node's copies of sessions. If a copy stops before it answers, the session is taken over again
 * and the call is repeated. A call that a real node would tell to retry is not answered.
 */
final class SessionCalls {
    private static final Octets KEY = Octets.ofHex("01");

    private final World world;
    private final Node node;
    private final ApplicationHost host;

    SessionCalls(World world, Node node, ApplicationHost host) {
        this.world = world;
        this.node = node;
        this.host = host;
    }

    void answer(RoamingCall call, Reply reply) {
        answer(call, reply, Optional.empty(), Optional.empty());
    }

    private void answer(
            RoamingCall call, Reply reply, Optional<Receipt> receipt, Optional<CommittedVersion> committed) {
        world.tell(new Message.CallAnswer(call, node.index(), host.incarnation(), reply, receipt, committed));
    }

    private SessionBuffer.Caller caller(RoamingCall call) {
        boolean getsReceipt = call.connectedTo().isPresent() && world.chance(900);
        return new SessionBuffer.Caller(
                call.moves(), call.cause().oldestUnanswered(), getsReceipt ? Optional.of(() -> KEY) : Optional.empty());
    }

    void execute(RoamingCall call, SessionHandle handle, SessionCommand command) {
        host.session(
                call,
                handle,
                here -> here.execute(command, caller(call), answer -> {
                    if (!here.isAheadOf(call)) {
                        answer.ifPresentOrElse(it -> executed(call, here, it), () -> execute(call, handle, command));
                    }
                }),
                fault -> refuse(call, fault));
    }

    private void executed(RoamingCall call, SessionCopy here, SessionBuffer.Answer answer) {
        Reply reply = Reply.of(answer.outcome());
        if (reply instanceof Reply.Done(Result result) && call.connectedTo().isPresent()) {
            ApplicationModel.objectsOf(result)
                    .forEach(object -> world.invariants().handedOut(call, object));
        }
        Optional<Receipt> receipt = answer.receipt()
                .map(it -> new Receipt(here.handle(), it.version(), Octets.wrap(SessionEventCodec.encode(it.event()))));
        world.invariants().tally().receipts += receipt.isPresent() ? 1 : 0;
        answer(call, reply, receipt, Optional.of(here.committedVersion()));
    }

    void restore(RoamingCall call, RoamingCall.Present it) {
        Reply done = new Reply.Done(Result.NOTHING);
        host.session(
                call,
                it.session(),
                here -> here.restore(it.receipts(), lives -> {
                    if (lives) {
                        answer(call, done, Optional.empty(), Optional.of(here.committedVersion()));
                    } else if (!here.isAheadOf(call)) {
                        restore(call, it);
                    }
                }),
                _ -> answer(call, done, Optional.empty(), Optional.of(CommittedVersion.ofEnded(it.session()))));
    }

    /** Answers a logout when the private objects of all these sessions are destroyed. */
    void loggedOut(RoamingCall call, List<SessionCopy> left) {
        if (left.isEmpty()) {
            answer(call, new Reply.Done(Result.NOTHING));
            return;
        }
        SessionCopy next = left.getFirst();
        List<SessionCopy> rest = left.subList(1, left.size());
        if (world.deviates(Deviation.RECEIPTS_OUTLIVE_LOGOUT)
                && next.state().objects().values().stream().noneMatch(StoredObject::isPrivate)) {
            loggedOut(call, rest);
        } else if (isAwaited(call)) {
            next.execute(new SessionCommand.DestroyPrivateObjects(), caller(call), answer -> {
                if (answer.isPresent() && !next.isAheadOf(call)) {
                    loggedOut(call, rest);
                }
            });
        }
    }

    /** An attempt that outlives its logout and the next login would destroy the objects of that login. Not simulated. */
    private boolean isAwaited(RoamingCall call) {
        return world.roamers().stream().anyMatch(roamer -> roamer.isWaitingFor(call));
    }

    /** Answers a search once no crash can undo what it has found in these sessions. */
    void found(RoamingCall call, List<SessionCopy> owners, boolean isUser) {
        Reply found = new Reply.Found(owners.stream()
                .flatMap(owner -> owner.state().objects().values().stream())
                .filter(object -> isUser || !object.isPrivate())
                .map(StoredObject::handle)
                .toList());
        answerOnceCertain(call, owners, found);
    }

    private void answerOnceCertain(RoamingCall call, List<SessionCopy> left, Reply found) {
        if (left.isEmpty()) {
            answer(call, found);
            return;
        }
        left.getFirst().whenCertain(call, lives -> {
            if (lives) {
                answerOnceCertain(call, left.subList(1, left.size()), found);
            }
        });
    }

    void refuse(RoamingCall call, Fault fault) {
        answer(call, new Reply.Refused(fault));
    }
}
