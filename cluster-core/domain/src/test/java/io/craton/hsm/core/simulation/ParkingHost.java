package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.ParkedSessions;
import io.craton.hsm.core.token.TokenCommand.CloseParkedSession;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Simulates how a node parks sessions, using the real {@link ParkedSessions}. */
final class ParkingHost {
    private final World world;
    private final Node node;
    private final LeaderRequests asks;
    private final Consumer<CloseParkedSession> whenClosed;
    private final ParkedSessions parked = new ParkedSessions();
    private final Set<Long> attempts = new HashSet<>();

    ParkingHost(World world, Node node, LeaderRequests asks, Consumer<CloseParkedSession> whenClosed) {
        this.world = world;
        this.node = node;
        this.asks = asks;
        this.whenClosed = whenClosed;
    }

    /** The simulated network repeats messages, but a real connection delivers each attempt at most once. */
    boolean isDuplicate(RoamingCall call) {
        return !attempts.add(call.attempt());
    }

    boolean park(RoamingCall call, SessionCopy copy, Collection<SessionHandle> all) {
        boolean isReusable = ParkedSessions.isReusable(copy.state()) || world.deviates(Deviation.PARKED_WITH_OBJECTS);
        if (!isReusable || !parked.park(copy.handle(), call.cause().request(), all, world.now())) {
            return false;
        }
        node.after(
                ParkedSessions.LIFETIME.toNanos(),
                _ -> parked.expire(world.now()).forEach(this::close));
        return true;
    }

    boolean resume(RoamingCall call, SessionCopy copy) {
        return parked.resume(copy.handle(), call.application());
    }

    private void close(CloseParkedSession command) {
        world.invariants().tally().expired++;
        Message.Request request =
                new Message.Request(new Cause(command.by(), 0), new ClientOperation.CloseParked(command.session()), 0);
        asks.insist(
                ask -> new Message.Relayed(command.session().slot(), node.index(), ask, request),
                _ -> whenClosed.accept(command));
    }
}
