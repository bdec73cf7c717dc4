package io.craton.hsm.ops.route.key;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.exchange.Migration;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The migration that each operator has last announced for a token on this node. Thread-safe. */
final class AnnouncedMigrations {
    static final Duration IDLE = Duration.ofMinutes(10);

    /** Each holds at most the digests of one request, and the handles of its objects. */
    static final int MAX = 64;

    /** An announcement does not hold for a later token in the same slot. */
    record Name(OperatorId operator, int slot, String serial) {}

    private record Entry(Migration migration, long usedNanos) {}

    private final Map<Name, Entry> announced = new HashMap<>();

    synchronized void begin(Name name, Migration migration, long nowNanos) {
        expire(nowNanos);
        if (announced.size() >= MAX && !announced.containsKey(name)) {
            throw new Refusal(ProblemKind.FULL, "Too many migrations are running on this node. Try again later.");
        }
        announced.put(name, new Entry(migration, nowNanos));
    }

    synchronized Optional<Migration> use(Name name, long nowNanos) {
        expire(nowNanos);
        return Optional.ofNullable(announced.computeIfPresent(name, (_, it) -> new Entry(it.migration(), nowNanos)))
                .map(Entry::migration);
    }

    private void expire(long nowNanos) {
        announced.values().removeIf(it -> nowNanos - it.usedNanos() > IDLE.toNanos());
    }
}
