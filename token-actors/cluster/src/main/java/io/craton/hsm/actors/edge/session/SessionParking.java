package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import io.craton.hsm.core.session.ParkedSessions;
import io.craton.hsm.core.token.TokenCommand.CloseParkedSession;
import java.util.List;
import java.util.Optional;

/**
 * Parks sessions that applications close, so that they can reuse them without a commit, and closes those that expire.
 * Neither parking nor resuming waits or sends a message. {@link ParkedSessions} decides. Thread-safe.
 */
public final class SessionParking implements AutoCloseable {
    private final TokenClient tokens;
    private final Residencies residencies;

    /** Guarded by this, like the fields below. */
    private final ParkedSessions parked = new ParkedSessions();

    /** The timer runs only while sessions are parked. */
    private boolean isTimerRunning;

    private boolean closed;

    public SessionParking(TokenClient tokens, Residencies residencies) {
        this.tokens = tokens;
        this.residencies = residencies;
    }

    /** Returns whether the session is now parked. If not, nothing has changed. */
    public boolean park(Call call, SessionHandle handle) {
        Optional<Residency> residency = residencies.of(call.application());
        if (residency.isEmpty() || !isReusable(call, handle)) {
            return false;
        }
        synchronized (this) {
            boolean isParked = !closed
                    && parked.park(
                            handle, call.request(), residency.get().sessions().keySet(), System.nanoTime());
            startTimer();
            return isParked;
        }
    }

    /** Returns whether the session was parked and may now be used like a new one. */
    public boolean resume(Call call, SessionHandle handle) {
        if (!isReusable(call, handle)) {
            return false;
        }
        synchronized (this) {
            return parked.resume(handle, call.application());
        }
    }

    /** Without a lease, the node may have missed that an operator has closed the session. */
    private boolean isReusable(Call call, SessionHandle handle) {
        EdgeSession here = residencies.session(handle);
        return here != null
                && here.application().equals(call.application())
                && !here.isBehind(call)
                && here.isIdle()
                && ParkedSessions.isReusable(here.state())
                && !here.wasChangedByOthers()
                && here.token().isLeased();
    }

    private synchronized void startTimer() {
        if (!isTimerRunning) {
            parked.untilNextExpiry(System.nanoTime()).ifPresent(delay -> {
                isTimerRunning = true;
                Background.after(delay).execute(() -> expired().forEach(this::closeAtToken));
            });
        }
    }

    private synchronized List<CloseParkedSession> expired() {
        List<CloseParkedSession> expired = parked.expire(System.nanoTime());
        isTimerRunning = false;
        startTimer();
        return expired;
    }

    private void closeAtToken(CloseParkedSession command) {
        var _ = tokens.askUntilAnswered(command.session().slot(), replyTo -> new TokenMessage.Change(command, replyTo))
                .thenAccept(reply -> {
                    if (reply.isDone()) {
                        residencies.happened(command.by().application(), new Event.Ended(command.session()));
                    }
                });
    }

    /** Begins to close all parked sessions. The client library closes those that this node no longer can. */
    @Override
    public void close() {
        List<CloseParkedSession> all;
        synchronized (this) {
            closed = true;
            all = parked.expire(System.nanoTime() + ParkedSessions.LIFETIME.toNanos());
        }
        all.forEach(this::closeAtToken);
    }
}
