package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Simulates an application with its client library. A few threads send requests to one node, and move to the next if it
 * does not answer. The application counts its moves, so that a node it returns to does not answer from stale state.
 */
final class RoamingClient {
    private static final int THREADS = 3;
    private static final int MAX_SESSIONS = 4;

    /** How long a node works on a call. */
    private static final long CALL = 2 * World.SECOND;

    /**
     * @param issuedAt logical time in the application's sequence of requests and answers
     * @param nodes the nodes that it was sent to
     */
    private record Pending(RoamingCall.Operation operation, long issuedAt, long attempt, Set<Integer> nodes) {
        Pending sent(long newAttempt, int node) {
            Set<Integer> all = new HashSet<>(nodes);
            all.add(node);
            return new Pending(operation, issuedAt, newAttempt, all);
        }

        boolean isPresenting() {
            return operation instanceof RoamingCall.Present;
        }
    }

    private final World world;
    private final ApplicationId id;
    private final boolean knowsOneNode;
    private final Optional<ReceiptHolder> receipts;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private final Map<SlotId, ApplicationModel> belongings = new HashMap<>();
    private int at;
    private long moves;
    private long sequence;
    private boolean ended;

    /** The run of the node it is at, if it has used a session there since its latest move. */
    private Optional<String> settledIn = Optional.empty();

    /** @param receipts empty for a library that does not accept them */
    RoamingClient(World world, ApplicationId id, boolean knowsOneNode, Optional<ReceiptHolder> receipts) {
        this.world = world;
        this.id = id;
        this.knowsOneNode = knowsOneNode;
        this.receipts = receipts;
        world.slots().forEach(slot -> belongings.put(slot, new ApplicationModel(slot, !isMalicious())));
    }

    private boolean isMalicious() {
        return receipts.filter(ReceiptHolder::isMalicious).isPresent();
    }

    /** A malicious client reads everybody's receipts, even those in late answers. */
    void overhear(Receipt receipt) {
        receipts.filter(ReceiptHolder::isMalicious).ifPresent(holder -> holder.keep(receipt));
    }

    boolean isWaitingFor(RoamingCall call) {
        return id.equals(call.application()) && pending.containsKey(call.sequence());
    }

    private ApplicationModel on(SlotId slot) {
        return Objects.requireNonNull(belongings.get(slot));
    }

    ApplicationId id() {
        return id;
    }

    int pending() {
        return pending.size();
    }

    void start() {
        at = world.anyNode().index();
        world.nodes().get(at).host().began(id);
        askRegularly();
        signRegularly();
        moveRegularly();
    }

    /** Says goodbye to its current node without waiting for pending requests. */
    void end() {
        ended = true;
        world.invariants().ended(id);
        pending.clear();
        world.nodes().get(at).after(0, node -> node.host().saidGoodbye(id));
    }

    /**
     * Whether the node may treat the application as gone: it has moved to another node, used a session there, and has
     * answers to all requests that it sent here. A real node waits 15 minutes for this.
     */
    boolean isGoneFrom(int node) {
        ApplicationHost host = world.nodes().get(at).host();
        return ended
                || at != node
                        && settledIn.equals(Optional.of(host.incarnation()))
                        && !host.isAnnouncing(id)
                        && pending.values().stream()
                                .noneMatch(asked -> asked.nodes().contains(node));
    }

    private void askRegularly() {
        if (ended) {
            return;
        }
        if (isMalicious() && !world.isCalm() && world.chance(100)) {
            present();
        }
        if (pending.size() < THREADS && !world.isCalm()) {
            ask(next());
        }
        world.after(world.between(5 * World.MILLI, 250 * World.MILLI), this::askRegularly);
    }

    private void ask(RoamingCall.Operation operation) {
        pending.put(++sequence, new Pending(operation, on(operation.slot()).asks(operation), 0, Set.of()));
        send(sequence);
    }

    private RoamingCall.Operation next() {
        return world.chance(30) ? nextOnSecond() : nextOnFirst();
    }

    /** A token that is rarely used. */
    private RoamingCall.Operation nextOnSecond() {
        List<SessionHandle> sessions = on(World.IDLE_TOKEN).sessions();
        if (sessions.isEmpty()) {
            return new RoamingCall.Open(World.IDLE_TOKEN);
        }
        return world.chance(500)
                ? new RoamingCall.Find(sessions.getFirst())
                : new RoamingCall.Create(sessions.getFirst(), false);
    }

    private RoamingCall.Operation nextOnFirst() {
        ApplicationModel belongings = on(World.TOKEN);
        List<SessionHandle> sessions = belongings.sessions();
        if (sessions.isEmpty()) {
            return new RoamingCall.Open(World.TOKEN);
        }
        SessionHandle session = sessions.get(world.pick(sessions.size()));
        List<ObjectHandle> objects = belongings.objects();
        boolean loggedIn = belongings.isLoggedIn();
        return switch (world.pick(20)) {
            case 0, 1 ->
                sessions.size() < MAX_SESSIONS ? new RoamingCall.Open(World.TOKEN) : new RoamingCall.Find(session);
            case 2 -> sessions.size() > 1 ? new RoamingCall.Close(session) : new RoamingCall.Open(World.TOKEN);
            case 3, 4 ->
                belongings.isLoginChanging()
                        ? new RoamingCall.Find(session)
                        : loggedIn ? new RoamingCall.LogOut(session) : new RoamingCall.LogIn(session);
            case 5 -> loggedIn ? new RoamingCall.CreateKey(session) : new RoamingCall.Find(session);
            case 6, 7, 8, 9, 10 -> new RoamingCall.Create(session, loggedIn && world.chance(400));
            case 11, 12, 13 ->
                objects.size() > 2
                        ? new RoamingCall.Destroy(World.TOKEN, objects.get(world.pick(objects.size())))
                        : new RoamingCall.Create(session, false);
            default -> new RoamingCall.Find(session);
        };
    }

    private void send(long number) {
        Optional<String> process =
                receipts.map(_ -> world.nodes().get(at).host().incarnation());
        if (process.isPresent() && !ended && receipts.get().connect(moves, process.get())) {
            present();
        }
        Pending asked = pending.get(number);
        if (asked == null) {
            return;
        }
        if (!asked.isPresenting() && !isMalicious() && pending.values().stream().anyMatch(Pending::isPresenting)) {
            pending.put(number, new Pending(asked.operation(), asked.issuedAt(), 0, asked.nodes()));
            world.after(50 * World.MILLI, () -> send(number));
            return;
        }
        long attempt = world.nextUnique();
        int node = at;
        pending.put(number, asked.sent(attempt, node));
        Cause cause = new Cause(new RequestId(id, number), pending.firstKey());
        RoamingCall call = new RoamingCall(cause, attempt, moves, world.now() + CALL, process, asked.operation());
        world.network().fromClient(node, new Message.Call(call));
        world.after(world.between(600 * World.MILLI, 3 * World.SECOND), () -> {
            Pending now = pending.get(number);
            if (now != null && now.attempt() == attempt) {
                leave(node);
                send(number);
            }
        });
    }

    /** Other requests wait until the node has these receipts. */
    private void present() {
        pending.values().removeIf(Pending::isPresenting);
        for (RoamingCall.Present request : receipts.orElseThrow().requests()) {
            pending.put(++sequence, new Pending(request, 0, 0, Set.of()));
            send(sequence);
        }
    }

    private void leave(int node) {
        if (at == node && !knowsOneNode) {
            at = (node + 1 + world.pick(world.nodes().size() - 1))
                    % world.nodes().size();
            moves++;
            settledIn = Optional.empty();
        }
    }

    private void moveRegularly() {
        if (!world.isCalm()) {
            leave(at);
        }
        world.after(world.between(500 * World.MILLI, 8 * World.SECOND), this::moveRegularly);
    }

    private void signRegularly() {
        List<ObjectHandle> keys = world.keys();
        if (!keys.isEmpty() && !ended) {
            world.network()
                    .fromClient(
                            at, new Message.Sign(id, keys.get(keys.size() - 1 - world.pick(Math.min(keys.size(), 4)))));
        }
        world.after(world.between(50 * World.MILLI, 300 * World.MILLI), this::signRegularly);
    }

    void answered(Message.CallAnswer answer) {
        RoamingCall call = answer.call();
        Pending asked = pending.get(call.sequence());
        if (asked == null || asked.attempt() != call.attempt()) {
            return;
        }
        if (receipts.filter(holder -> holder.isLate(answer, moves)).isPresent()) {
            send(call.sequence());
            return;
        }
        receipts.ifPresent(holder -> {
            answer.receipt().ifPresent(holder::keep);
            answer.committed().ifPresent(holder::drop);
        });
        pending.remove(call.sequence());
        if (answer.node() != at && !world.deviates(Deviation.LATE_ANSWER_IS_NO_MOVE)) {
            moves++; // the answered change happened after the application arrived at its current node
            settledIn = Optional.empty();
        }
        if (answer.node() == at && call.moves() == moves && usesSession(call.operation(), answer.reply())) {
            settledIn = Optional.of(answer.incarnation());
        }
        if (call.operation() instanceof RoamingCall.CreateKey && answer.reply() instanceof Reply.Done(var result)) {
            world.keys().addAll(ApplicationModel.objectsOf(result));
        }
        if (call.operation() instanceof RoamingCall.Find) {
            world.invariants().tally().searches++;
        }
        on(call.slot()).hears(asked.operation(), asked.issuedAt(), answer.reply());
        if (isMalicious() && !world.isCalm()) {
            smugglePastLogout(answer);
        }
    }

    /** Logs out on another node while it holds the receipt of a private object, and presents it afterwards. */
    private void smugglePastLogout(Message.CallAnswer answer) {
        RoamingCall.Operation operation = answer.call().operation();
        if (operation instanceof RoamingCall.LogOut) {
            present();
        } else if (operation instanceof RoamingCall.Create(SessionHandle session, boolean isPrivate)
                && isPrivate
                && answer.receipt().isPresent()
                && on(session.slot()).isLoggedIn()) {
            leave(at);
            ask(new RoamingCall.LogOut(session));
        }
    }

    private static boolean usesSession(RoamingCall.Operation operation, Reply reply) {
        return !(reply instanceof Reply.Refused)
                && switch (operation) {
                    case RoamingCall.Open _, RoamingCall.Create _, RoamingCall.Destroy _, RoamingCall.Find _ -> true;
                    case RoamingCall.Present _,
                            RoamingCall.Parking _,
                            RoamingCall.Close _,
                            RoamingCall.LogIn _,
                            RoamingCall.LogOut _,
                            RoamingCall.CreateKey _ -> false;
                };
    }
}
