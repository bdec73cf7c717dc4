package io.craton.hsm.core.access;

import java.util.List;

/**
 * The evidence that a use of a key was approved.
 *
 * @param id of the request
 * @param approvers each as {@code provider:name}
 */
public record Approval(String id, List<String> approvers) {
    public Approval {
        approvers = List.copyOf(approvers);
    }
}
