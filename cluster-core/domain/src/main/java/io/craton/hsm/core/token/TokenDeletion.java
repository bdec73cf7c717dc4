package io.craton.hsm.core.token;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;

/**
 * An operator's deletion of a token, with what the cluster takes away at the same time.
 *
 * @param eraseMillis the cluster time from which the token is gone for good
 */
public record TokenDeletion(
        RequestId request, UserAndTime by, long eraseMillis, List<FormerGrant> grants, List<FormerRule> rules) {

    /** @param application a later application of the same name is another owner */
    public record FormerGrant(OwnerId application, String text) {}

    /** @param effect its label */
    public record FormerRule(String effect, int approvers) {}
}
