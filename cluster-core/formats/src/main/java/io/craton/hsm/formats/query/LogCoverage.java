package io.craton.hsm.formats.query;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How completely an answer covers the log of one node.
 *
 * @param begins the time of the node's oldest record; null if it is not known
 * @param gaps one sentence for each reason why records may be missing; empty if none are
 */
public record LogCoverage(
        String node, boolean answered, @Nullable Instant begins, List<String> gaps) {
    static LogCoverage failed(String node, String reason) {
        return new LogCoverage(
                node, false, null, List.of("Node " + node + " " + reason + ". Its records are missing."));
    }

    /**
     * @param since the start of the period; null for the whole log
     * @param keyUses whether the node recorded uses of keys
     */
    static LogCoverage of(String node, LogQuestion.Extent extent, @Nullable Instant since, boolean keyUses) {
        List<String> gaps = new ArrayList<>();
        Instant begins = extent.begins();
        if (extent.first() > 1 && begins != null && (since == null || begins.isAfter(since))) {
            gaps.add("Node " + node + " no longer has its records from before " + begins.truncatedTo(ChronoUnit.SECONDS)
                    + ". They were deleted (audit.keep-megabytes) or moved away.");
        }
        if (!keyUses) {
            gaps.add("Node " + node + " did not record all uses of keys (audit.key-uses = false).");
        }
        return new LogCoverage(node, true, begins, List.copyOf(gaps));
    }
}
