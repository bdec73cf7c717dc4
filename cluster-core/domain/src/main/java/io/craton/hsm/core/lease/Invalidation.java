package io.craton.hsm.core.lease;

import java.util.List;

/**
 * Tells a node to drop its cached searches on some topics, which moves its cache to the next version.
 *
 * @param topics see {@link SearchTopics}
 */
public record Invalidation(long term, long fromVersion, long toVersion, List<Long> topics) {
    public Invalidation {
        topics = List.copyOf(topics);
    }
}
