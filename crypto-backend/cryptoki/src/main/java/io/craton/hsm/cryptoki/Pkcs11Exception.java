package io.craton.hsm.cryptoki;

import static java.util.Map.entry;

import java.util.Map;

/** A module could not be loaded or has refused a call. The message contains no secrets. */
public final class Pkcs11Exception extends Exception {
    private static final long serialVersionUID = 1;
    private static final long NO_CODE = -1;

    /** The return values that an operator is likely to see. Others are shown as numbers. */
    private static final Map<Long, String> NAMES = Map.ofEntries(
            entry(0x05L, "GENERAL_ERROR"),
            entry(0x06L, "FUNCTION_FAILED"),
            entry(0x07L, "ARGUMENTS_BAD"),
            entry(0x10L, "ATTRIBUTE_READ_ONLY"),
            entry(0x13L, "ATTRIBUTE_VALUE_INVALID"),
            entry(0x1bL, "ACTION_PROHIBITED"),
            entry(0x30L, "DEVICE_ERROR"),
            entry(0x32L, "DEVICE_REMOVED"),
            entry(0x40L, "ENCRYPTED_DATA_INVALID"),
            entry(0x54L, "FUNCTION_NOT_SUPPORTED"),
            entry(0x62L, "KEY_SIZE_RANGE"),
            entry(0x68L, "KEY_FUNCTION_NOT_PERMITTED"),
            entry(0x69L, "KEY_NOT_WRAPPABLE"),
            entry(0x6aL, "KEY_UNEXTRACTABLE"),
            entry(0x70L, "MECHANISM_INVALID"),
            entry(0x71L, "MECHANISM_PARAM_INVALID"),
            entry(0xa0L, "PIN_INCORRECT"),
            entry(0xa2L, "PIN_LEN_RANGE"),
            entry(0xa4L, "PIN_LOCKED"),
            entry(0xb5L, "SESSION_READ_ONLY"),
            entry(0xd0L, "TEMPLATE_INCOMPLETE"),
            entry(0xd1L, "TEMPLATE_INCONSISTENT"),
            entry(0xe0L, "TOKEN_NOT_PRESENT"),
            entry(0x101L, "USER_NOT_LOGGED_IN"),
            entry(0x150L, "BUFFER_TOO_SMALL"));

    private final long code;

    Pkcs11Exception(String function, long code) {
        super(function + " returned " + (NAMES.containsKey(code) ? "CKR_" + NAMES.get(code) : "0x%x".formatted(code)));
        this.code = code;
    }

    Pkcs11Exception(String message) {
        super(message);
        this.code = NO_CODE;
    }

    /** Whether the module returned this {@code CK_RV}. */
    public boolean is(long returnValue) {
        return code == returnValue;
    }
}
