package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs known-answer tests on the first use of an algorithm, so that startup does not wait for algorithms that may never
 * be used (FIPS 140-3, section 7.10.3: before the first operational use). Every backend that implements the algorithm
 * must pass, or the module enters the error state. Thread-safe; once a mechanism has passed, the check costs one read.
 * A test can take seconds, so only the callers that need it wait for it.
 */
public final class FirstUseTests {
    private static final Logger LOG = LoggerFactory.getLogger(FirstUseTests.class);

    private enum Status {
        PASSED,
        FAILED
    }

    /** A known-answer test that runs once. */
    private final class FirstUse {
        private final KnownAnswer answer;
        private @Nullable Boolean passed; // guarded by this

        FirstUse(KnownAnswer answer) {
            this.answer = answer;
        }

        synchronized boolean passes() {
            if (passed == null) {
                List<BackendStatus> statuses = run(List.of(answer));
                record(statuses);
                passed = statuses.stream().noneMatch(BackendStatus::hasFailed);
            }
            return passed;
        }
    }

    private final List<KnownAnswer> early;
    private final List<FirstUse> firstUses;
    private final List<Backend> backends;
    private final SecretMemory secrets;
    private final Consumer<String> onFailure;
    private final AtomicReferenceArray<@Nullable Status> statusByMechanism =
            new AtomicReferenceArray<>(Mechanism.values().length);
    /** The results from startup, or from the latest repetition of all tests. Guarded by this. */
    private List<BackendStatus> latest;

    /** Keyed by backend name. Guarded by this. */
    private final Map<String, List<SelfTestResult>> results = new HashMap<>();

    /**
     * @param early the tests that ran at startup
     * @param answers the tests that run on first use
     * @param onFailure called with the first failure
     */
    public FirstUseTests(
            List<KnownAnswer> early,
            List<KnownAnswer> answers,
            List<Backend> backends,
            List<BackendStatus> atStart,
            SecretMemory secrets,
            Consumer<String> onFailure) {
        this.early = early;
        this.firstUses = answers.stream().map(FirstUse::new).toList();
        this.backends = List.copyOf(backends);
        this.latest = List.copyOf(atStart);
        this.secrets = secrets;
        this.onFailure = onFailure;
    }

    /**
     * Runs the tests that the mechanism depends on, on the first call. Returns DEVICE_ERROR if one failed,
     * DEVICE_MEMORY if there is currently no memory to run them, otherwise null.
     */
    @Nullable
    public Fault refusal(Mechanism mechanism) {
        Status result = statusByMechanism.get(mechanism.ordinal());
        if (result == null) {
            try {
                result = test(mechanism);
            } catch (SecretMemoryException e) {
                LOG.error("cannot run the self-test of {} yet: {}", mechanism, e.getMessage());
                return Fault.DEVICE_MEMORY;
            }
        }
        return result == Status.PASSED ? null : Fault.DEVICE_ERROR;
    }

    private Status test(Mechanism mechanism) {
        boolean passed = true;
        for (FirstUse test : firstUses) {
            if (test.answer.precedes(mechanism)) {
                passed &= test.passes();
            }
        }
        Status result = passed ? Status.PASSED : Status.FAILED;
        statusByMechanism.set(mechanism.ordinal(), result);
        return result;
    }

    private synchronized void record(List<BackendStatus> statuses) {
        statuses.forEach(status ->
                results.computeIfAbsent(status.name(), _ -> new ArrayList<>()).addAll(status.tests()));
    }

    /** Runs the tests sequentially on this thread, so that other threads can keep working. */
    private List<BackendStatus> run(List<KnownAnswer> wanted) {
        List<BackendStatus> statuses = backends.stream()
                .map(backend -> BackendTests.run(backend, wanted.stream(), secrets))
                .toList();
        statuses.stream()
                .filter(BackendStatus::hasFailed)
                .findFirst()
                .ifPresent(status -> onFailure.accept("backend " + status.name() + ": " + status.detail()));
        return statuses;
    }

    /** Repeats all known-answer tests, including those of algorithms that have not been used yet. May take seconds. */
    public List<BackendStatus> repeat() {
        List<BackendStatus> statuses =
                run(Stream.concat(early.stream(), firstUses.stream().map(test -> test.answer))
                        .toList());
        synchronized (this) {
            latest = latest.stream()
                    .map(previous -> statuses.stream()
                            .filter(status -> status.name().equals(previous.name()))
                            .findFirst()
                            .orElse(previous))
                    .toList();
            results.clear();
        }
        return statuses;
    }

    /** The backend statuses from startup or the latest repetition, plus the tests that have run since. */
    public synchronized List<BackendStatus> statuses() {
        return latest.stream()
                .map(status -> status.with(results.getOrDefault(status.name(), List.of())))
                .toList();
    }
}
