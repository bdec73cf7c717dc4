package io.craton.hsm.core.usage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The recent use of one key.
 *
 * @param users the most recent first; each count starts when its user enters the list
 */
public record RecentKeyUse(DailyCounts days, List<UseTally> users) {
    public static final RecentKeyUse NONE = new RecentKeyUse(DailyCounts.NONE, List.of());

    private static final Comparator<UseTally> RECENT_FIRST =
            Comparator.comparingLong(count -> -count.last().atMillis());

    public RecentKeyUse {
        users = List.copyOf(users);
    }

    RecentKeyUse plus(UseTally count) {
        List<UseTally> next = new ArrayList<>(users.size() + 1);
        UseTally own = count;
        for (UseTally known : users) {
            if (known.last().user().equals(count.last().user())) {
                own = known.plus(count);
            } else {
                next.add(known);
            }
        }
        next.addFirst(own);
        next.sort(RECENT_FIRST);
        return new RecentKeyUse(days.plus(count), next.subList(0, Math.min(next.size(), UsageLimits.MAX_USERS_OF_KEY)));
    }
}
