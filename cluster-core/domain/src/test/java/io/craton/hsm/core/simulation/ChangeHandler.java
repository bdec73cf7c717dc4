package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.leader.RevokedAccess;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns simulated requests into changes of the token, and their results into replies. Part of one {@link TokenHost}. */
final class ChangeHandler {
    private final World world;
    private final Node node;
    private final TokenHost host;

    /** Who waits for each login that is in progress. A retry joins the first attempt. */
    private final Map<RequestId, List<Consumer<Reply>>> logins = new HashMap<>();

    ChangeHandler(World world, Node node, TokenHost host) {
        this.world = world;
        this.node = node;
        this.host = host;
    }

    void request(Cause cause, ClientOperation operation, Consumer<Reply> replyTo) {
        RequestId request = cause.request();
        TokenCommand command = Commands.first(cause, operation, world);
        if (!(operation instanceof ClientOperation.LogIn login)) {
            change(cause, operation, command, replyTo);
        } else if (logins.containsKey(request)) {
            logins.get(request).add(replyTo);
        } else {
            if (world.deviates(Deviation.PIN_CHECKED_BEFORE_COUNTED)) {
                world.invariants().pinChecked(request, login.rightPin());
            }
            logins.put(request, new ArrayList<>(List.of(replyTo)));
            change(cause, operation, command, reply -> logins.remove(request).forEach(it -> it.accept(reply)));
        }
    }

    private void change(Cause cause, ClientOperation operation, TokenCommand command, Consumer<Reply> replyTo) {
        host.change(now -> KeyMachine.decide(now, command, ObjectReader.NONE), (history, decided) -> {
            Decision<TokenEvent> decision = decided.decision();
            Runnable reply = () -> node.delicately(0, _ -> replyTo.accept(shown(cause, operation, decision, history)));
            if (decision instanceof Decision.Accepted<TokenEvent>(var _, Result.TryCounted _)
                    && operation instanceof ClientOperation.LogIn login) {
                node.delicately(
                        world.between(20 * World.MILLI, 200 * World.MILLI),
                        _ -> host.leader().execute(now -> checkPin(now, cause, login, replyTo)));
            } else if (isHasty(decision)) {
                reply.run();
            } else {
                host.leader().answer(decided, RevokedAccess.mayRevoke(command), reply);
            }
        });
    }

    private boolean isHasty(Decision<TokenEvent> decision) {
        return world.deviates(
                switch (decision) {
                    case Decision.Accepted<TokenEvent> _ -> Deviation.ANSWER_WITHOUT_SETTLING;
                    case Decision.Repeated<TokenEvent> _ -> Deviation.REPEAT_ANSWERED_AT_ONCE;
                    case Decision.Refused<TokenEvent> _ -> Deviation.LOSS_SHOWN_BEFORE_SETTLED;
                });
    }

    /** Tells the invariants what the reply reveals. */
    private Reply shown(Cause cause, ClientOperation operation, Decision<TokenEvent> decision, TokenHistory history) {
        return switch (decision) {
            case Decision.Accepted<TokenEvent> it ->
                done(cause, it.result(), !it.events().isEmpty());
            case Decision.Repeated<TokenEvent> it -> done(cause, it.result(), true);
            case Decision.Refused<TokenEvent>(Fault fault, var _) -> {
                if (operation instanceof ClientOperation.Destroy it && fault == Fault.OBJECT_HANDLE_INVALID) {
                    world.invariants().shown(it.key(), history.epoch(it.key()));
                }
                yield new Reply.Refused(fault);
            }
        };
    }

    private Reply done(Cause cause, Result result, boolean changed) {
        if (result instanceof Result.Failed(Fault fault)) {
            return new Reply.Refused(fault);
        }
        world.invariants().acknowledged(cause.request(), changed);
        return new Reply.Done(result);
    }

    private void checkPin(TokenState state, Cause cause, ClientOperation.LogIn login, Consumer<Reply> replyTo) {
        Octets presented = login.rightPin() ? World.RIGHT_PIN : World.WRONG_PIN;
        boolean right = state.identity()
                .flatMap(it -> it.pin(Role.USER))
                .filter(pin -> pin.wrapped().blob().equals(presented))
                .isPresent();
        world.invariants().pinChecked(cause.request(), right);
        change(cause, login, Commands.afterPinCheck(cause, login, right), replyTo);
    }

    void attach(Message.Attach it) {
        host.change(
                now -> {
                    Decision<TokenEvent> decision = session(now, it)
                            .map(session -> KeyMachine.decide(
                                    now,
                                    new TokenCommand.Attach(it.application(), session, it.residency()),
                                    ObjectReader.NONE))
                            .orElse(Decision.refused(Fault.SESSION_HANDLE_INVALID));
                    if (world.deviates(Deviation.ATTACHED_BEFORE_COMMITTED)) {
                        attached(now, it, decision);
                    }
                    return decision;
                },
                (_, decided) -> attached(host.committed().state(), it, decided.decision()));
    }

    private static Optional<SessionHandle> session(TokenState state, Message.Attach it) {
        return it.session().or(() -> sessions(state, it).stream().findFirst());
    }

    private static List<SessionHandle> sessions(TokenState state, Message.Attach it) {
        return state.application(it.application()).stream()
                .flatMap(application -> application.sessions().keySet().stream())
                .toList();
    }

    /** The session may have been closed in the same write. */
    private void attached(TokenState now, Message.Attach it, Decision<TokenEvent> decision) {
        List<SessionHandle> all = sessions(now, it);
        Optional<SessionHandle> session = session(now, it).filter(all::contains);
        if (decision instanceof Decision.Accepted<TokenEvent> && session.isPresent()) {
            boolean isReadWrite = now.isReadWrite(it.application(), session.get());
            host.reply(it.node(), new Message.Attached(it.ask(), isReadWrite, all));
        } else {
            Message refusal = new Message.Replied(it.ask(), new Reply.Refused(Fault.SESSION_HANDLE_INVALID));
            host.leader().refuse(() -> host.reply(it.node(), refusal));
        }
    }

    void detach(Message.Detach it) {
        TokenCommand command = it.forGood()
                ? new TokenCommand.End(it.application(), it.residency())
                : new TokenCommand.Detach(it.application(), it.residency());
        Message done = new Message.Replied(it.ask(), new Reply.Done(Result.NOTHING));
        host.change(
                now -> KeyMachine.decide(now, command, ObjectReader.NONE),
                (_, decided) -> host.leader()
                        .answer(decided, RevokedAccess.mayRevoke(command), () -> host.reply(it.node(), done)));
    }

    void reserve(Message.Reserve it) {
        boolean isHasty = world.deviates(Deviation.RESERVED_BEFORE_COMMITTED);
        host.change(
                now -> {
                    Decision<TokenEvent> decision = KeyMachine.decide(
                            now, new TokenCommand.ReserveEncryptions(it.key(), World.ENCRYPTIONS), ObjectReader.NONE);
                    if (isHasty) {
                        reserved(now, it, decision);
                    }
                    return decision;
                },
                (_, decided) -> reserved(host.committed().state(), it, decided.decision()));
    }

    private void reserved(TokenState now, Message.Reserve it, Decision<TokenEvent> decision) {
        if (!(decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, var _))) {
            world.invariants().tally().exhausted++;
            return;
        }
        TokenEvent.EncryptionsReserved block = (TokenEvent.EncryptionsReserved) events.getFirst();
        if (it.key().equals(EncryptionLedger.ANY_KEY)) {
            now.encryptions()
                    .exhaustedKeys(World.ENCRYPTIONS)
                    .ifPresent(exhausted ->
                            host.reply(it.node(), new Message.ReservedForAnyKey(it.ask(), block.count(), exhausted)));
        } else {
            host.reply(it.node(), new Message.Reserved(it.ask(), block.first(), block.count()));
        }
    }
}
