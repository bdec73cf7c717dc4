package io.craton.hsm.core.access;

import io.craton.hsm.core.fault.Reason;

/** A {@link Denial} whose cause is that one particular right is not granted. */
public record MissingRight(Denial denial, Right right) implements Reason {
    @Override
    public String name() {
        return denial.name();
    }

    @Override
    public String wireName() {
        return denial.wireName();
    }

    @Override
    public boolean isConcealed() {
        return denial.isConcealed();
    }
}
