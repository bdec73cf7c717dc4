package io.craton.hsm.actors.token;

import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares a device with the ledgers of all slots, and refills it. The only keys that it destroys are expired temporary ones. */
public final class DeviceSurvey {
    /** For reading the ledgers, and for a small device. The next survey continues an unfinished refill. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration TIME_PER_KEY = Duration.ofMillis(3);

    /** With the timeout, this stays below {@link DeviceLedger#MAX_WORK}. */
    private static final Duration MAX_EXTRA = Duration.ofMinutes(3);

    private record Known(Map<String, DeviceEntry> live, Map<String, PendingKey.Stage> pending) {
        boolean has(String label) {
            return live.containsKey(label) || pending.containsKey(label);
        }

        int count(PendingKey.Stage stage) {
            return Collections.frequency(pending.values(), stage);
        }
    }

    private DeviceSurvey() {}

    /** Blocks. Refused unless every token answers. */
    public static Outcome<DeviceReport> run(TokenClient tokens, DeviceBinding device, DeviceCustodian custodian) {
        long readBy = System.nanoTime() + TIMEOUT.toNanos();
        return read(tokens, device, readBy).flatMap(before -> {
            long deadline = readBy + Math.min(before.live().size() * TIME_PER_KEY.toNanos(), MAX_EXTRA.toNanos());
            var found = DeviceCustodian.until(
                    deadline - TIMEOUT.toNanos() / 4,
                    () -> custodian.survey(before.live().values()));
            // Keys that were created or destroyed meanwhile are neither unknown nor missing.
            return read(tokens, device, deadline)
                    .map(after -> new DeviceReport(
                            after.live().size(),
                            after.count(PendingKey.Stage.INTENDED),
                            after.count(PendingKey.Stage.TOMBSTONE),
                            found.others().stream()
                                    .filter(label -> !before.has(label) && !after.has(label))
                                    .collect(Collectors.toUnmodifiableSet()),
                            found.missing().stream()
                                    .filter(after.live()::containsKey)
                                    .collect(Collectors.toUnmodifiableSet()),
                            found.lost().stream()
                                    .filter(after.live()::containsKey)
                                    .collect(Collectors.toUnmodifiableSet()),
                            found.refilled(),
                            found.isComplete()));
        });
    }

    private static Outcome<Known> read(TokenClient tokens, DeviceBinding device, long deadline) {
        TokenSlots slots = tokens.slots(deadline);
        if (!slots.silent().isEmpty()) {
            return Outcome.refused(tokens.noAnswerFault(slots.silent().getFirst()));
        }
        Known known = new Known(new HashMap<>(), new HashMap<>());
        for (SlotId slot : slots.found()) {
            Optional<String> next = Optional.of("");
            while (next.isPresent()) {
                String after = next.get();
                if (!(tokens.ask(slot, deadline, to -> new TokenMessage.ReadLedger(device, after, to))
                        instanceof Outcome.Done<?>(TokenReply.LedgerRead(DeviceLedger.Page page)))) {
                    return Outcome.refused(tokens.noAnswerFault(slot));
                }
                page.live().forEach(key -> known.live().put(key.label(), key));
                page.pending().forEach(key -> known.pending().put(key.label(), key.stage()));
                next = page.last();
            }
        }
        return Outcome.done(known);
    }
}
