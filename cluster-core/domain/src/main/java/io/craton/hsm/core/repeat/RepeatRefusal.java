package io.craton.hsm.core.repeat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.fault.Refusal;

/** Why a token refuses a change because of its request's ID. Nothing is changed. */
public enum RepeatRefusal implements Reason.WithFault {
    IDEMPOTENCY_KEY_REUSED(
            ProblemKind.KEY_REUSED, "This idempotency key belongs to another request. Use a new key for each request."),
    FIRST_RESULT_GONE(
            ProblemKind.CONFLICT,
            "This request was carried out before, but its key or version no longer exists, or is no longer granted."
                    + " It was not carried out again."),
    SEVERAL_CHANGES(
            ProblemKind.CONFLICT,
            "This request makes several changes, and an earlier attempt has made some or all of them. Nothing was"
                    + " changed again. Read the key, and send a new request if something is missing."),
    TOO_MANY_REMEMBERED(
            ProblemKind.TOO_MANY_REQUESTS,
            "This caller has made too many changes of this token in the last minutes. Try again later.");

    private final ProblemKind kind;
    private final String text;

    RepeatRefusal(ProblemKind kind, String text) {
        this.kind = kind;
        this.text = text;
    }

    @Override
    public Fault fault() {
        return Fault.REQUEST_NUMBER_REUSED;
    }

    public Refusal refusal() {
        return new Refusal(kind, fault(), text).because(this);
    }
}
