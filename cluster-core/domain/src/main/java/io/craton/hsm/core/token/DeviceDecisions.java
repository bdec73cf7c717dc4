package io.craton.hsm.core.token;

import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.key.KeyClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The decisions that keep a token's {@link DeviceLedger} consistent with its objects. Pure. */
public final class DeviceDecisions {
    private DeviceDecisions() {}

    public static Decision<TokenEvent> decide(TokenState state, LedgerCommand command, KeyClock clock) {
        DeviceLedger ledger = state.lifecycles().devices();
        return switch (command) {
            case LedgerCommand.Intend it -> intend(ledger, it, clock);
            case LedgerCommand.Release it -> release(ledger, PendingKey.tombstone(it.label(), it.device()));
            case LedgerCommand.Advance it -> advance(ledger, it.keys(), clock);
        };
    }

    private static Decision<TokenEvent> intend(DeviceLedger ledger, LedgerCommand.Intend it, KeyClock clock) {
        PendingKey known = ledger.pending().get(it.label());
        if (!ledger.device().equals(Optional.of(it.device()))
                || (known != null && known.stage() != PendingKey.Stage.INTENDED)) {
            return Decision.refused(Fault.DEVICE_ERROR);
        }
        if (known != null || ledger.live().containsKey(it.label())) {
            return Decision.unchanged();
        }
        int limit = it.session().isPresent() ? DeviceLedger.MAX_PENDING_FOR_SESSIONS : DeviceLedger.MAX_PENDING;
        if (ledger.pending().size() >= limit
                || ledger.pending().size() + ledger.live().size() >= DeviceLedger.MAX_KEYS) {
            return Decision.refused(Fault.DEVICE_MEMORY);
        }
        long due = clock.millis() + Math.clamp(it.patienceMillis(), 0, DeviceLedger.MAX_WORK.toMillis());
        return changed(
                ledger,
                List.of(new PendingKey(
                        it.label(), it.device(), PendingKey.Stage.INTENDED, due, clock.epoch(), it.session())),
                List.of());
    }

    /** A key that was swept or forgotten gets a new tombstone, because a paused sender may have created it since. */
    private static Decision<TokenEvent> release(DeviceLedger ledger, PendingKey tombstone) {
        PendingKey known = ledger.pending().get(tombstone.label());
        if (ledger.live().containsKey(tombstone.label()) || tombstone.equals(known)) {
            return Decision.unchanged();
        }
        return known == null && ledger.pending().size() >= DeviceLedger.MAX_PENDING
                ? Decision.refused(Fault.DEVICE_MEMORY)
                : changed(ledger, List.of(tombstone), List.of());
    }

    /** An intent from before a restore is only forgotten: the cluster that made the backup may have completed it. */
    private static Decision<TokenEvent> advance(DeviceLedger ledger, List<PendingKey> keys, KeyClock clock) {
        List<PendingKey> noted = new ArrayList<>();
        List<String> forgotten = new ArrayList<>();
        for (PendingKey key : keys) {
            if (!key.equals(ledger.pending().get(key.label()))) {
                continue;
            }
            if (key.stage() == PendingKey.Stage.TOMBSTONE) {
                noted.add(key.sweptUntil(clock.millis() + DeviceLedger.GRACE.toMillis()));
            } else if (key.stage() == PendingKey.Stage.INTENDED && key.epoch() == clock.epoch()) {
                noted.add(PendingKey.tombstone(key.label(), key.device()));
            } else {
                forgotten.add(key.label());
            }
        }
        return noted.isEmpty() && forgotten.isEmpty() ? Decision.unchanged() : changed(ledger, noted, forgotten);
    }

    private static Decision<TokenEvent> changed(DeviceLedger ledger, List<PendingKey> noted, List<String> forgotten) {
        return Decision.accepted(
                new TokenEvent.DeviceLedgerChanged(ledger.device(), List.copyOf(noted), List.copyOf(forgotten)),
                Result.NOTHING);
    }

    /** Refuses a decision that stores keys which the ledger does not admit. A retry still gets its first result. */
    public static Decision<TokenEvent> admitted(
            TokenState state, List<NewObject> objects, Decision<TokenEvent> decision) {
        return decision instanceof Decision.Accepted<TokenEvent> it
                        && !it.events().isEmpty()
                        && !objects.stream()
                                .flatMap(object -> object.material().stream())
                                .allMatch(
                                        material -> state.lifecycles().devices().admits(material.entry()))
                ? Decision.refused(Fault.DEVICE_ERROR)
                : decision;
    }
}
