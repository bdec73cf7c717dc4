package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.ApiEnum;

/** Whether a sign-in included a one-time code. */
public enum SecondFactor implements ApiEnum {
    SHOWN,
    /** The operator's roles need none. */
    NOT_REQUIRED,
    /** The operator signed in with a certificate, or is the break-glass account. */
    EXEMPT
}
