package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.NotLeader;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Answers a token's read requests. Each reply waits for a leadership check that began after the request, so a deposed
 * leader returns nothing stale. It also waits until every revocation that it reveals has taken effect on all nodes.
 * Owned by the token actor; not thread-safe.
 */
final class ReadHandler {
    private static final Duration CHECK_AGAIN = Duration.ofMillis(500);

    /** Answers in steps that are under way. Nodes repeat slow requests, which must not pile up. */
    private static final int MAX_SCANS = 4;

    private final ActorContext<TokenMessage> context;
    private final Consensus consensus;
    private final int group;
    private final long term;
    private final TokenReader reader;
    private final TokenAdministration administration;
    private final Revocations revocations;
    private final SearchLeases searches;
    private final SearchPace pace = new SearchPace();
    private int scans;

    ReadHandler(
            ActorContext<TokenMessage> context,
            Consensus consensus,
            int group,
            long term,
            TokenReader reader,
            TokenAdministration administration,
            Revocations revocations,
            SearchLeases searches) {
        this.context = context;
        this.consensus = consensus;
        this.group = group;
        this.term = term;
        this.reader = reader;
        this.administration = administration;
        this.revocations = revocations;
        this.searches = searches;
    }

    void answer(TokenState state, TokenMessage.Question question) {
        switch (question) {
            case TokenMessage.View it -> whileLeading(now -> it.replyTo().tell(reader.view(now, it.application())));
            case TokenMessage.FindObjects it ->
                whenGone(
                        taken -> taken.isShownBySearch(it.application()),
                        now -> paced(it.application(), it.replyTo(), () -> reader.find(now, it)));
            case TokenMessage.FindGranted it ->
                whenGone(
                        taken -> taken.isShownBySearch(it.search().application()),
                        now -> paced(it.search().application(), it.replyTo(), () -> reader.findGranted(now, it)));
            case TokenMessage.LeaseSearch it -> search(state, it);
            case TokenMessage.ReadSession it ->
                whenGone(
                        taken -> taken.isShownTo(it.application()),
                        now -> it.replyTo().tell(reader.session(now, it)));
            case TokenMessage.LeaseObject it -> lease(state, it);
            case TokenMessage.LeaseKeyState it -> lease(it);
            case TokenMessage.AskAboutKeys it
            when it.query() instanceof KeyQuestion.ListDue due
                    && it.by().session().isEmpty() -> inSteps(reader.due(due), it.replyTo());
            case TokenMessage.AskAboutKeys it -> keys(it);
            case TokenMessage.LookUp it ->
                it.by().session().ifPresentOrElse(session -> lookUp(state, it, session), () -> keys(it.search()));
            case TokenMessage.LendKey it ->
                whenGone(
                        taken -> taken.isShownTo(it.application(), it.key()),
                        now -> it.replyTo().tell(reader.lend(now, it)));
            case TokenMessage.RenewLease it ->
                whileLeadingForVoter(
                        it.node(), it.replyTo(), now -> it.replyTo().tell(reader.renew(now, it)));
            case TokenMessage.ReadBusiest it -> inSteps(administration.busiest(it), it.replyTo());
            case TokenMessage.Administrative it ->
                whileLeading(now -> it.replyTo().tell(administration.answer(now, it)));
        }
    }

    /**
     * An existing object is sent immediately to a node that has a lease. That is safe: the node accepts it only under a
     * lease of this term and stamp, and no revocation completes while that lease is valid. Reporting a missing object
     * and granting a lease need a leadership check.
     */
    private void lease(TokenState state, TokenMessage.LeaseObject it) {
        Predicate<Revocation> shown = taken -> taken.isShownTo(it.application(), it.object());
        if (revocations.defers(shown, () -> context.getSelf().tell(it))) {
            return;
        }
        TokenReply reply = reader.object(state, it);
        if (!it.needsLease() && reply instanceof TokenReply.LeasedObject) {
            it.replyTo().tell(reply);
        } else {
            whileLeadingForVoter(it.node(), it.replyTo(), now -> {
                if (!revocations.defers(shown, () -> context.getSelf().tell(it))) {
                    it.replyTo().tell(reader.lease(now, it));
                }
            });
        }
    }

    /** What exists is sent immediately, for the same reason. */
    private void lookUp(TokenState state, TokenMessage.LookUp it, Requester.InSession session) {
        if (!revocations.defers(
                taken -> taken.isShownBySearch(session.application()),
                () -> context.getSelf().tell(it))) {
            withinPace(
                    session.application(),
                    it.replyTo(),
                    () -> reader.lookUp(state, it, session)
                            .ifPresentOrElse(it.replyTo()::tell, () -> keys(it.search())));
        }
    }

    private void keys(TokenMessage.AskAboutKeys it) {
        Optional<ApplicationId> application = it.by().session().map(Requester.InSession::application);
        whenGone(
                taken -> it.query() instanceof KeyQuestion.ReadState(ObjectHandle key)
                        ? taken.concerns(key)
                        : application.filter(taken::isShownBySearch).isPresent(),
                now -> application.ifPresentOrElse(
                        asking -> paced(asking, it.replyTo(), () -> reader.keys(now, it)),
                        () -> it.replyTo().tell(reader.keys(now, it))));
    }

    private void lease(TokenMessage.LeaseKeyState it) {
        whileLeadingForVoter(it.node(), it.replyTo(), now -> {
            if (!revocations.defers(
                    taken -> taken.concerns(it.key()), () -> context.getSelf().tell(it))) {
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
        Predicate<Revocation> shown = taken -> taken.isShownBySearch(it.application());
        if (it.needsLease() || !searches.mayGrant() || !state.hasSession(it.application(), it.session())) {
            whenGone(shown, now -> paced(it.application(), it.replyTo(), () -> searched(now, it, true)));
        } else if (!revocations.defers(shown, () -> context.getSelf().tell(it))) {
            paced(it.application(), it.replyTo(), () -> searched(state, it, false));
        }
    }

    /** Repeats a step until it has the reply. Other messages are handled in between. */
    private void inSteps(Function<TokenState, Optional<TokenReply>> step, ActorRef<TokenReply> replyTo) {
        whileLeading(now -> {
            if (scans == MAX_SCANS) {
                askAgain(replyTo);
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
            context.getSelf().tell(new TokenMessage.Internal.Continue(now -> nextStep(now, step, replyTo)));
        }
    }

    private void paced(ApplicationId application, ActorRef<TokenReply> replyTo, Supplier<TokenReply> search) {
        withinPace(application, replyTo, () -> replyTo.tell(search.get()));
    }

    private void withinPace(ApplicationId application, ActorRef<TokenReply> replyTo, Runnable search) {
        long startNanos = System.nanoTime();
        if (!pace.admits(application.owner(), startNanos)) {
            askAgain(replyTo);
            return;
        }
        search.run();
        pace.searched(application.owner(), startNanos, System.nanoTime());
    }

    private TokenReply searched(TokenState state, TokenMessage.LeaseSearch it, boolean isConfirmed) {
        TokenReply reply = reader.find(
                state,
                new TokenMessage.FindObjects(
                        it.application(), it.session(), it.wanted(), FoundObjects.START, it.limit(), it.replyTo()));
        return reply instanceof TokenReply.Found found && searches.mayGrant()
                ? searches.grant(it, found.objects(), isConfirmed, () -> reader.expires(state, found.objects()))
                : reply;
    }

    /**
     * Like {@link #whileLeading}, and also waits until the revocations that {@code shown} selects have taken effect.
     */
    private void whenGone(Predicate<Revocation> shown, Consumer<TokenState> answer) {
        whileLeading(now -> {
            if (!revocations.defers(shown, () -> whenGone(shown, answer))) {
                answer.accept(now);
            }
        });
    }

    /**
     * Confirms that this node is still the leader in this term, then runs {@code action} with the current state. If it
     * is not, nothing is sent and the sender finds the new leader.
     */
    void whileLeading(Consumer<TokenState> action) {
        context.pipeToSelf(
                consensus.confirmLeadership(group, term),
                (_, failure) -> new TokenMessage.Internal.Continue(failure == null ? action : _ -> {}));
    }

    /**
     * Like {@link #whileLeading}, but repeats a failed check until the actor stops. A check can also fail by a timeout,
     * and an action that releases something, such as a turn to check a PIN, must not be lost then.
     */
    void onceLeading(Consumer<TokenState> action) {
        context.pipeToSelf(
                consensus.confirmLeadership(group, term),
                (_, failure) -> new TokenMessage.Internal.Continue(failure == null ? action : _ -> checkLater(action)));
    }

    private void checkLater(Consumer<TokenState> action) {
        var _ = context.scheduleOnce(
                CHECK_AGAIN, context.getSelf(), new TokenMessage.Internal.Continue(_ -> onceLeading(action)));
    }

    /**
     * Like {@link #whileLeading}, for a lease request, which only a voter may make. Membership is read before the
     * leadership check, which succeeds only once that membership is committed, so every later leader knows the node. A
     * non-voter is told to retry.
     */
    private void whileLeadingForVoter(String node, ActorRef<TokenReply> replyTo, Consumer<TokenState> action) {
        if (consensus.isVoter(group, node)) {
            whileLeading(action);
        } else {
            askAgain(replyTo);
        }
    }

    /** Tells the sender to retry shortly, with this node or a new leader. */
    void askAgain(ActorRef<TokenReply> replyTo) {
        replyTo.<NotLeader>unsafeUpcast().tell(new NotLeader(group, Optional.empty()));
    }
}
