package io.craton.hsm.core.access;

import java.util.List;

/**
 * The evidence that a use of a key was approved.
 *
 * @param id of the request
 * @param approvers each as {@code provider:name}
 * @param isRepeated whether an earlier attempt of the use was counted in its place
 */
public record Approval(String id, List<String> approvers, boolean isRepeated) {
    public Approval(String id, List<String> approvers) {
        this(id, approvers, false);
    }

    public Approval {
        approvers = List.copyOf(approvers);
    }
}
