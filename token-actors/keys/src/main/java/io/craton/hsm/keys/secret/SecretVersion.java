package io.craton.hsm.keys.secret;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Instant;
import java.util.Optional;

/**
 * One version of a secret, which may have been deleted or destroyed.
 *
 * @param object empty if the version is destroyed and was not the current one
 */
public record SecretVersion(int number, Optional<Key.Version> object) {
    public static SecretVersion of(Key.Version object) {
        return new SecretVersion(object.number(), Optional.of(object));
    }

    public boolean isDestroyed() {
        return object.filter(Key.Version::hasValue).isEmpty();
    }

    /** It may lie in the future. A deleted version keeps its value, and can be brought back. */
    public Optional<Instant> deletion() {
        return object.map(it -> it.constraints().deletionMillis())
                .filter(millis -> millis != VersionConstraints.NEVER)
                .map(Instant::ofEpochMilli);
    }

    /** Whether it is neither destroyed nor deleted. */
    public boolean existsAt(Instant now) {
        return !isDestroyed() && !object.orElseThrow().constraints().isDeletedAt(now.toEpochMilli());
    }

    /** Empty if the token does not know. */
    public Optional<UserAndTime> creation() {
        return object.flatMap(it -> it.totals().created());
    }

    boolean isNotWritten() {
        return object.filter(it -> it.content() == Key.Content.AWAITED).isPresent();
    }
}
