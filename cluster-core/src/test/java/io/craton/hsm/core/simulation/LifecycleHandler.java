package io.craton.hsm.core.simulation;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.VersionTerms;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.UseBlock;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.LimitDecisions;
import io.craton.hsm.core.token.PlainObjects;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;

/** The leader's side of the lifecycle workload, using the real decisions. Part of one {@link TokenCopy}. */
final class LifecycleHandler {
    private final World world;
    private final Node node;
    private final TokenCopy copy;
    private final LeaseGrantor leases;

    LifecycleHandler(World world, Node node, TokenCopy copy, LeaseGrantor leases) {
        this.world = world;
        this.node = node;
        this.copy = copy;
        this.leases = leases;
    }

    void decide(Cause cause, ClientOperation.OnKey operation) {
        TokenState state = copy.chronicle().state();
        TokenCommand command =
                new TokenCommand.ChangeKey(command(cause, operation), new KeyClock(world.clusterMillis(), true, 0));
        switch (TokenMachine.decide(state, command, new PlainObjects(state))) {
            case Decision.Refused<TokenEvent> refused -> unchanged(cause, operation, refused.outcome());
            case Decision.Repeated<TokenEvent>(Result result, boolean _) ->
                unchanged(cause, operation, Outcome.done(result));
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result) -> {
                if (events.isEmpty()) {
                    unchanged(cause, operation, Outcome.done(result));
                } else {
                    copy.persist(events, () -> whenSettled(cause, operation, Outcome.done(result), copy.chronicle()));
                }
            }
        }
    }

    private KeyCommand command(Cause cause, ClientOperation.OnKey operation) {
        Requester by = KeyOperators.requester(cause, operation);
        return switch (operation) {
            case ClientOperation.ChangeKey it -> new KeyCommand.Apply(by, it.key(), it.change());
            case ClientOperation.Rotate it ->
                new KeyCommand.AddVersion(
                        by, it.key(), Optional.of(terms(it.terms())), Optional.empty(), List.of(it.successor()));
        };
    }

    private VersionTerms terms(VersionTerms asked) {
        int current = KeyOperators.current(copy.chronicle().state()).number();
        return world.deviates(Deviation.ANY_CURRENT_VERSION_ROTATED)
                ? new VersionTerms(current, asked.overlapMillis(), asked.staging())
                : asked;
    }

    /** The first attempt may be committed and not settled, also if another leader has decided it. */
    private void unchanged(Cause cause, ClientOperation.OnKey operation, Outcome<Result> result) {
        TokenHistory decided = copy.chronicle();
        node.raft().confirmLeadership(copy.term(), () -> {
            if (world.deviates(Deviation.SUSPENDED_KEY_ANSWERED_AT_ONCE) && operation.suspends()) {
                answer(cause, operation, result, decided);
            } else {
                whenSettled(cause, operation, result, decided);
            }
        });
    }

    private void whenSettled(
            Cause cause, ClientOperation.OnKey operation, Outcome<Result> result, TokenHistory decided) {
        leases.whenSettled(decided.state().stamp(), () -> answer(cause, operation, result, decided));
    }

    private void answer(Cause cause, ClientOperation.OnKey operation, Outcome<Result> result, TokenHistory decided) {
        node.delicately(0, _ -> {
            world.invariants().lifecycle().answered(cause.request(), operation, result, decided);
            copy.answer(cause, Reply.of(result));
        });
    }

    void reserve(Message.ReserveUses it) {
        TokenState state = copy.chronicle().state();
        if (new LimitDecisions(0).reserve(state, it.request(), 0)
                instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)) {
            copy.persist(events, () -> reserved(it));
        }
    }

    private void reserved(Message.ReserveUses it) {
        BlockRequest request = it.request();
        LimitedKey key = copy.chronicle().state().lifecycles().limits().key(request.key());
        long size = key.counter(request.operation())
                .blockOf(request.holder())
                .filter(block -> block.sequence() == request.sequence())
                .map(UseBlock::size)
                .orElse(0L);
        node.send(it.node(), new Message.UsesReserved(request, size));
    }
}
