package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.ActiveOperation;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.HeldUses;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.limit.StatefulSigning;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.separation.UseEffects;
import io.craton.hsm.core.separation.UseTable;
import io.craton.hsm.crypto.custody.OpenKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the usage limits of keys on this node. Each use comes from a block that the key's token has committed
 * before, so all nodes together never exceed a limit. Thread-safe.
 */
public final class UsageBudget {
    private static final Logger LOG = LoggerFactory.getLogger(UsageBudget.class);
    private static final Duration EXPLANATION_INTERVAL = Duration.ofMinutes(1);

    private record Counted(SlotId slot, ObjectHandle key, LimitedOperation operation) {}

    private final TokenClient tokens;
    private final String holder;
    private final BiConsumer<Duration, Runnable> timer;
    private final AtomicLong sequence = new AtomicLong();

    /** The slots for which a refused stateful signature was logged within {@link #EXPLANATION_INTERVAL}. */
    private final Set<SlotId> explained = ConcurrentHashMap.newKeySet();

    /** Only keys that were used within {@link UsageAllowance#HOLD}, or whose token has not answered yet. */
    private final Map<Counted, UsageAllowance> allowances = new ConcurrentHashMap<>();

    /** @param holder see {@link io.craton.hsm.core.limit.UseBlock#holder} */
    public UsageBudget(TokenClient tokens, String holder, BiConsumer<Duration, Runnable> timer) {
        this.tokens = tokens;
        this.holder = holder;
        this.timer = timer;
    }

    /** The count of one call. It is taken only once, even if the node loses the key and computes the result again. */
    final class Charge {
        private final Call call;
        private final SlotId slot;
        private final ObjectHandle handle;
        private final Operation operation;
        private final long bytes;
        private final List<LimitedOperation> paid = new ArrayList<>();

        private Charge(Call call, SlotId slot, ObjectHandle handle, Operation operation, long bytes) {
            this.bytes = bytes;
            this.call = call;
            this.slot = slot;
            this.handle = handle;
            this.operation = operation;
        }

        /** What the call has yet to pay to the limits of the key. Refused later: KEY_EXHAUSTED. */
        List<UseReservation> due(EdgeObject key, OperationSpec use) {
            if (key.limits().isEmpty()) {
                return List.of();
            }
            return counters(key, operation, use, bytes).stream()
                    .filter(it -> !paid.contains(it))
                    .<UseReservation>map(it -> new Uses(
                            call, new Counted(slot, key.countedAs(handle), it), key, it.units(bytes), paid::add))
                    .toList();
        }

        /** Present for a stateful signature, which needs a new index for every computation. */
        Optional<Index> index(OpenKey key) {
            return operation == Operation.SIGN && key.type().isStateful()
                    ? Optional.of(new Index(call, slot, handle))
                    : Optional.empty();
        }
    }

    /** The uses that a computation takes from one limit. */
    private final class Uses implements UseReservation {
        private final Call call;
        private final Counted counted;
        private final EdgeObject key;
        private final long units;
        private final Consumer<LimitedOperation> onTaken;
        private @Nullable UsageAllowance entered;
        private boolean isMissed;
        private boolean isTaken;

        Uses(Call call, Counted counted, EdgeObject key, long units, Consumer<LimitedOperation> onTaken) {
            this.call = call;
            this.counted = counted;
            this.key = key;
            this.units = units;
            this.onTaken = onTaken;
        }

        /** A call that had to wait keeps the block on this node until it has its permit, so that it does not wait for ever. */
        @Override
        public Outcome<Outcome.Unit> await() {
            if (isTaken || (!isMissed && entered == null && allowance(counted).has(key, units))) {
                return Outcome.OK;
            }
            while (entered == null) {
                UsageAllowance allowance = allowance(counted);
                entered = allowance.enter() ? allowance : null;
            }
            return awaitBlock(call, counted.slot(), entered, key, units);
        }

        @Override
        public boolean take() {
            if (isTaken) {
                return true;
            }
            UsageAllowance allowance = allowances.get(counted);
            isTaken = allowance != null && allowance.take(key, units);
            isMissed = !isTaken;
            if (isTaken) {
                onTaken.accept(counted.operation());
                end();
            }
            return isTaken;
        }

        @Override
        public void end() {
            if (entered != null) {
                entered.leave();
                entered = null;
            }
        }
    }

    /** The one-time key of a stateful signature. The token commits it, so it is gone even if no permit follows. */
    final class Index implements UseReservation {
        private final Call call;
        private final SlotId slot;
        private final ObjectHandle key;
        private @Nullable Outcome<Long> taken;

        private Index(Call call, SlotId slot, ObjectHandle key) {
            this.call = call;
            this.slot = slot;
            this.key = key;
        }

        @Override
        public Outcome<Outcome.Unit> await() {
            if (taken == null) {
                taken = takeIndex(call, slot, key);
            }
            return taken.map(_ -> Outcome.Unit.UNIT);
        }

        @Override
        public boolean take() {
            return taken != null && taken.isDone();
        }

        MechanismParameters leaf() {
            return new MechanismParameters.Leaf(Refusal.valueOf(Objects.requireNonNull(taken)));
        }
    }

    /** @param bytes how much the call processes, for {@link LimitedOperation#PROTECT_BYTES} */
    Charge charge(Call call, SlotId slot, ObjectHandle key, Operation operation, long bytes) {
        return new Charge(call, slot, key, operation, bytes);
    }

    /** The limits of the key that a use counts against. */
    private static List<LimitedOperation> counters(EdgeObject key, Operation operation, OperationSpec use, long bytes) {
        UseEffects effects = UseTable.effects(
                key.attributes(), operation, use.mechanism(), use.parameters(), Math.toIntExact(bytes));
        List<LimitedOperation> types = Stream.concat(
                        Stream.of(operation), effects.needPermission(key.attributes()).stream())
                .flatMap(it -> LimitedOperation.of(it).stream())
                .toList();
        return Stream.of(LimitedOperation.values())
                .filter(it -> key.limits().restrict(it) && types.stream().anyMatch(it::counts))
                .toList();
    }

    /** What the next part of an operation has to pay to a limit in bytes. */
    List<UseReservation> dueForPart(Call call, SlotId slot, ActiveOperation operation, int bytes) {
        LimitedOperation counter = LimitedOperation.PROTECT_BYTES;
        if (operation.operation() == Operation.DIGEST) {
            return List.of();
        }
        EdgeObject key = operation.keys().getFirst().resolved().object();
        if (!key.limits().restrict(counter)
                || !counters(key, operation.operation(), operation.use(), 0).contains(counter)) {
            return List.of();
        }
        long before = operation.countedBytes().getAndAdd(bytes);
        long units = counter.units(before + bytes) - counter.units(before);
        Counted counted = new Counted(slot, key.countedAs(operation.use().key()), counter);
        return units == 0 ? List.of() : List.of(new Uses(call, counted, key, units, _ -> {}));
    }

    /** If the key is dropped meanwhile, the caller discards the refusal and requests the key again. */
    private Outcome<Outcome.Unit> awaitBlock(
            Call call, SlotId slot, UsageAllowance allowance, EdgeObject key, long units) {
        while (key.isLive() && call.remainingNanos() > 0) {
            Optional<CompletableFuture<Outcome<TokenReply.UsesReserved>>> asked = allowance.askUnlessHeld(key, units);
            if (asked.isEmpty()) {
                return Outcome.OK;
            }
            try {
                Outcome<TokenReply.UsesReserved> reply =
                        tokens.awaitWithMajority(slot, asked.get(), call.deadlineNanos());
                Optional<Fault> refusal = reply instanceof Outcome.Done<TokenReply.UsesReserved>(var it)
                        ? it.refusal()
                        : Optional.of(Fault.DEVICE_ERROR);
                if (refusal.isPresent()) {
                    return Outcome.refused(refusal.get());
                }
            } catch (TimeoutException | ExecutionException e) {
                break;
            }
        }
        return Outcome.refused(tokens.noAnswerFault(slot));
    }

    private UsageAllowance allowance(Counted counted) {
        return allowances.computeIfAbsent(
                counted,
                _ -> new UsageAllowance(new HeldUses(counted.key(), counted.operation(), holder), new Host(counted)));
    }

    /**
     * The index of a one-time key that was never handed out before and never will be again. Each index is committed on
     * its own, so no node holds one that it could use twice. Call it without a crypto permit, for every computation.
     *
     * @return KEY_EXHAUSTED after the last index, and for ever after a restore; STATEFUL_SIGNING_OFF
     */
    Outcome<Long> takeIndex(Call call, SlotId slot, ObjectHandle key) {
        Outcome<TokenReply.IndexTaken> taken =
                tokens.ask(call, slot, replyTo -> new TokenMessage.TakeIndex(key, replyTo));
        if (taken.isRefused(Fault.STATEFUL_SIGNING_OFF) && explained.add(slot)) {
            // An application sees only a return value.
            LOG.warn("{}: {}. {}", tokens.name(call, slot), StatefulSigning.OFF, StatefulSigning.NEXT_STEP);
            timer.accept(EXPLANATION_INTERVAL, () -> explained.remove(slot));
        }
        return taken.map(TokenReply.IndexTaken::index);
    }

    /** The current counters of a key with limits, from its token's leader. */
    public Outcome<LimitStatus> status(Call call, SlotId slot, ObjectHandle key) {
        return tokens.ask(call, slot, replyTo -> new TokenMessage.ReadLimits(key, replyTo))
                .map(TokenReply.Limits::status);
    }

    /** A request of this process also closes the block of an earlier process of this node, which then counts as used. */
    public void recalled(EdgeMessage.RecallUses it) {
        allowance(new Counted(it.slot(), it.key(), it.operation()))
                .recall(it.block().holder().equals(holder) ? it.block().sequence() : Long.MAX_VALUE);
    }

    /** Gives up all blocks. Call when no more calls arrive. A block that is not returned counts as used. */
    public CompletableFuture<?> release() {
        return CompletableFuture.allOf(
                allowances.values().stream().map(UsageAllowance::release).toArray(CompletableFuture<?>[]::new));
    }

    private final class Host implements UsageAllowance.Host {
        private final Counted counted;

        Host(Counted counted) {
            this.counted = counted;
        }

        @Override
        public long nextSequence() {
            return sequence.incrementAndGet();
        }

        @Override
        public CompletionStage<Outcome<TokenReply.UsesReserved>> send(BlockRequest request) {
            return tokens.askUntilAnswered(counted.slot(), replyTo -> new TokenMessage.ReserveUses(request, replyTo));
        }

        @Override
        public void later(Duration delay, Runnable task) {
            timer.accept(delay, task);
        }

        @Override
        public void retired(UsageAllowance allowance) {
            allowances.remove(counted, allowance);
        }
    }
}
