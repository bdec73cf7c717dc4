package io.craton.hsm.ops.chaos;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A valid request for one key or version, which was sent several times with one ID, and what became of it.
 *
 * @param results the key or version that each successful answer has named
 * @param refusals the other answers, without those of unavailable nodes
 * @param made the keys or versions that it has left at the end of the run
 */
record RepeatedChange(String name, List<String> results, List<String> refusals, List<String> made) {
    /** A request that was never answered may have been carried out, but only once. */
    Optional<String> violation() {
        if (made.size() > 1) {
            return says("was made " + made.size() + " times: " + made);
        }
        if (Set.copyOf(results).size() > 1) {
            return says("had different results: " + results);
        }
        if (!made.containsAll(results)) {
            return says("had the result " + results.getFirst() + ", but left " + made);
        }
        return refusals.isEmpty() ? Optional.empty() : says("was refused: " + refusals);
    }

    private Optional<String> says(String problem) {
        return Optional.of(name + " " + problem);
    }
}
