package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.LimitDecisions;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.limit.UseBlock;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the usage limits of one token in one term. Owned by the token actor; not thread-safe. */
final class LimitHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LimitHandler.class);
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final ClusterTime time;
    private final LimitDecisions decisions;
    private final ObjectVault vault;

    private final BlockRecalls recalls;
    private final TokenLeader leader;

    LimitHandler(TokenEnvironment environment, SlotId slot, int group, ObjectVault vault, TokenLeader leader) {
        this.time = environment.time();
        this.decisions = new LimitDecisions(environment.consensus().epoch(group));
        this.vault = vault;

        this.recalls = new BlockRecalls(environment, slot, leader);
        this.leader = leader;
    }

    /** Call when the actor has recovered its state, before any other change. */
    void begin(TokenState state) {
        if (!decisions.fence(state).equals(Decision.unchanged())) {
            LOG.warn("{} was restored or recovered: its keys with usage limits are blocked", state.name());
            leader.change(decisions::fence, (_, _) -> {});
        }
    }

    void handle(TokenState state, TokenMessage.LimitRequest<?> message) {
        if (!time.isAgreed() && dependsOnTheDay(state, message)) {
            Busy.tell(message.replyTo());
            return;
        }
        switch (message) {
            case TokenMessage.ReserveUses it ->
                leader.change(now -> decisions.reserve(now, it.request(), today()), (now, _) -> reserved(now, it));
            case TokenMessage.TakeIndex it ->
                leader.change(
                        now -> decisions.takeIndex(now, it.key()),
                        (_, decided) -> it.replyTo()
                                .tell(
                                        decided.decision() instanceof Decision.Accepted<TokenEvent> taken
                                                ? new TokenReply.IndexTaken(LimitDecisions.indexOf(taken))
                                                : TokenReplies.of(decided.decision())));
            case TokenMessage.StatefulSigning it -> statefulSigning(it);
            case TokenMessage.ReadLimits it ->
                recalls.await(
                        state,
                        recalls.recall(
                                state, state.lifecycles().limitHolderOf(it.key()), List.of(LimitedOperation.values())),
                        _ -> leader.whileLeading(now -> it.replyTo().tell(status(now, it.key()))));
        }
    }

    private void statefulSigning(TokenMessage.StatefulSigning it) {
        leader.change(
                now -> decisions.setStatefulSigning(
                        now, it.change().orElse(now.lifecycles().limits().signsStatefully())),
                (now, decided) -> it.replyTo()
                        .tell(
                                decided.decision() instanceof Decision.Accepted<TokenEvent>
                                        ? new TokenReply.StatefulSigningIs(
                                                now.lifecycles().limits().signsStatefully())
                                        : TokenReplies.of(decided.decision())));
    }

    private boolean dependsOnTheDay(TokenState state, TokenMessage.LimitRequest<?> message) {
        return switch (message) {
            case TokenMessage.ReserveUses it ->
                hasDailyLimit(state, it.request().key());
            case TokenMessage.ReadLimits it -> hasDailyLimit(state, it.key());
            case TokenMessage.TakeIndex _, TokenMessage.StatefulSigning _ -> false;
        };
    }

    private boolean hasDailyLimit(TokenState state, ObjectHandle key) {
        return decisions.applyingTo(state, key).limits().limits().stream().anyMatch(Limit::isDaily);
    }

    private TokenReply status(TokenState state, ObjectHandle key) {
        return state.object(key).isEmpty()
                ? new TokenReply.Refusal(Fault.OBJECT_HANDLE_INVALID)
                : new TokenReply.Limits(decisions.applyingTo(state, key).status((int) (time.millis() / DAY_MILLIS)));
    }

    /** A node is refused only when no other node that answers has a block, so the last use is never stranded. */
    private void reserved(TokenState state, TokenMessage.ReserveUses it) {
        BlockRequest request = it.request();
        LimitedKey key = decisions.key(state, request.key());
        Optional<UseBlock> block = key.counter(request.operation())
                .blockOf(request.holder())
                .filter(held -> held.sequence() == request.sequence() && held.size() > 0);
        if (block.isPresent()) {
            long validMillis = hasDailyLimit(state, request.key())
                    ? (block.get().day() + 1L) * DAY_MILLIS - time.millis()
                    : DAY_MILLIS;
            it.replyTo()
                    .tell(new TokenReply.UsesReserved(
                            block.get().size(), Math.clamp(validMillis, 0, DAY_MILLIS), Optional.empty()));
        } else if (!state.lifecycles().limitHolderOf(request.key()).equals(request.key())) {
            it.replyTo().tell(nothing(Optional.empty()));
        } else if (!state.lifecycles().limits().keys().containsKey(request.key())) {
            it.replyTo().tell(nothing(Optional.of(Fault.KEY_HANDLE_INVALID)));
        } else if (request.wanted() == 0 || key.left(request.operation(), today()) >= request.least()) {
            it.replyTo().tell(nothing(Optional.empty()));
        } else {
            List<EdgeMessage.RecallUses> open = recalls.recall(state, request.key(), List.of(request.operation()));
            TokenReply reply = nothing(open.isEmpty() ? Optional.of(Fault.KEY_EXHAUSTED) : Optional.empty());
            recalls.await(state, open, _ -> it.replyTo().tell(reply));
        }
    }

    private static TokenReply nothing(Optional<Fault> refusal) {
        return new TokenReply.UsesReserved(0, 0, refusal);
    }

    /** See {@link LimitDecisions#completed}. */
    Decision<TokenEvent> withLimitsMoved(TokenState state, Decision<TokenEvent> decision) {
        return decisions.completed(vault.keys(state), decision);
    }

    private int today() {
        return KeyClock.of(time, decisions.epoch()).today();
    }
}
