package io.craton.hsm.cryptoki;

import java.io.IOException;
import java.util.Set;

/** A module could not be loaded or has refused a call. The message contains no secrets. */
public final class Pkcs11Exception extends Exception {
    private static final long serialVersionUID = 1;
    private static final long NO_CODE = -1;
    private static final long UNAVAILABLE = -2;
    private static final long MISSING_KEY = -3;
    private static final long CRASHED = -4;

    private static final Set<String> LOST_DEVICE = Set.of(
            "SLOT_ID_INVALID",
            "DEVICE_ERROR",
            "DEVICE_REMOVED",
            "OPERATION_ACTIVE",
            "SESSION_CLOSED",
            "SESSION_HANDLE_INVALID",
            "TOKEN_NOT_PRESENT",
            "TOKEN_NOT_RECOGNIZED",
            "CRYPTOKI_NOT_INITIALIZED");

    private final long code;

    Pkcs11Exception(String function, long code) {
        super(function + " returned " + Pkcs11Names.name("CKR_", code));
        this.code = code;
    }

    Pkcs11Exception(String message) {
        this(NO_CODE, message);
    }

    Pkcs11Exception(long code, String message) {
        super(message);
        this.code = code;
    }

    public static Pkcs11Exception unavailable(String reason) {
        return new Pkcs11Exception(UNAVAILABLE, reason);
    }

    /** The request did not reach the helper, or got no answer. */
    static Pkcs11Exception of(IOException failure) {
        return new Pkcs11Exception(
                failure instanceof DeviceProcess.CrashException ? CRASHED : UNAVAILABLE,
                String.valueOf(failure.getMessage()));
    }

    static Pkcs11Exception missingKey() {
        return new Pkcs11Exception(MISSING_KEY, "the device does not have the key");
    }

    /** Whether the module returned this {@code CK_RV}. */
    public boolean is(long returnValue) {
        return code == returnValue;
    }

    /** The {@code CK_RV}, or a negative number if the failure is not the module's answer. */
    public long code() {
        return code;
    }

    /** Whether the helper or the device has failed. The request may have been executed. */
    public boolean isUnavailable() {
        return code == UNAVAILABLE || code == CRASHED;
    }

    /** Whether the helper ended during the request, which may have caused it. */
    public boolean isCrash() {
        return code == CRASHED;
    }

    /** Whether the device works, but lacks a key that the request names. */
    public boolean isMissingKey() {
        return code == MISSING_KEY;
    }

    boolean isRejectedPin() {
        return name().startsWith("PIN_");
    }

    /** Whether the module must be initialised again. */
    boolean isLostDevice() {
        return LOST_DEVICE.contains(name());
    }

    /** Whether the cause could be either the input or the device. Vendors' own codes count too. */
    boolean isUnspecific() {
        return name().equals("GENERAL_ERROR") || name().equals("FUNCTION_FAILED") || code >= 0x8000_0000L;
    }

    boolean isStaleHandle() {
        return name().equals("KEY_HANDLE_INVALID") || name().equals("OBJECT_HANDLE_INVALID");
    }

    private String name() {
        return Pkcs11Names.name("CKR_", code).replace("CKR_", "");
    }
}
