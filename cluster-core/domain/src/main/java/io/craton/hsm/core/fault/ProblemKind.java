package io.craton.hsm.core.fault;

import java.util.Locale;

/** Why a request fails. Each protocol maps these kinds to its own error codes. */
public enum ProblemKind {
    MALFORMED_REQUEST("Malformed request"),
    NOT_SIGNED_IN("Not signed in"),
    CODE_NEEDED("One-time code required"),
    CROSS_ORIGIN("Cross-origin request refused"),
    NOT_ALLOWED("Permission denied"),
    NOT_FOUND("Not found"),
    METHOD_NOT_ALLOWED("Method not allowed"),
    CONFLICT("Not possible in the current state"),
    AMBIGUOUS_NAME("Several keys have this name"),
    NAME_TAKEN("The name is taken"),
    KEY_DISABLED("The key is disabled"),
    KEY_DELETED("The key is waiting for its deletion"),
    TOO_LARGE("The request is too large"),
    WRONG_CONTENT_TYPE("Unsupported content type"),
    KEY_REUSED("The idempotency key belongs to another request"),
    REFUSED("Refused by the token"),
    PASSWORD_NEEDED("Password required"),
    WRONG_PIN("Incorrect PIN"),
    WRONG_SECRET("Incorrect passphrase or share"),
    PIN_LOCKED("The PIN is locked"),
    TOO_MANY_REQUESTS("Too many requests"),
    TOO_MANY_ATTEMPTS("Too many attempts"),
    DEFECT("Internal error"),
    UNAVAILABLE("Service unavailable"),
    OUTCOME_UNKNOWN("Outcome unknown"),
    STORAGE_FAILED("Storage failure"),
    SEALED("The node is sealed"),
    FULL("Limit reached");

    private final String title;

    ProblemKind(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** The type of its problem document. */
    public String urn() {
        return "urn:craton-hsm:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The status of its problem document (RFC 9457). */
    public int httpStatus() {
        return switch (this) {
            case MALFORMED_REQUEST -> 400;
            case NOT_SIGNED_IN, CODE_NEEDED -> 401;
            case CROSS_ORIGIN, NOT_ALLOWED -> 403;
            case NOT_FOUND -> 404;
            case METHOD_NOT_ALLOWED -> 405;
            case CONFLICT, AMBIGUOUS_NAME, NAME_TAKEN, KEY_DISABLED, KEY_DELETED -> 409;
            case TOO_LARGE -> 413;
            case WRONG_CONTENT_TYPE -> 415;
            case KEY_REUSED, REFUSED, PASSWORD_NEEDED, WRONG_PIN, WRONG_SECRET -> 422;
            case PIN_LOCKED -> 423;
            case TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS -> 429;
            case DEFECT -> 500;
            case UNAVAILABLE, OUTCOME_UNKNOWN, STORAGE_FAILED, SEALED -> 503;
            case FULL -> 507;
        };
    }

    /** Maps a token's fault to a kind of problem. */
    public static ProblemKind of(Fault fault) {
        return switch (fault) {
            case ARGUMENTS_BAD,
                    ATTRIBUTE_READ_ONLY,
                    ATTRIBUTE_TYPE_INVALID,
                    ATTRIBUTE_VALUE_INVALID,
                    CURVE_NOT_SUPPORTED,
                    DATA_INVALID,
                    DATA_LEN_RANGE,
                    ENCRYPTED_DATA_INVALID,
                    ENCRYPTED_DATA_LEN_RANGE,
                    KEY_SIZE_RANGE,
                    KEY_TYPE_INCONSISTENT,
                    MECHANISM_INVALID,
                    MECHANISM_PARAM_INVALID,
                    PIN_INVALID,
                    PIN_LEN_RANGE,
                    SIGNATURE_INVALID,
                    PARAMETER_SET_NOT_SUPPORTED,
                    REQUEST_NUMBER_REUSED,
                    SIGNATURE_LEN_RANGE,
                    TEMPLATE_INCOMPLETE,
                    TEMPLATE_INCONSISTENT,
                    UNWRAPPING_KEY_SIZE_RANGE,
                    UNWRAPPING_KEY_TYPE_INCONSISTENT,
                    USER_TYPE_INVALID,
                    WRAPPED_KEY_INVALID,
                    WRAPPED_KEY_LEN_RANGE,
                    WRAPPING_KEY_SIZE_RANGE,
                    WRAPPING_KEY_TYPE_INCONSISTENT -> REFUSED;
            case KEY_HANDLE_INVALID,
                    OBJECT_HANDLE_INVALID,
                    SESSION_HANDLE_INVALID,
                    SLOT_ID_INVALID,
                    UNWRAPPING_KEY_HANDLE_INVALID,
                    WRAPPING_KEY_HANDLE_INVALID -> NOT_FOUND;
            case ACTION_PROHIBITED,
                    ATTRIBUTE_SENSITIVE,
                    KEY_EXHAUSTED,
                    KEY_FUNCTION_NOT_PERMITTED,
                    KEY_NOT_WRAPPABLE,
                    KEY_UNEXTRACTABLE,
                    OPERATION_ACTIVE,
                    OPERATION_NOT_INITIALIZED,
                    SESSION_EXISTS,
                    SESSION_READ_ONLY,
                    SESSION_READ_ONLY_EXISTS,
                    SESSION_READ_WRITE_SO_EXISTS,
                    STATEFUL_SIGNING_OFF,
                    TOKEN_NOT_INITIALIZED,
                    USER_ALREADY_LOGGED_IN,
                    USER_ANOTHER_ALREADY_LOGGED_IN,
                    USER_NOT_LOGGED_IN,
                    USER_PIN_NOT_INITIALIZED -> CONFLICT;
            case PIN_INCORRECT -> WRONG_PIN;
            case PIN_LOCKED -> PIN_LOCKED;
            case DEVICE_MEMORY, SESSION_COUNT -> FULL;
            case DEVICE_ERROR, NO_MAJORITY -> UNAVAILABLE;
            case FUNCTION_NOT_SUPPORTED -> REFUSED;
        };
    }
}
