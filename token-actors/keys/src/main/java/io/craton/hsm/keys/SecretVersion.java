package io.craton.hsm.keys;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * One number among the versions of a secret.
 *
 * @param object empty if the version is destroyed and was not the current one
 */
public record SecretVersion(int number, Optional<Key.Version> object) {
    /** The tag of a deleted version, with the time of that change. It applies whatever a node's clock says. */
    static final String DELETED = "kms:deleted-millis";

    /** The tag with the cluster time from which the version counts as deleted. */
    static final String EXPIRES = "kms:expires-millis";

    /** The tag of an object without a value that only keeps the name, the settings and the number of the secret. */
    static final String NO_VALUE = "kms:no-value";

    static final String NOT_WRITTEN = "not-written";
    static final String DESTROYED = "destroyed";

    public static SecretVersion of(Key.Version object) {
        return new SecretVersion(object.number(), Optional.of(object));
    }

    public boolean isDestroyed() {
        return object.isEmpty() || tags().containsKey(NO_VALUE);
    }

    /** It may lie in the future. A deleted version keeps its value, and can be brought back. */
    public Optional<Instant> deletion() {
        Map<String, String> tags = tags();
        return Optional.of(SecretSettings.number(tags, tags.containsKey(DELETED) ? DELETED : EXPIRES))
                .filter(millis -> millis > 0)
                .map(Instant::ofEpochMilli);
    }

    public boolean isReadableAt(Instant now) {
        return !isDestroyed()
                && !tags().containsKey(DELETED)
                && deletion().filter(it -> !it.isAfter(now)).isEmpty();
    }

    /** Empty if the token does not know. */
    public Optional<UserAndTime> creation() {
        return object.flatMap(it -> it.totals().created());
    }

    boolean isNotWritten() {
        return NOT_WRITTEN.equals(tags().get(NO_VALUE));
    }

    /** The tags that concern only this version, and that the next one does not inherit. */
    Map<String, String> marks() {
        Map<String, String> marks = tags();
        marks.keySet().removeIf(SecretSettings::isInherited);
        return marks;
    }

    /** A new map. */
    Map<String, String> tags() {
        return KeyTags.parse(
                object.map(it -> KeyTags.of(it.main().attributes())).orElse(""));
    }
}
