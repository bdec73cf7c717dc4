package io.craton.hsm.core.time;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/** Computes the cluster time from the clocks of the voters, of which one may be wrong by any amount. */
public final class ClockVote {
    /** Two clocks that are this close confirm each other.  The later one is taken, so that nothing is valid for too long. */
    public static final Duration TOLERANCE = Duration.ofHours(1);

    private ClockVote() {}

    /**
     * All times are in milliseconds since the epoch, and refer to the same moment.
     *
     * @param clocks the clocks of the voters that answered, in a cluster of more than one voter
     * @param carried an earlier result, advanced by a monotonic clock
     * @return empty if no clock is confirmed and nothing is carried
     */
    public static OptionalLong decide(List<Long> clocks, OptionalLong carried) {
        List<Long> votes = new ArrayList<>(clocks);
        if (votes.size() == 2) {
            carried.ifPresent(votes::add);
        }
        Collections.sort(votes);
        boolean isDecided =
                votes.size() > 2 || (votes.size() == 2 && votes.getLast() - votes.getFirst() <= TOLERANCE.toMillis());
        // With three or more votes, the median is a correct one or lies between two correct ones.
        return isDecided ? OptionalLong.of(votes.get(votes.size() / 2)) : carried;
    }
}
