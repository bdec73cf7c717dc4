package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;

/**
 * How a token was used in a number of days.
 *
 * @param token the token's label
 * @param keys the most used first
 * @param users all that were active
 */
public record TokenUsage(String token, List<Key> keys, List<User> users) {
    /** @param label empty for a private key while nobody is logged in, because its label is encrypted */
    public record Key(ObjectHandle key, Optional<String> label, long uses, UserAndTime last) {}

    public record User(KeyUser user, long uses) {}
}
