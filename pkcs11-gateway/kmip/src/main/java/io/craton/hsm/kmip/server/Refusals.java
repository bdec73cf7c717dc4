package io.craton.hsm.kmip.server;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import java.util.Map;

/** Gives each refusal of the key service its result reason. */
final class Refusals {
    /** Faults for which KMIP is more precise than their kind. */
    private static final Map<Fault, ResultReason> BY_FAULT = Map.ofEntries(
            Map.entry(Fault.ATTRIBUTE_SENSITIVE, ResultReason.SENSITIVE),
            Map.entry(Fault.KEY_UNEXTRACTABLE, ResultReason.NOT_EXTRACTABLE),
            // The test case CS-BC-M-7 demands this reason, also in KMIP 2.1.
            Map.entry(Fault.KEY_EXHAUSTED, ResultReason.PERMISSION_DENIED),
            Map.entry(Fault.ATTRIBUTE_READ_ONLY, ResultReason.ATTRIBUTE_READ_ONLY),
            Map.entry(Fault.OPERATION_NOT_INITIALIZED, ResultReason.INVALID_CORRELATION_VALUE),
            Map.entry(Fault.DATA_INVALID, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.DATA_LEN_RANGE, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.ENCRYPTED_DATA_INVALID, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.ENCRYPTED_DATA_LEN_RANGE, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.WRAPPED_KEY_INVALID, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.WRAPPED_KEY_LEN_RANGE, ResultReason.CRYPTOGRAPHIC_FAILURE),
            Map.entry(Fault.MECHANISM_INVALID, ResultReason.UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS),
            Map.entry(Fault.MECHANISM_PARAM_INVALID, ResultReason.BAD_CRYPTOGRAPHIC_PARAMETERS),
            Map.entry(Fault.FUNCTION_NOT_SUPPORTED, ResultReason.FEATURE_NOT_SUPPORTED),
            Map.entry(Fault.WRAPPING_KEY_HANDLE_INVALID, ResultReason.WRAPPING_OBJECT_NOT_FOUND),
            Map.entry(Fault.UNWRAPPING_KEY_HANDLE_INVALID, ResultReason.WRAPPING_OBJECT_NOT_FOUND),
            // A client that hears "not found" may replace its key.
            Map.entry(Fault.SESSION_HANDLE_INVALID, ResultReason.GENERAL_FAILURE),
            Map.entry(Fault.SLOT_ID_INVALID, ResultReason.PERMISSION_DENIED));

    /** Reasons for which KMIP is more precise than their fault. */
    private static final Map<Reason, ResultReason> BY_REASON = Map.of(
            KeyRule.KEY_PRE_ACTIVE,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.KEY_DEACTIVATED,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.KEY_COMPROMISED,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.KEY_AWAITS_DELETION,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.KEY_OUTSIDE_PERIOD,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.BELOW_MINIMUM_VERSION,
            ResultReason.WRONG_KEY_LIFECYCLE_STATE,
            KeyRule.OPERATION_NOT_PERMITTED,
            ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK);

    private Refusals() {}

    static KmipError inKmip(Refusal refusal) {
        if (refusal.is(ObjectRefusal.NAME_IN_DOUBT)) {
            return ResultReason.NON_UNIQUE_NAME_ATTRIBUTE.because("Another object has just been given this name.");
        }
        String hint = refusal.is(KeyRule.OPERATION_NOT_PERMITTED) ? " See its Cryptographic Usage Mask." : "";
        return refusal.reason()
                .map(BY_REASON::get)
                .or(() -> refusal.fault().map(BY_FAULT::get))
                .orElseGet(() -> reason(refusal.kind()))
                .because(FaultText.of(refusal) + hint);
    }

    private static ResultReason reason(ProblemKind kind) {
        return switch (kind) {
            case MALFORMED_REQUEST, REFUSED, KEY_REUSED, AMBIGUOUS_NAME -> ResultReason.INVALID_FIELD;
            case WRONG_CONTENT_TYPE, METHOD_NOT_ALLOWED -> ResultReason.INVALID_MESSAGE;
            case NOT_SIGNED_IN, WRONG_SECRET, CODE_NEEDED, PASSWORD_NEEDED, WRONG_PIN, PIN_LOCKED, TOO_MANY_ATTEMPTS ->
                ResultReason.AUTHENTICATION_NOT_SUCCESSFUL;
            case NOT_ALLOWED, CROSS_ORIGIN, CONFLICT -> ResultReason.PERMISSION_DENIED;
            case NOT_FOUND -> ResultReason.OBJECT_NOT_FOUND;
            case KEY_DISABLED, KEY_DELETED -> ResultReason.WRONG_KEY_LIFECYCLE_STATE;
            case NAME_TAKEN -> ResultReason.NON_UNIQUE_NAME_ATTRIBUTE;
            case TOO_LARGE, TOO_MANY_REQUESTS, FULL -> ResultReason.SERVER_LIMIT_EXCEEDED;
            case DEFECT, STORAGE_FAILED -> ResultReason.INTERNAL_SERVER_ERROR;
            case UNAVAILABLE, OUTCOME_UNKNOWN, SEALED -> ResultReason.GENERAL_FAILURE;
        };
    }
}
