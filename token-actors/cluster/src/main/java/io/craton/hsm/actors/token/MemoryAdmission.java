package io.craton.hsm.actors.token;

import io.craton.hsm.actors.memory.GroupMemory;
import io.craton.hsm.actors.memory.TokenCharges;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Charges the changes of a token to the budgets of its group, and refuses those that have no room. This happens on the
 * leader before the write, so applying an event never depends on a heap. Owned by the token actor; not thread-safe.
 */
final class MemoryAdmission {

    private final GroupMemory group;
    private final TokenCharges charges;
    private final Executor mailbox;

    /** @param state the recovered state */
    MemoryAdmission(GroupMemory group, TokenState state, Executor mailbox) {
        this.group = group;
        this.charges = group.loaded(state);
        this.mailbox = mailbox;
    }

    /**
     * The decision, or a refusal in its place. The events of an accepted decision are charged and must be written.
     *
     * @param applied the events of the decision
     * @param mayWrite the last condition for events that have room; if it is false, it arranges the next attempt
     * @param again queues the change again, or with a fault queues its refusal
     * @return empty if the change must wait
     */
    Optional<Decision<TokenEvent>> admit(
            Decision<TokenEvent> decision,
            List<AppliedEvent> applied,
            BooleanSupplier mayWrite,
            Consumer<Optional<Fault>> again) {
        if (applied.isEmpty()) {
            return Optional.of(decision);
        }
        List<TokenEvent> events = applied.stream().map(AppliedEvent::event).toList();
        TokenState state = applied.getFirst().before();
        TokenState after = applied.getLast().after();

        TokenFootprint growth = TokenFootprint.between(state, after);
        if (events.stream().noneMatch(MemoryAdmission::mayBeRefused)) {
            charges.add(growth);
        } else if (mustWait(growth, again)) {
            return Optional.empty();
        } else if (events.stream().anyMatch(this::isByOverdrawnOwner) || !charges.tryAdd(growth)) {
            return Optional.of(Decision.refused(Fault.DEVICE_MEMORY));
        }
        if (!mayWrite.getAsBoolean()) {
            charges.add(TokenFootprint.between(after, state));
            return Optional.empty();
        }
        return Optional.of(decision);
    }

    private boolean mustWait(TokenFootprint growth, Consumer<Optional<Fault>> again) {
        CompletableFuture<Boolean> ready =
                group.readyFor(Math.max(0, Math.max(growth.objectBytes(), growth.heapBytes())));
        if (ready.getNow(false)) {
            return false;
        }
        var _ = ready.thenAcceptAsync(
                isReady -> again.accept(isReady ? Optional.empty() : Optional.of(Fault.DEVICE_ERROR)), mailbox);
        return true;
    }

    /** Destroying an object is never refused, but leaves a result. Only refusing new objects bounds these results. */
    private boolean isByOverdrawnOwner(TokenEvent event) {
        return event instanceof TokenEvent.ObjectsCreated it
                && it.cause()
                        .filter(cause -> charges.isOverdrawnBy(
                                cause.request().application().owner()))
                        .isPresent();
    }

    /**
     * Whatever frees something, takes access away, records a checked PIN or follows a failover is never refused. Each of
     * these adds little, and is bounded by changes that can be refused.
     */
    private static boolean mayBeRefused(TokenEvent event) {
        return event instanceof TokenEvent.ObjectsCreated
                || event instanceof TokenEvent.ObjectChanged
                || event instanceof TokenEvent.AttributesChanged
                || event instanceof TokenEvent.KeyRotated
                || event instanceof TokenEvent.Restoring
                || event instanceof TokenEvent.EncryptionsReserved
                || event instanceof TokenEvent.DeviceLedgerChanged ledger
                        && ledger.noted().stream().anyMatch(key -> key.stage() == PendingKey.Stage.INTENDED)
                || event instanceof TokenEvent.SessionOpened
                || event instanceof TokenEvent.AllSessionsClosed
                || event instanceof TokenEvent.PinTryCounted
                || event instanceof TokenEvent.UnattendedChanged it && it.change() instanceof UnattendedChange.PinSet;
    }
}
