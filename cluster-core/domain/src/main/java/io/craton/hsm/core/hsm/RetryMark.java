package io.craton.hsm.core.hsm;

/** Records whether a call returned the result of an earlier attempt of the same request. Thread-safe. */
public final class RetryMark {
    private volatile boolean isSet;

    public void set() {
        isSet = true;
    }

    public boolean isSet() {
        return isSet;
    }
}
