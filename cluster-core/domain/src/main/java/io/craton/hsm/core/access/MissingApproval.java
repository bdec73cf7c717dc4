package io.craton.hsm.core.access;

import io.craton.hsm.core.fault.Reason;

/**
 * A {@link Denial} that names the request for approval which has caused it.
 *
 * @param request its ID
 * @param isNew whether the refused call has made the request
 */
public record MissingApproval(Denial denial, String request, boolean isNew) implements Reason {
    @Override
    public String name() {
        return denial.name();
    }

    /** The client library reads the ID from the end. */
    @Override
    public String wireName() {
        return denial.wireName() + "-" + request;
    }
}
