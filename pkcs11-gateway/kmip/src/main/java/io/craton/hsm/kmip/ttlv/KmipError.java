package io.craton.hsm.kmip.ttlv;

import io.craton.hsm.core.PastedSecrets;

/** A failure with a KMIP result reason. Like a refusal, it is expected, and has no stack trace. */
public final class KmipError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ResultReason reason;
    private final String text;

    KmipError(ResultReason reason, String text) {
        super(PastedSecrets.masked(text), null, false, false);
        this.reason = reason;
        this.text = PastedSecrets.masked(text);
    }

    public ResultReason reason() {
        return reason;
    }

    public String text() {
        return text;
    }
}
