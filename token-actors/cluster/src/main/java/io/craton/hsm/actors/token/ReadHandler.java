package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Answers a token's read requests. Each reply waits for a leadership check that began after the request, so a deposed
 * leader returns nothing stale. It also waits until every revocation that it reveals has taken effect on all nodes.
 * Owned by the token actor; not thread-safe.
 */
final class ReadHandler {

    /** Answers in steps that are under way. They take turns, so each repetition of a slow request delays them all. */
    private static final int MAX_SCANS = 4;

    private final TokenLeader leader;
    private final Revocations revocations;
    private final TokenReader reader;
    private final TokenAdministration administration;
    private final SearchLeases searches;

    private int scans;

    ReadHandler(
            TokenLeader leader,
            Revocations revocations,
            TokenReader reader,
            TokenAdministration administration,
            SearchLeases searches) {
        this.leader = leader;
        this.revocations = revocations;
        this.reader = reader;
        this.administration = administration;
        this.searches = searches;
    }

    void answer(TokenState state, TokenMessage.Read<?> question) {
        switch (question) {
            case TokenMessage.View it ->
                leader.whileLeading(now -> it.replyTo().tell(reader.view(now, it.application())));
            case TokenMessage.FindObjects it ->
                read(
                        it.application(),
                        now -> reader.find(now, it),
                        (_, reply) -> it.replyTo().tell(reply));
            case TokenMessage.FindGranted it ->
                read(
                        it.application(),
                        now -> reader.findGranted(now, it),
                        (_, reply) -> it.replyTo().tell(reply));
            case TokenMessage.LeaseSearch it -> search(state, it);
            case TokenMessage.ReadSession it ->
                leader.read(
                        taken -> taken.isShownTo(it.application()),
                        now -> it.replyTo().tell(reader.session(now, it)));
            case TokenMessage.LeaseObject it -> lease(state, it);
            case TokenMessage.LeaseKeyState it -> lease(it);
            case TokenMessage.AskAboutKeys it
            when it.query() instanceof KeyQuestion.ListDue due
                    && it.by().session().isEmpty() -> inSteps(reader.due(due), it.replyTo());
            // The caller never sees a plan, and the command that follows it checks everything again.
            case TokenMessage.AskAboutKeys it
            when it.query() instanceof KeyQuestion.PlanSuccessor ->
                it.replyTo().tell(reader.keys(state, it).reply());
            case TokenMessage.AskAboutKeys it -> keys(it);
            case TokenMessage.LookUp it ->
                it.by().session().ifPresentOrElse(session -> lookUp(state, it, session), () -> keys(it.plain()));
            case TokenMessage.LendKey it ->
                leader.read(
                        taken -> taken.isShownTo(it.application(), it.key()),
                        now -> it.replyTo().tell(reader.lend(now, it)));
            case TokenMessage.RenewLease it ->
                whileLeadingForLease(
                        it.node(),
                        it.heldStamp(),
                        it.replyTo(),
                        now -> it.replyTo().tell(reader.renew(now, it)));
            case TokenMessage.ReadBusiest it -> inSteps(administration.busiest(it), it.replyTo());
            case TokenMessage.Administrative<?> it ->
                leader.whileLeading(now -> it.replyTo().tell(administration.answer(now, it)));
        }
    }

    /**
     * An existing object is sent immediately to a node that has a lease. That is safe: the node accepts it only under a
     * lease of this term and stamp, and no revocation completes while that lease is valid. Reporting a missing object
     * and granting a lease need a leadership check.
     */
    private void lease(TokenState state, TokenMessage.LeaseObject it) {
        Predicate<Revocation> shown = taken -> taken.isShownTo(it.application(), it.object());
        if (leader.defers(shown, later -> answer(later, it))) {
            return;
        }
        TokenReply reply = reader.object(state, it);
        if (!it.needsLease() && reply instanceof TokenReply.LeasedObject) {
            it.replyTo().tell(reply);
        } else {
            whileLeadingForLease(it.node(), it.heldStamp(), it.replyTo(), now -> {
                if (!leader.defers(shown, later -> answer(later, it))) {
                    it.replyTo().tell(reader.lease(now, it));
                }
            });
        }
    }

    /** What exists is sent immediately, for the same reason. */
    private void lookUp(TokenState state, TokenMessage.LookUp it, Requester.InSession session) {
        reader.lookUp(state, it, session)
                .ifPresentOrElse(found -> tellNow(session, found, it, it.replyTo()), () -> keys(it.plain()));
    }

    /** Answers without a leadership check. */
    private void tellNow(
            Requester.InSession session,
            TokenReader.Read found,
            TokenMessage.Read<?> question,
            ActorRef<TokenReply> replyTo) {
        if (!defers(session.application(), found, later -> answer(later, question))) {
            replyTo.tell(found.reply());
        }
    }

    private void keys(TokenMessage.AskAboutKeys it) {
        Consumer<TokenState> tell =
                now -> it.replyTo().tell(reader.keys(now, it).reply());
        if (it.query() instanceof KeyQuestion.ReadState(ObjectHandle key)) {
            leader.read(taken -> taken.concerns(key), tell);
        } else if (it.by().session().isPresent()) {
            read(
                    it.by().session().get().application(),
                    now -> reader.keys(now, it),
                    (_, reply) -> it.replyTo().tell(reply));
        } else {
            leader.whileLeading(tell);
        }
    }

    /** Like {@link TokenLeader#read}, for a search or lookup. Only its result shows which revocations it reveals. */
    private void read(
            ApplicationId application,
            Function<TokenState, TokenReader.Read> search,
            BiConsumer<TokenState, TokenReply> then) {
        leader.whileLeading(now -> onceSettled(now, application, search, then));
    }

    private void onceSettled(
            TokenState state,
            ApplicationId application,
            Function<TokenState, TokenReader.Read> search,
            BiConsumer<TokenState, TokenReply> then) {
        TokenReader.Read result = search.apply(state);
        if (!defers(application, result, later -> onceSettled(later, application, search, then))) {
            then.accept(state, result.reply());
        }
    }

    private boolean defers(ApplicationId application, TokenReader.Read result, Consumer<TokenState> again) {
        return leader.defers(revocations.shownBy(result.readSet(), application), again);
    }

    private void lease(TokenMessage.LeaseKeyState it) {
        whileLeadingForLease(it.node(), it.heldStamp(), it.replyTo(), now -> {
            if (!leader.defers(taken -> taken.concerns(it.key()), later -> answer(later, it))) {
                it.replyTo().tell(reader.lease(now, it));
            }
        });
    }

    /**
     * A node that has a search lease is answered immediately. That is safe: the node accepts the answer only if its
     * lease from this actor was valid at the request, and no successor changes an object or a login before that lease
     * ends. A refusal and a new lease need a leadership check.
     */
    private void search(TokenState state, TokenMessage.LeaseSearch it) {
        TokenMessage.FindObjects first = new TokenMessage.FindObjects(
                it.application(), it.session(), it.wanted(), FoundObjects.START, it.limit(), it.replyTo());
        if (it.needsLease() || !searches.mayGrant(it) || !state.hasSession(it.application(), it.session())) {
            read(it.application(), now -> reader.find(now, first), (now, reply) -> searched(now, it, reply, true));
            return;
        }
        TokenReader.Read found = reader.find(state, first);
        if (!defers(it.application(), found, later -> answer(later, it))) {
            searched(state, it, found.reply(), false);
        }
    }

    /** Repeats a step until it has the reply. Other requests are handled in between. */
    private void inSteps(Function<TokenState, Optional<TokenReply>> step, ActorRef<TokenReply> replyTo) {
        leader.whileLeading(now -> {
            if (scans == MAX_SCANS) {
                Busy.tell(replyTo);
            } else {
                scans++;
                nextStep(now, step, replyTo);
            }
        });
    }

    private void nextStep(
            TokenState state, Function<TokenState, Optional<TokenReply>> step, ActorRef<TokenReply> replyTo) {
        Optional<TokenReply> reply = step.apply(state);
        if (reply.isPresent()) {
            scans--;
            replyTo.tell(reply.get());
        } else {
            leader.next(now -> nextStep(now, step, replyTo));
        }
    }

    private void searched(TokenState state, TokenMessage.LeaseSearch it, TokenReply reply, boolean isConfirmed) {
        if (reply instanceof TokenReply.Found(List<ObjectHandle> objects) && searches.mayGrant(it)) {
            it.replyTo().tell(searches.grant(it, objects, isConfirmed, () -> reader.expires(state, objects)));
        } else {
            it.replyTo().tell(reply);
        }
    }

    /**
     * A leadership check for a lease request, which only a voter may make. Membership is read before the leadership
     * check, which succeeds only once that membership is committed, so every later leader knows the node. A node that
     * may not have a lease is told to retry.
     */
    private void whileLeadingForLease(
            String node, long heldStamp, ActorRef<TokenReply> replyTo, Consumer<TokenState> action) {
        if (revocations.mayGrant(node, heldStamp)) {
            leader.whileLeading(action);
        } else {
            Busy.tell(replyTo);
        }
    }
}
