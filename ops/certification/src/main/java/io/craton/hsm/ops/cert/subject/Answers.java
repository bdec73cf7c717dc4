package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Converts the module's outcomes to test results or exceptions. */
final class Answers {
    /** Faults for invalid input, such as a bad signature, ciphertext or key. They are valid test results. */
    private static final Set<Fault> INVALID_INPUT = EnumSet.of(
            Fault.SIGNATURE_INVALID,
            Fault.SIGNATURE_LEN_RANGE,
            Fault.ENCRYPTED_DATA_INVALID,
            Fault.ENCRYPTED_DATA_LEN_RANGE,
            Fault.DATA_INVALID,
            Fault.ATTRIBUTE_VALUE_INVALID,
            Fault.TEMPLATE_INCONSISTENT);

    private static final Set<Fault> BROKEN = EnumSet.of(Fault.DEVICE_ERROR, Fault.DEVICE_MEMORY);

    private Answers() {}

    /** @throws NotOfferedException if the module refused the operation */
    static <T> T of(Outcome<T> outcome, Object what) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) -> throw refusal(fault, what);
        };
    }

    /** Empty if the input is invalid. */
    static <T> Optional<T> unlessInvalid(Outcome<T> outcome, Object what) {
        return outcome instanceof Outcome.Refused<T>(Fault fault, var _) && INVALID_INPUT.contains(fault)
                ? Optional.empty()
                : Optional.of(of(outcome, what));
    }

    private static RuntimeException refusal(Fault fault, Object what) {
        return BROKEN.contains(fault)
                ? new IllegalStateException("the module failed on " + what + ": " + fault)
                : new NotOfferedException(what + " is refused with " + fault);
    }
}
