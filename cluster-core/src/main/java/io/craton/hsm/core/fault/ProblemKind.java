package io.craton.hsm.core.fault;

/** The kinds of API error. The name, in lower case with hyphens, is the last part of the problem type (RFC 9457). */
public enum ProblemKind {
    MALFORMED_REQUEST(400, "Malformed request"),
    NOT_SIGNED_IN(401, "Not signed in"),
    CODE_NEEDED(401, "One-time code required"),
    CROSS_ORIGIN(403, "Cross-origin request refused"),
    NOT_ALLOWED(403, "Permission denied"),
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    CONFLICT(409, "Not possible in the current state"),
    TOO_LARGE(413, "The request is too large"),
    WRONG_CONTENT_TYPE(415, "Unsupported content type"),
    KEY_REUSED(422, "The idempotency key belongs to another request"),
    REFUSED(422, "Refused by the token"),
    PASSWORD_NEEDED(422, "Password required"),
    WRONG_PIN(422, "Incorrect PIN"),
    WRONG_SECRET(422, "Incorrect passphrase or share"),
    PIN_LOCKED(423, "The PIN is locked"),
    TOO_MANY_REQUESTS(429, "Too many requests"),
    TOO_MANY_ATTEMPTS(429, "Too many attempts"),
    DEFECT(500, "Internal error"),
    UNAVAILABLE(503, "Service unavailable"),
    OUTCOME_UNKNOWN(503, "Outcome unknown"),
    STORAGE_FAILED(503, "Storage failure"),
    SEALED(503, "The node is sealed"),
    FULL(507, "Limit reached");

    private final int status;
    private final String title;

    ProblemKind(int status, String title) {
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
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
