package io.craton.hsm.auth.approval;

import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.repeat.RequestLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The latest uses of a temporary right, whose repetitions are not counted. Immutable.
 *
 * @param all oldest first
 */
public record RecentUses(List<Use> all) {
    public static final RecentUses NONE = new RecentUses(List.of());

    /** A counted use, with the ID and input of its latest attempt. */
    public record Use(UseId id, long atMillis) {
        boolean isRecent(long nowMillis) {
            return nowMillis - atMillis <= RequestLedger.REMEMBERED.toMillis();
        }
    }

    boolean mayBeRepeatedBy(UseId attempt, long atMillis) {
        return indexOf(attempt, atMillis) >= 0;
    }

    RecentUses with(Use use) {
        List<Use> kept = new ArrayList<>(all);
        kept.removeIf(it -> !it.isRecent(use.atMillis()));
        kept.add(use);
        return new RecentUses(
                List.copyOf(kept.subList(Math.max(0, kept.size() - ApprovalLimits.MAX_RECENT_USES), kept.size())));
    }

    /** The use keeps its time, so repetitions do not prolong it. */
    RecentUses withRepetition(Use repetition) {
        int index = indexOf(repetition.id(), repetition.atMillis());
        if (index < 0) {
            return this;
        }
        List<Use> changed = new ArrayList<>(all);
        changed.set(index, new Use(repetition.id(), all.get(index).atMillis()));
        return new RecentUses(List.copyOf(changed));
    }

    private int indexOf(UseId attempt, long atMillis) {
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i).isRecent(atMillis)
                        && attempt.mayRepeat(all.get(i).id()))
                .findFirst()
                .orElse(-1);
    }
}
