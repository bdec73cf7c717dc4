package io.craton.hsm.kms.azure;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import org.jspecify.annotations.Nullable;

/** The errors of Key Vault and of an EKM proxy. The SDKs repeat requests after 429 and 5xx. */
enum AzureError {
    BAD_PARAMETER(400, "BadParameter", null, "InvalidRequest"),
    WRONG_ALGORITHM(400, "BadParameter", null, "UnsupportedAlgorithm"),
    UNAUTHORIZED(401, "Unauthorized", null, "Unauthorized"),
    ACCESS_DENIED(403, "Forbidden", "AccessDenied", "Forbidden"),
    OPERATION_FORBIDDEN(403, "Forbidden", "%sOperationForbidden", "OperationNotAllowed"),
    DISABLED(403, "Forbidden", "%sDisabled", "KeyDisabled"),
    NOT_FOUND(404, "%sNotFound", null, "KeyNotFound"),
    METHOD_NOT_ALLOWED(405, "MethodNotAllowed", null, "InvalidRequest"),
    CONFLICT(409, "Conflict", null, "OperationNotAllowed"),
    DELETED(409, "Conflict", "ObjectIsDeletedButRecoverable", "KeyDisabled"),
    TOO_LARGE(413, "BadParameter", null, "InvalidRequest"),
    THROTTLED(429, "Throttled", null, "TooManyRequests"),
    INTERNAL(500, "InternalServerError", null, "InternalError"),
    UNAVAILABLE(503, "ServiceUnavailable", null, "InternalError");

    record Detail(
            String code, @Nullable String message, @Nullable Detail innererror) {}

    record Body(Detail error) {}

    private final int status;
    private final String code;
    private final @Nullable String innerCode;
    private final String ekmCode;

    AzureError(int status, String code, @Nullable String innerCode, String ekmCode) {
        this.status = status;
        this.code = code;
        this.innerCode = innerCode;
        this.ekmCode = ekmCode;
    }

    static AzureError of(Refusal refusal) {
        return switch (refusal.kind()) {
            case MALFORMED_REQUEST, WRONG_CONTENT_TYPE, KEY_REUSED -> BAD_PARAMETER;
            case REFUSED -> refusal.is(Fault.MECHANISM_INVALID) ? WRONG_ALGORITHM : BAD_PARAMETER;
            case NOT_SIGNED_IN, WRONG_SECRET, CODE_NEEDED -> UNAUTHORIZED;
            case NOT_ALLOWED, CROSS_ORIGIN, PASSWORD_NEEDED, WRONG_PIN, PIN_LOCKED -> ACCESS_DENIED;
            case KEY_DISABLED -> DISABLED;
            case KEY_DELETED -> DELETED;
            case NOT_FOUND -> NOT_FOUND;
            case METHOD_NOT_ALLOWED -> METHOD_NOT_ALLOWED;
            case CONFLICT ->
                refusal.is(Fault.KEY_FUNCTION_NOT_PERMITTED) || refusal.is(Fault.KEY_EXHAUSTED)
                        ? OPERATION_FORBIDDEN
                        : CONFLICT;
            case AMBIGUOUS_NAME, NAME_TAKEN -> CONFLICT;
            case TOO_LARGE -> TOO_LARGE;
            case TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS, FULL -> THROTTLED;
            case DEFECT, STORAGE_FAILED -> INTERNAL;
            case UNAVAILABLE, OUTCOME_UNKNOWN, SEALED -> UNAVAILABLE;
        };
    }

    int status() {
        return status;
    }

    Body ofKeyVault(ItemKind kind, String message) {
        Detail inner = innerCode == null ? null : new Detail(innerCode.replace("%s", kind.title()), null, null);
        return new Body(new Detail(code.replace("%s", kind.title()), message, inner));
    }

    /** EKM has no status for a conflict. */
    KmsResponse ofEkm(String message) {
        return KmsResponse.json(status == 409 ? 403 : status, Json.write(new Detail(ekmCode, message, null)));
    }
}
