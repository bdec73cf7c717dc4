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

    /** A grant that named the token. A later application of the same name does not get it back. */
    public record FormerGrant(OwnerId application, String text) {}

    /** An approval rule of the token, by the label of its effect. */
    public record FormerRule(String effect, int approvers) {}
}
