package io.craton.hsm.core.fault;

/**
 * All refusals that a caller can see. The names are those of PKCS#11 3.2 (section 5.1) without the prefix, if the
 * standard has one. Only the gateway knows their numbers.
 */
public enum Fault {
    ACTION_PROHIBITED,
    ARGUMENTS_BAD,
    ATTRIBUTE_READ_ONLY,
    ATTRIBUTE_SENSITIVE,
    ATTRIBUTE_TYPE_INVALID,
    ATTRIBUTE_VALUE_INVALID,
    CURVE_NOT_SUPPORTED,
    DATA_INVALID,
    DATA_LEN_RANGE,
    /** The cluster did not answer before the deadline, or a backend failed. The session stays open. */
    DEVICE_ERROR,
    DEVICE_MEMORY,
    ENCRYPTED_DATA_INVALID,
    ENCRYPTED_DATA_LEN_RANGE,
    FUNCTION_NOT_SUPPORTED,
    /** The key has reached a usage limit or its limit of encryptions, or its count is unknown after a restore. */
    KEY_EXHAUSTED,
    KEY_FUNCTION_NOT_PERMITTED,
    KEY_HANDLE_INVALID,
    KEY_NOT_WRAPPABLE,
    KEY_SIZE_RANGE,
    KEY_TYPE_INCONSISTENT,
    KEY_UNEXTRACTABLE,
    MECHANISM_INVALID,
    MECHANISM_PARAM_INVALID,
    /** The request needs a majority, and this node cannot reach one. Another node may be able to answer. */
    NO_MAJORITY,
    OBJECT_HANDLE_INVALID,
    OPERATION_ACTIVE,
    OPERATION_NOT_INITIALIZED,
    PARAMETER_SET_NOT_SUPPORTED,
    PIN_INCORRECT,
    PIN_INVALID,
    PIN_LEN_RANGE,
    PIN_LOCKED,
    /** The request reuses the number of an earlier request with different content. */
    REQUEST_NUMBER_REUSED,
    SESSION_COUNT,
    SESSION_EXISTS,
    SESSION_HANDLE_INVALID,
    SESSION_READ_ONLY,
    SESSION_READ_ONLY_EXISTS,
    SESSION_READ_WRITE_SO_EXISTS,
    SIGNATURE_INVALID,
    SIGNATURE_LEN_RANGE,
    SLOT_ID_INVALID,
    /** No operator has allowed the HSS and XMSS keys of the token to sign. */
    STATEFUL_SIGNING_OFF,
    TEMPLATE_INCOMPLETE,
    TEMPLATE_INCONSISTENT,
    TOKEN_NOT_INITIALIZED,
    UNWRAPPING_KEY_HANDLE_INVALID,
    UNWRAPPING_KEY_SIZE_RANGE,
    UNWRAPPING_KEY_TYPE_INCONSISTENT,
    USER_ALREADY_LOGGED_IN,
    USER_ANOTHER_ALREADY_LOGGED_IN,
    USER_NOT_LOGGED_IN,
    USER_PIN_NOT_INITIALIZED,
    USER_TYPE_INVALID,
    WRAPPED_KEY_INVALID,
    WRAPPED_KEY_LEN_RANGE,
    WRAPPING_KEY_HANDLE_INVALID,
    WRAPPING_KEY_SIZE_RANGE,
    WRAPPING_KEY_TYPE_INCONSISTENT
}
