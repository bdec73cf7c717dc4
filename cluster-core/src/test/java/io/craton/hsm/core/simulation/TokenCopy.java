package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A token's actor under one leadership: decides one command at a time, persists, then answers. */
final class TokenCopy {
    private static final int MAX_STASH = 100;

    private final World world;
    private final Node node;
    private final TokenCopies copies;
    private final long term;
    private final SlotId slot;
    private final long writer;
    private final LeaseGrantor leases;
    private final SearchGrantor searches;
    private final LifecycleHandler lifecycle;
    private final Deque<Runnable> stash = new ArrayDeque<>();
    private final Set<RequestId> checkingPin = new HashSet<>();

    /** Requests relayed by a node, which gets the answer. */
    private final Map<RequestId, Message.Relayed> relayed = new HashMap<>();

    private TokenHistory chronicle;
    private long head;
    private boolean persisting;
    private boolean stopped;

    TokenCopy(World world, Node node, TokenCopies copies, long term, SlotId slot, boolean isRestart) {
        this.world = world;
        this.node = node;
        this.copies = copies;
        this.term = term;
        this.slot = slot;
        this.writer = world.nextUnique();
        Journal.TokenRecord written = node.raft().journal().token(slot);
        this.chronicle = recovered(written.chronicle());
        this.head = written.head();
        this.leases = new LeaseGrantor(world, node, term, this::chronicle);
        this.searches = new SearchGrantor(world, node, term, isRestart, chronicle.state(), () -> !stopped);
        this.lifecycle = new LifecycleHandler(world, node, this, leases);
        world.searches().known(head, chronicle.state());
        leases.open();
        tick();
    }

    /** Recovers through a snapshot half of the time. */
    private TokenHistory recovered(TokenHistory from) {
        return world.chance(500)
                ? new TokenHistory(TokenStateCodec.decode(TokenStateCodec.encode(from.state())), from.epochs())
                : from;
    }

    TokenHistory chronicle() {
        return chronicle;
    }

    void stop() {
        stopped = true;
    }

    private void tick() {
        if (!stopped) {
            leases.tick();
            node.after(100 * World.MILLI, _ -> tick());
        }
    }

    void receive(Message.ForToken message) {
        switch (message) {
            case Message.Request it -> request(it);
            case Message.Renew it -> leases.renew(it, () -> !stopped);
            case Message.Fetch it -> leases.fetch(it);
            case Message.GiveBack it -> leases.givenBack(it);
            case Message.Confirm it -> leases.confirmed(it);
            case Message.ForSearchGrantor it -> searches.receive(it);
            case Message.Reserve it -> inTurn(() -> reserve(it));
            case Message.ReserveUses it -> inTurn(() -> lifecycle.reserve(it));
            case Message.Relayed it -> {
                relayed.put(it.request().cause().request(), it);
                request(it.request());
            }
            case Message.Attach it -> inTurn(() -> attach(it));
            case Message.Detach it -> inTurn(() -> detach(it));
            case Message.ReadLogin it ->
                leases.whenShowable(() -> tell(
                        it.node(),
                        new Message.Login(
                                it.ask(),
                                chronicle.state().login(it.application()).equals(Optional.of(Role.USER)))));
            case Message.Barrier it ->
                tell(
                        it.node(),
                        new Message.Reached(it.ask(), node.raft().journal().applied()));
        }
    }

    private void attach(Message.Attach it) {
        Optional<SessionHandle> session = it.session()
                .or(() -> chronicle.state().application(it.application()).stream()
                        .flatMap(application -> application.sessions().keySet().stream())
                        .findFirst());
        Decision<TokenEvent> decision = session.<Decision<TokenEvent>>map(handle -> TokenMachine.decide(
                        chronicle.state(), new TokenCommand.Attach(it.application(), handle, it.residency())))
                .orElse(Decision.refused(Fault.SESSION_HANDLE_INVALID));
        switch (decision) {
            case Decision.Refused<TokenEvent>(Fault fault, var _) ->
                tell(it.node(), new Message.Replied(it.ask(), new Reply.Refused(fault)));
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _) -> {
                if (world.deviates(Deviation.ATTACHED_BEFORE_COMMITTED)) {
                    node.send(it.node(), attached(it, session.orElseThrow()));
                    persist(events, () -> {});
                } else {
                    persist(events, () -> tell(it.node(), attached(it, session.orElseThrow())));
                }
            }
            case Decision.Repeated<TokenEvent> _ -> throw new IllegalStateException("no client's request");
        }
    }

    private Message.Told attached(Message.Attach it, SessionHandle session) {
        TokenState now = chronicle.state();
        List<SessionHandle> all = now.application(it.application()).stream()
                .flatMap(application -> application.sessions().keySet().stream())
                .toList();
        return new Message.Attached(it.ask(), now.isReadWrite(it.application(), session), all);
    }

    private void detach(Message.Detach it) {
        TokenCommand command = it.forGood()
                ? new TokenCommand.End(it.application(), it.residency())
                : new TokenCommand.Detach(it.application(), it.residency());
        if (TokenMachine.decide(chronicle.state(), command)
                instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result)) {
            persist(events, () -> tell(it.node(), new Message.Replied(it.ask(), new Reply.Done(result))));
        }
    }

    /** Answers a node after confirming that no other leader has decided anything. */
    private void tell(int asker, Message.Told answer) {
        node.raft().confirmLeadership(term, () -> node.send(asker, answer));
    }

    private void reserve(Message.Reserve it) {
        TokenCommand command = new TokenCommand.ReserveEncryptions(it.key(), World.ENCRYPTIONS);
        switch (TokenMachine.decide(chronicle.state(), command)) {
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _) -> {
                if (world.deviates(Deviation.RESERVED_BEFORE_COMMITTED)) {
                    reserved(it, events);
                    persist(events, () -> {});
                } else {
                    persist(events, () -> reserved(it, events));
                }
            }
            case Decision.Refused<TokenEvent> _ -> world.invariants().tally().exhausted++;
            case Decision.Repeated<TokenEvent> _ -> throw new IllegalStateException("no client's request");
        }
    }

    private void reserved(Message.Reserve it, List<TokenEvent> events) {
        TokenEvent.EncryptionsReserved block = (TokenEvent.EncryptionsReserved) events.getFirst();
        if (it.key().equals(EncryptionLedger.ANY_KEY)) {
            chronicle
                    .state()
                    .encryptions()
                    .exhaustedKeys(World.ENCRYPTIONS)
                    .ifPresent(exhausted ->
                            node.send(it.node(), new Message.ReservedForAnyKey(it.ask(), block.count(), exhausted)));
        } else {
            node.send(it.node(), new Message.Reserved(it.ask(), block.first(), block.count()));
        }
    }

    private void request(Message.Request it) {
        if (it.operation() instanceof ClientOperation.OnKey operation) {
            inTurn(() -> lifecycle.decide(it.cause(), operation));
            return;
        }
        RequestId request = it.cause().request();
        if (checkingPin.contains(request)) {
            return;
        }
        if (world.deviates(Deviation.PIN_CHECKED_BEFORE_COUNTED)
                && it.operation() instanceof ClientOperation.LogIn(var _, boolean right)) {
            world.invariants().pinChecked(request, right);
        }
        inTurn(() -> decide(it.cause(), it.operation(), Commands.first(it.cause(), it.operation(), world)));
    }

    private void inTurn(Runnable step) {
        if (stopped) {
            return;
        }
        if (!persisting) {
            step.run();
        } else if (stash.size() < MAX_STASH) {
            stash.add(step);
        }
    }

    private void decide(Cause cause, ClientOperation operation, TokenCommand command) {
        switch (TokenMachine.decide(chronicle.state(), command)) {
            case Decision.Refused<TokenEvent>(Fault fault, var _) -> refuse(cause, operation, fault);
            case Decision.Repeated<TokenEvent>(Result result, boolean _) -> repeated(cause, operation, result);
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result) -> {
                if (searches.admits(events, () -> inTurn(() -> decide(cause, operation, command)))) {
                    persist(events, () -> proceed(cause, operation, events, result));
                }
            }
        }
    }

    /** A missing key or login reveals a revocation, so the refusal waits until it is settled. */
    private void refuse(Cause cause, ClientOperation operation, Fault fault) {
        if (operation instanceof ClientOperation.Destroy(var _, ObjectHandle key)
                && fault == Fault.OBJECT_HANDLE_INVALID) {
            long epoch = chronicle.epoch(key);
            leases.whenShowable(() -> {
                world.invariants().shown(key, epoch);
                answer(cause, new Reply.Refused(fault));
            });
        } else {
            answer(cause, new Reply.Refused(fault));
        }
    }

    private void repeated(Cause cause, ClientOperation operation, Result result) {
        long stamp = world.deviates(Deviation.REPEAT_ANSWERED_AT_ONCE)
                ? 0
                : chronicle.state().stamp();
        whenSettled(operation, stamp, () -> done(cause, result, !(result instanceof Result.Failed)));
    }

    private void proceed(Cause cause, ClientOperation operation, List<TokenEvent> events, Result result) {
        if (result instanceof Result.TryCounted && operation instanceof ClientOperation.LogIn login) {
            if (checkingPin.add(cause.request())) {
                node.delicately(world.between(20 * World.MILLI, 200 * World.MILLI), _ -> checkPin(cause, login));
            }
            return;
        }
        boolean changed = !events.isEmpty() && !(result instanceof Result.Failed);
        whenSettled(operation, chronicle.state().stamp(), () -> done(cause, result, changed));
    }

    private void checkPin(Cause cause, ClientOperation.LogIn login) {
        if (stopped) {
            return;
        }
        Octets presented = login.rightPin() ? World.RIGHT_PIN : World.WRONG_PIN;
        boolean right = chronicle
                .state()
                .identity()
                .flatMap(it -> it.pin(Role.USER))
                .filter(pin -> pin.wrapped().blob().equals(presented))
                .isPresent();
        world.invariants().pinChecked(cause.request(), right);
        inTurn(() -> {
            checkingPin.remove(cause.request());
            decide(cause, login, Commands.afterPinCheck(cause, login, right));
        });
    }

    void persist(List<TokenEvent> events, Runnable then) {
        if (events.isEmpty()) {
            then.run();
            return;
        }
        persisting = true;
        List<byte[]> encoded = events.stream().map(TokenEventCodec::encode).toList();
        node.raft().write(new LogEntry.Write(slot, Optional.empty(), writer, term, head + 1, encoded), accepted -> {
            if (!accepted && !stopped) {
                copies.failed(this);
            }
            if (!stopped) {
                persisted(events, then);
            }
        });
        if (world.workload() == World.Workload.SEARCHES && !world.isCalm() && world.chance(200)) {
            // The write times out, and may be committed after the next copy has recovered.
            copies.failed(this);
        }
    }

    private void persisted(List<TokenEvent> events, Runnable then) {
        long fromStamp = chronicle.state().stamp();
        TokenHistory before = chronicle;
        for (TokenEvent event : events) {
            chronicle = chronicle.after(event);
            head++;
        }
        searches.written(chronicle.state());
        world.searches().known(head, chronicle.state());
        leases.announce(before, events, fromStamp, chronicle.state().stamp());
        then.run();
        persisting = false;
        while (!persisting && !stash.isEmpty()) {
            stash.remove().run();
        }
    }

    private void whenSettled(ClientOperation operation, long stamp, Runnable answer) {
        if (operation.takesAway() && !world.deviates(Deviation.ANSWER_WITHOUT_SETTLING) && stamp > 0) {
            leases.whenSettled(stamp, answer);
        } else {
            answer.run();
        }
    }

    private void done(Cause cause, Result result, boolean changed) {
        node.delicately(0, _ -> {
            world.invariants().acknowledged(cause.request(), changed);
            answer(
                    cause,
                    result instanceof Result.Failed(Fault fault) ? new Reply.Refused(fault) : new Reply.Done(result));
        });
    }

    void answer(Cause cause, Reply reply) {
        Message.Relayed asker = relayed.get(cause.request());
        if (asker == null) {
            world.tell(cause.request().application(), new Message.Answer(cause.request(), reply));
        } else {
            tell(asker.node(), new Message.Replied(asker.ask(), reply));
        }
    }

    SlotId slot() {
        return slot;
    }

    long term() {
        return term;
    }
}
