package io.craton.hsm.core.usage;

import java.util.Optional;

/**
 * The statistics that are kept for the whole life of an object.
 *
 * @param created empty if the object is older than the statistics
 * @param used empty if no use has been reported
 */
public record KeyTotals(Optional<UserAndTime> created, Optional<UseTally> used) {
    public static final KeyTotals NONE = new KeyTotals(Optional.empty(), Optional.empty());

    KeyTotals plus(UseTally count) {
        return new KeyTotals(
                created, Optional.of(used.map(known -> known.plus(count)).orElse(count)));
    }
}
