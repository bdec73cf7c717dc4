package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.journal.RecentChanges.ChangeId;
import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.shard.NoMajorityException;
import io.craton.hsm.actors.shard.ShardRouter;
import io.craton.hsm.core.Octets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A cluster-wide state that any node can read and change. A change is computed locally from the latest known state and
 * is committed only if that state is still current; otherwise it is computed again. Thread-safe; every method blocks.
 */
public final class AgreedState<S, E> {
    /** The events of a change (none if there is nothing to change), and the result for the caller. */
    public record Change<E, A>(List<E> events, A answer) {}

    /**
     * The state cannot be read or changed: no majority answered in time, the journal rejected the change, or the state is too large. The
     * message names the cause, in lower case and without a full stop, and may be shown to operators. Unless it says otherwise, a change may
     * have taken effect.
     */
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1L;

        public UnavailableException(String message) {
            super(message);
        }
    }

    private record Versioned<S>(long version, S state) {}

    /** The state that {@link #follow} last read, and the local replica's position before that read. */
    private record Followed<S>(S state, long change, long readNanos) {}

    /** {@link #follow} rereads the state after this time even if nothing has changed. */
    private static final Duration READ_AGAIN = Duration.ofMinutes(1);

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

    /** See {@link OutcomeCheck#collect}. */
    static final ScopedValue<Consumer<OutcomeCheck>> UNANSWERED = ScopedValue.newInstance();

    private final AgreedKind<S, E> kind;
    private final ShardRouter<AgreedMessage> router;
    private final LongSupplier lastChange;
    private volatile @Nullable Versioned<S> latestKnown;
    private volatile @Nullable Followed<S> followed;

    /** @param lastChange increases when the local replica applies a change of this state */
    AgreedState(AgreedKind<S, E> kind, ShardRouter<AgreedMessage> router, LongSupplier lastChange) {
        this.kind = kind;
        this.router = router;
        this.lastChange = lastChange;
    }

    /** Reads the state, including every change acknowledged on any node before this call. */
    public S read(Duration timeout) throws UnavailableException {
        return fetch(System.nanoTime() + timeout.toNanos()).state();
    }

    /**
     * Like {@link #read}, but the state is only transferred if it has changed. Otherwise the instance that this node
     * already knows is returned.
     */
    public S refresh(Duration timeout) throws UnavailableException {
        Versioned<S> base = latestKnown;
        if (base == null) {
            return read(timeout);
        }
        AgreedReply reply = ask(
                replyTo -> new AgreedMessage.ReadIfChanged(base.version(), replyTo),
                System.nanoTime() + timeout.toNanos());
        return reply instanceof AgreedReply.Unchanged
                ? base.state()
                : received(reply).state();
    }

    /**
     * The state for callers that poll it: read again only when this node's replica has applied a change of it since the
     * last call, so that polling costs no message. It may lack a change that has not reached this node yet; a later call
     * has it.
     */
    public S follow(Duration timeout) throws UnavailableException {
        long change = lastChange.getAsLong();
        Followed<S> last = followed;
        if (last != null && last.change() == change && System.nanoTime() - last.readNanos() < READ_AGAIN.toNanos()) {
            return last.state();
        }
        S state = read(timeout);
        followed = new Followed<>(state, change, System.nanoTime());
        return state;
    }

    /** Returns a listener for all changes of the local replica, which passes on only those of this state. */
    public Runnable onlyOwnChanges(Runnable listener) {
        AtomicLong passedOn = new AtomicLong(Long.MIN_VALUE);
        return () -> {
            long change = lastChange.getAsLong();
            if (passedOn.getAndSet(change) != change) {
                listener.run();
            }
        };
    }

    /**
     * Commits the change that {@code decide} computes, once, however often it has to be sent.
     *
     * @param decide a pure function; called again with a newer state if another change came first
     */
    public <A> A change(Duration timeout, Function<S, Change<E, A>> decide) throws UnavailableException {
        return change(timeout, decide, false);
    }

    /**
     * Reads the state and commits an event that changes nothing, so that every change that is under way is computed
     * again. If changes of two states each fence the other state while they decide, at least one of them sees the other.
     *
     * @param unchanged returns an event that leaves the state as it is
     */
    public S fence(Duration timeout, Function<S, E> unchanged) throws UnavailableException {
        // A fence is not the change that the caller has asked for, so its outcome is of no interest.
        return ScopedValue.where(UNANSWERED, _ -> {})
                .call(() -> change(timeout, state -> new Change<>(List.of(unchanged.apply(state)), state)));
    }

    /**
     * Commits a change and takes a snapshot after it, which supersedes everything persisted before.
     *
     * @param decide returns at least one event, which may be one that changes nothing
     */
    public void renew(Duration timeout, Function<S, List<E>> decide) throws UnavailableException {
        change(timeout, state -> new Change<>(decide.apply(state), true), true);
    }

    private <A> A change(Duration timeout, Function<S, Change<E, A>> decide, boolean thenSnapshot)
            throws UnavailableException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Versioned<S> base = latestKnown;
        boolean isFresh = base == null;
        if (base == null) {
            base = fetch(deadline);
        }
        while (true) {
            Change<E, A> change = decide.apply(base.state());
            if (change.events().isEmpty()) {
                if (isFresh) {
                    return change.answer();
                }
                base = fetch(deadline);
            } else {
                Versioned<S> next = after(base, change.events());
                Versioned<S> now = append(base, next, change.events(), thenSnapshot, deadline);
                if (now == next) {
                    return change.answer();
                }
                base = now;
            }
            isFresh = true;
        }
    }

    private Versioned<S> after(Versioned<S> base, List<E> events) {
        S state = base.state();
        for (E event : events) {
            state = kind.evolve().apply(state, event);
        }
        // The change's ID is a record too.
        return new Versioned<>(base.version() + events.size() + 1, state);
    }

    private Versioned<S> fetch(long deadlineNanos) throws UnavailableException {
        return received(ask(AgreedMessage.Read::new, deadlineNanos));
    }

    private Versioned<S> received(AgreedReply reply) throws UnavailableException {
        return switch (Asks.expect(AgreedReply.ToRead.class, reply)) {
            case AgreedReply.Current current -> known(decoded(current));
            case AgreedReply.TooLarge _ -> throw tooLarge();
        };
    }

    /** Returns the {@code next} instance if the events were committed, and otherwise the current state. */
    private Versioned<S> append(
            Versioned<S> base, Versioned<S> next, List<E> events, boolean thenSnapshot, long deadlineNanos)
            throws UnavailableException {
        List<Octets> encoded = events.stream()
                .map(event -> Octets.wrap(kind.eventType().encode().apply(event)))
                .toList();
        // Not from the cryptographic module, because a node whose module has failed must still report that.
        ChangeId id = new ChangeId(base.version(), ThreadLocalRandom.current().nextLong());
        AtomicInteger attempts = new AtomicInteger();
        AgreedReply reply;
        try {
            reply = ask(
                    replyTo -> {
                        attempts.incrementAndGet();
                        return new AgreedMessage.Append(id, encoded, thenSnapshot, replyTo);
                    },
                    deadlineNanos);
        } catch (UnavailableException e) {
            UNANSWERED.orElse(_ -> {}).accept(() -> isCommitted(id));
            throw e;
        }
        return switch (Asks.expect(AgreedReply.ToAppend.class, reply)) {
            case AgreedReply.Appended _ -> known(next);
            case AgreedReply.Current current -> known(decoded(current));
            // The only attempt was refused: this node has not looked at the state for a long time.
            case AgreedReply.Forgotten _ when attempts.get() == 1 -> fetch(deadlineNanos);
            case AgreedReply.Forgotten _ -> {
                latestKnown = null;
                throw new UnavailableException("the cluster state \"" + kind.name()
                        + "\" has changed too often to tell whether this change was made");
            }
            case AgreedReply.TooLarge _ -> throw tooLarge();
            case AgreedReply.Rejected _ -> throw rejected();
        };
    }

    /** Empty if the leader does not answer, or has forgotten. */
    private Optional<Boolean> isCommitted(ChangeId id) {
        try {
            AgreedReply reply = ask(
                    replyTo -> new AgreedMessage.FindChange(id, replyTo), System.nanoTime() + CHECK_TIMEOUT.toNanos());
            return reply instanceof AgreedReply.Forgotten
                    ? Optional.empty()
                    : Optional.of(reply instanceof AgreedReply.Appended);
        } catch (UnavailableException e) {
            return Optional.empty();
        }
    }

    private Versioned<S> decoded(AgreedReply.Current current) {
        return new Versioned<>(
                current.version(),
                kind.stateType().decode().apply(current.state().toByteArray()));
    }

    private Versioned<S> known(Versioned<S> versioned) {
        latestKnown = versioned;
        return versioned;
    }

    private AgreedReply ask(Function<ActorRef<AgreedReply>, AgreedMessage> message, long deadlineNanos)
            throws UnavailableException {
        try {
            return router.ask(AgreedStates.GROUP, kind.number(), message, deadlineNanos)
                    .toCompletableFuture()
                    .get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw noMajority();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof TimeoutException || e.getCause() instanceof NoMajorityException
                    ? noMajority()
                    : notSent(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the request was interrupted");
        }
    }

    private static UnavailableException noMajority() {
        return new UnavailableException("no majority of nodes answers");
    }

    private static UnavailableException notSent(ExecutionException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return new UnavailableException("this node could not send the request (" + cause.getMessage() + ")");
    }

    private UnavailableException rejected() {
        return new UnavailableException("the journal rejected the change to the cluster state \"" + kind.name()
                + "\" and did not store it; see the log of the leader of group meta");
    }

    private UnavailableException tooLarge() {
        return new UnavailableException("the cluster state \"" + kind.name() + "\" exceeds the size limit of "
                + AgreedReply.MAX_STATE_BYTES / 1024 + " KiB");
    }
}
