package io.craton.hsm.core.hsm;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The service indicator (FIPS 140-3 IG 2.4.C) of a call, or of a request that consists of several calls. Every interface
 * reports this mark, and decides nothing itself. Only the thread that executes the call may use it.
 */
public final class IndicatorMark {
    /** The name of the HTTP header with the indicator. */
    public static final String HEADER = "craton-fips-approved";

    private static final ScopedValue<IndicatorMark> COLLECTING = ScopedValue.newInstance();

    private @Nullable Boolean approved;

    /** Records a service. One that has failed or is not approved outweighs all others. */
    public void note(boolean isApproved) {
        add(isApproved);
        if (COLLECTING.isBound()) {
            COLLECTING.get().add(isApproved);
        }
    }

    /** Records that a part of the current request, outside of any call, has failed or is not an approved service. */
    public static void noteUnapprovedPart() {
        new IndicatorMark().note(false);
    }

    /** Forgets a refused attempt before the call is tried in another way. */
    public void reset() {
        approved = null;
    }

    private void add(boolean isApproved) {
        approved = isApproved && (approved == null || approved);
    }

    /** Runs a request, and records the services of all calls that it makes on this thread. An exception counts as a failure. */
    public <T, X extends Throwable> T collect(ScopedValue.CallableOp<T, X> request) throws X {
        boolean isDone = false;
        try {
            T result = ScopedValue.where(COLLECTING, this).call(request);
            isDone = true;
            return result;
        } finally {
            if (!isDone || approved != null) {
                note(isDone && isApproved());
            }
        }
    }

    /** Empty for a query, and for every call in standard mode. */
    public Optional<Boolean> value() {
        return Optional.ofNullable(approved);
    }

    /** The value of {@link #HEADER} in a response with this status. Empty after a successful query. */
    public Optional<String> header(int httpStatus) {
        return (httpStatus >= 400 ? Optional.of(false) : value()).map(String::valueOf);
    }

    public boolean isApproved() {
        return approved != null && approved;
    }
}
