package io.craton.hsm.actors.token;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.token.PinRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The delay after a wrong PIN before the same owner's next PIN is checked: 100 ms after the first failure, doubling up
 * to 5 s, counted from the last failure seen here. Other owners are not delayed. Not thread-safe.
 */
final class PinBackOff {
    private static final Duration FIRST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private record Attempter(Role role, OwnerId owner) {}

    /** Only failures within the longest back-off are kept. */
    private final Map<Attempter, Long> lastFailureNanos = new HashMap<>();

    void failed(Role role, OwnerId owner, long nowNanos) {
        lastFailureNanos.values().removeIf(last -> nowNanos - last > LONGEST.toNanos());
        lastFailureNanos.put(new Attempter(role, owner), nowNanos);
    }

    Duration of(Role role, OwnerId owner, PinRecord pin, long nowNanos) {
        Long last = lastFailureNanos.get(new Attempter(role, owner));
        int failures = pin.triesOf(owner);
        // A locked PIN is refused without being checked.
        if (last == null || failures == 0 || pin.isLockedFor(owner)) {
            return Duration.ZERO;
        }
        long wanted = Math.min(LONGEST.toNanos(), FIRST.toNanos() << Math.min(failures - 1, 10));
        return Duration.ofNanos(Math.max(0, wanted - (nowNanos - last)));
    }
}
