package io.craton.hsm.core.simulation;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.LimitDecisions;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.UseBlock;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The leader's side of the lifecycle workload, using the real decisions. Part of one {@link TokenHost}. */
final class LifecycleHandler {
    private final World world;
    private final Node node;
    private final TokenHost host;

    LifecycleHandler(World world, Node node, TokenHost host) {
        this.world = world;
        this.node = node;
        this.host = host;
    }

    /** Even a change that is already made waits: its first attempt may be committed and not settled. */
    void change(Cause cause, ClientOperation.OnKey operation, Consumer<Reply> replyTo) {
        host.change(now -> decide(now, cause, operation), (history, decided) -> {
            Outcome<Result> result = switch (decided.decision()) {
                case Decision.Refused<TokenEvent> it -> it.outcome();
                case Decision.Repeated<TokenEvent> it -> Outcome.done(it.result());
                case Decision.Accepted<TokenEvent> it -> Outcome.done(it.result());
            };
            boolean isHasty = world.deviates(Deviation.SUSPENDED_KEY_ANSWERED_AT_ONCE)
                    && operation.suspends()
                    && !decided.revoked();
            host.leader()
                    .whenSafe(
                            !isHasty,
                            () -> node.delicately(0, _ -> {
                                world.invariants().lifecycle().answered(cause.request(), operation, result, history);
                                replyTo.accept(Reply.of(result));
                            }));
        });
    }

    private Decision<TokenEvent> decide(TokenState state, Cause cause, ClientOperation.OnKey operation) {
        Requester by = KeyOperators.requester(cause, operation);
        KeyCommand command = switch (operation) {
            case ClientOperation.ChangeKey it -> new KeyCommand.Apply(by, it.key(), it.change());
            case ClientOperation.Rotate it ->
                new KeyCommand.AddVersion(
                        by, it.key(), Optional.of(terms(state, it.terms())), Optional.empty(), List.of(it.successor()));
        };
        KeyClock clock = new KeyClock(world.clusterMillis(), true, 0);
        return KeyMachine.decide(state, new TokenCommand.ChangeKey(command, clock), new PlainObjects(state));
    }

    private VersionOptions terms(TokenState state, VersionOptions asked) {
        int current = KeyOperators.current(state).number();
        return world.deviates(Deviation.ANY_CURRENT_VERSION_ROTATED)
                ? new VersionOptions(current, asked.overlapMillis(), asked.staging())
                : asked;
    }

    void reserve(Message.ReserveUses it) {
        host.change(now -> new LimitDecisions(0).reserve(now, it.request(), 0), (_, _) -> reserved(it));
    }

    private void reserved(Message.ReserveUses it) {
        BlockRequest request = it.request();
        LimitedKey key = host.committed().state().lifecycles().limits().key(request.key());
        long size = key.counter(request.operation())
                .blockOf(request.holder())
                .filter(block -> block.sequence() == request.sequence())
                .map(UseBlock::size)
                .orElse(0L);
        host.reply(it.node(), new Message.UsesReserved(request, size));
    }
}
