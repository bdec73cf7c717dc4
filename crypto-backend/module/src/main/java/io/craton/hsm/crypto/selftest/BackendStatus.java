package io.craton.hsm.crypto.selftest;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The load and self-test status of one backend.
 *
 * @param name the name that the mechanism catalogue uses in its backend preference lists
 * @param version the provider and its version; empty if it could not be loaded
 * @param usable whether operations are routed to it
 * @param detail a single line that says that it passed, or why it is not used
 * @param tested when its tests began
 * @param tests in execution order; empty if it could not be loaded
 */
public record BackendStatus(
        String name, String version, boolean usable, String detail, Instant tested, List<SelfTestResult> tests) {
    public BackendStatus {
        tests = List.copyOf(tests);
    }

    /** The number of known-answer tests that passed. */
    long passed() {
        return tests.stream().filter(SelfTestResult::passed).count();
    }

    /** Whether the backend was loaded and failed a test. */
    public boolean hasFailed() {
        return passed() < tests.size();
    }

    /** This status after the module has entered the error state. */
    public BackendStatus failed(String reason) {
        return new BackendStatus(name, version, false, "the cryptographic module failed: " + reason, tested, tests);
    }

    /** This status with the results of tests that ran after startup. */
    BackendStatus with(List<SelfTestResult> later) {
        return new BackendStatus(
                name,
                version,
                usable,
                detail,
                tested,
                Stream.concat(tests.stream(), later.stream()).toList());
    }
}
