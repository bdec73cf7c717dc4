package io.craton.hsm.core.lease;

import java.util.List;

/**
 * The conditions under which a node may use a leader's answer to a search.
 *
 * @param version the version of the node's cache that the answer belongs to; it only increases within a term
 * @param isConfirmed whether the leader confirmed its leadership after the request. Such an answer also grants a
 *     lease. Any other answer may be used only if a lease of this term and version was valid at the request.
 * @param topics the {@link SearchTopics} that invalidate the answer; empty if it must not be cached
 */
public record SearchGrant(long term, long version, boolean isConfirmed, List<Long> topics) {
    public SearchGrant {
        topics = List.copyOf(topics);
    }
}
