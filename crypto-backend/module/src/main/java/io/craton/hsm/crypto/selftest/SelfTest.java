package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.mechanism.Mechanism;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a known-answer test of the module for documentation.
 *
 * @param mechanism the test runs only on backends that implement this mechanism
 * @param source the publication that contains the test vector
 * @param atStart true if it runs at startup, false if on the first use of an algorithm that depends on it
 */
public record SelfTest(String name, Mechanism mechanism, String source, boolean atStart) {
    /** All known-answer tests. */
    public static List<SelfTest> catalogue() {
        return Stream.concat(
                        KnownAnswers.atStart().stream().map(answer -> of(answer, true)),
                        FirstUseAnswers.later().stream().map(answer -> of(answer, false)))
                .toList();
    }

    private static SelfTest of(KnownAnswer answer, boolean atStart) {
        return new SelfTest(answer.name(), answer.needed(), answer.source(), atStart);
    }
}
