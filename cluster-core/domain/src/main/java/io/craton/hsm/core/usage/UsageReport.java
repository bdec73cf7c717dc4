package io.craton.hsm.core.usage;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;

/**
 * The uses of a token's keys that one node has counted since its previous report. The node repeats a report unchanged
 * until it is acknowledged, and only then sends the next.
 *
 * @param reporter identifies the node's running process
 * @param sequence from 1, increasing with each report of this reporter to this token
 */
public record UsageReport(String reporter, long sequence, List<Entry> entries) {
    /** Stands for all session keys. Their uses count only for the user. */
    public static final ObjectHandle SESSION_KEYS = new ObjectHandle(0);

    /**
     * The uses of one key by one user.
     *
     * @param needsActiveKey whether a deactivated key would refuse these uses
     */
    public record Entry(ObjectHandle key, UseTally count, boolean needsActiveKey) {
        public Entry(ObjectHandle key, UseTally count) {
            this(key, count, false);
        }
    }

    public UsageReport {
        entries = List.copyOf(entries);
        if (sequence < 1 || entries.isEmpty() || entries.size() > UsageLimits.MAX_REPORT_ENTRIES) {
            throw new IllegalArgumentException("report " + sequence + " with " + entries.size() + " entries");
        }
    }

    long latestMillis() {
        return entries.stream()
                .mapToLong(entry -> entry.count().last().atMillis())
                .max()
                .orElseThrow();
    }
}
