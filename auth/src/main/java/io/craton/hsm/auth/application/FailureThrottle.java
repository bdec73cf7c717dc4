package io.craton.hsm.auth.application;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.AddressBlock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Counts the failed authentications of each address. A throttled address is never locked out, because it may be a load
 * balancer, and no credential can be guessed. It is told to back off, and gets less processor time. Thread-safe.
 */
final class FailureThrottle {
    static final int MAX_FAILURES = 100;
    static final Duration WINDOW = Duration.ofMinutes(1);

    /** The address that has not failed for the longest time is forgotten. */
    static final int MAX_ADDRESSES = 4_096;

    /** Requests that wait for their turn. They stay in memory even if their connections are closed. */
    private static final int MAX_WAITING = 512;

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private record Window(Instant start, int failures) {}

    private final InstantSource clock;
    private final SequencedMap<String, Window> windows = new LinkedHashMap<>();

    /** All throttled addresses together verify one signature at a time, in the order of arrival. */
    private final Semaphore turn = new Semaphore(1, true);

    FailureThrottle(InstantSource clock) {
        this.clock = clock;
    }

    static Refusal refusal() {
        return new Refusal(
                ProblemKind.TOO_MANY_ATTEMPTS,
                "Too many requests from this address had invalid credentials. Check yours, and try again in a minute.");
    }

    /** Counts a failure, and returns whether the address was throttled before it. */
    synchronized boolean failed(String address) {
        String source = source(address);
        Window window = current(source);
        windows.putLast(source, new Window(window.start(), Math.min(window.failures() + 1, MAX_FAILURES)));
        if (windows.size() > MAX_ADDRESSES) {
            windows.pollFirstEntry();
        }
        return window.failures() >= MAX_FAILURES;
    }

    /** Runs an expensive check for a client. */
    boolean limited(String address, BooleanSupplier check) {
        if (current(source(address)).failures() < MAX_FAILURES) {
            return check.getAsBoolean();
        }
        try {
            if (turn.getQueueLength() < MAX_WAITING && turn.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    return check.getAsBoolean();
                } finally {
                    turn.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw refusal();
    }

    private synchronized Window current(String source) {
        Instant now = clock.instant();
        Window window = windows.get(source);
        return window == null || Duration.between(window.start(), now).abs().compareTo(WINDOW) >= 0
                ? new Window(now, 0)
                : window;
    }

    private static String source(String address) {
        try {
            return AddressBlock.ofClient(AddressBlock.parse(address));
        } catch (IllegalArgumentException e) {
            return address;
        }
    }
}
