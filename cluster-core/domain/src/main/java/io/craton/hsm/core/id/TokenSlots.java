package io.craton.hsm.core.id;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The slots that may hold a token. All others are empty. A listed slot can be empty too, if its token was deleted.
 *
 * @param found in the groups whose leaders have answered, in ascending order
 * @param silent in the other groups, as far as this node knows, but at least one slot of each such group
 */
public record TokenSlots(List<SlotId> found, List<SlotId> silent) {
    public TokenSlots {
        found = found.stream().sorted().toList();
        silent = silent.stream().sorted().toList();
    }

    /** Whether every group has answered. */
    public boolean isComplete() {
        return silent.isEmpty();
    }

    /** Only the slots that are in {@code wanted}. */
    public TokenSlots within(SlotSet wanted) {
        return new TokenSlots(
                found.stream().filter(wanted::has).toList(),
                silent.stream().filter(wanted::has).toList());
    }

    /** In ascending order. */
    public List<SlotId> all() {
        return Stream.concat(found.stream(), silent.stream()).sorted().toList();
    }

    /** The slots below {@code slots} that are not listed, in ascending order. */
    public Stream<SlotId> others(int slots) {
        List<SlotId> all = all();
        return IntStream.range(0, slots).mapToObj(SlotId::new).filter(slot -> !all.contains(slot));
    }
}
