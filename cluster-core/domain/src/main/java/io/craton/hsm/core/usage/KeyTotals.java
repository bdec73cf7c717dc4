package io.craton.hsm.core.usage;

import java.util.Optional;

/**
 * The statistics that are kept for the whole life of an object.
 *
 * @param created empty if the object is older than the statistics
 * @param used empty if no use has been reported
 * @param isFetched whether a KMIP client has got its value
 */
public record KeyTotals(Optional<UserAndTime> created, Optional<UseTally> used, boolean isFetched) {
    public static final KeyTotals NONE = new KeyTotals(Optional.empty(), Optional.empty());

    public KeyTotals(Optional<UserAndTime> created, Optional<UseTally> used) {
        this(created, used, false);
    }

    KeyTotals fetched() {
        return new KeyTotals(created, used, true);
    }

    KeyTotals plus(UseTally count) {
        return new KeyTotals(
                created, Optional.of(used.map(known -> known.plus(count)).orElse(count)), isFetched);
    }
}
