package io.craton.hsm.core.usage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The recent use of one key.
 *
 * @param users the most recent first; each count starts when its user enters the list
 */
public record KeyHistory(DailyCounts days, List<UseCount> users) {
    public static final KeyHistory NONE = new KeyHistory(DailyCounts.NONE, List.of());

    private static final Comparator<UseCount> RECENT_FIRST =
            Comparator.comparingLong(count -> -count.last().atMillis());

    public KeyHistory {
        users = List.copyOf(users);
    }

    KeyHistory plus(UseCount count) {
        List<UseCount> next = new ArrayList<>(users.size() + 1);
        UseCount own = count;
        for (UseCount known : users) {
            if (known.last().user().equals(count.last().user())) {
                own = known.plus(count);
            } else {
                next.add(known);
            }
        }
        next.addFirst(own);
        next.sort(RECENT_FIRST);
        return new KeyHistory(days.plus(count), next.subList(0, Math.min(next.size(), UsageLimits.MAX_USERS_OF_KEY)));
    }
}
