package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Names;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts between the refusals of a device, faults, and the {@link Failure}s with which work on a device ends early. */
final class DeviceFaults {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceFaults.class);

    /** The return values that are about the request. With any other, another instance may succeed. */
    private static final Map<Long, Fault> FAULTS = Stream.of(
                    Fault.ATTRIBUTE_VALUE_INVALID,
                    Fault.CURVE_NOT_SUPPORTED,
                    Fault.DATA_INVALID,
                    Fault.DATA_LEN_RANGE,
                    Fault.DEVICE_MEMORY,
                    Fault.FUNCTION_NOT_SUPPORTED,
                    Fault.KEY_FUNCTION_NOT_PERMITTED,
                    Fault.KEY_NOT_WRAPPABLE,
                    Fault.KEY_SIZE_RANGE,
                    Fault.KEY_TYPE_INCONSISTENT,
                    Fault.KEY_UNEXTRACTABLE,
                    Fault.MECHANISM_INVALID,
                    Fault.MECHANISM_PARAM_INVALID,
                    Fault.TEMPLATE_INCOMPLETE,
                    Fault.TEMPLATE_INCONSISTENT)
            .collect(Collectors.toUnmodifiableMap(it -> Pkcs11Names.returnValue(it.name()), it -> it));

    private static final long BAD_ARGUMENTS = Pkcs11Names.returnValue("ARGUMENTS_BAD");

    private DeviceFaults() {}

    static Failure of(Pkcs11Exception refusal) {
        Fault fault = refusal.is(BAD_ARGUMENTS)
                ? Fault.MECHANISM_PARAM_INVALID
                : FAULTS.getOrDefault(refusal.code(), Fault.DEVICE_ERROR);
        return new Failure(fault, String.valueOf(refusal.getMessage()));
    }

    /** Devices refuse a bad ciphertext with many codes. All get one fault, so that they tell nothing about the plaintext. */
    static Failure ofCiphertext(Pkcs11Exception refusal, Fault invalid) throws Pkcs11Exception {
        if (refusal.code() < 0) {
            throw refusal;
        }
        return switch (of(refusal).fault()) {
            case MECHANISM_INVALID,
                    MECHANISM_PARAM_INVALID,
                    KEY_FUNCTION_NOT_PERMITTED,
                    FUNCTION_NOT_SUPPORTED,
                    DEVICE_MEMORY -> of(refusal);
            default -> new Failure(invalid, String.valueOf(refusal.getMessage()));
        };
    }

    static void require(boolean condition, Fault fault, String reason) {
        if (!condition) {
            throw new Failure(fault, reason);
        }
    }

    static <T> T orFail(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) -> throw new Failure(fault, "CKR_" + fault);
        };
    }

    static <T> Outcome<T> outcome(Supplier<T> work) {
        try {
            return Outcome.done(work.get());
        } catch (Failure e) {
            LOG.debug("a device request was refused with {}: {}", e.fault(), e.getMessage());
            return Outcome.refused(e.fault());
        }
    }
}
