package io.craton.hsm.keys.token;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.ArrayList;
import java.util.List;

/** Completes the versions of a {@link Key}, which has only the short attributes of those that are not current. */
public record VersionReader(TokenAccess token) {
    /** Reads from the node's cache, unless the version is current. */
    public VersionDetails details(Key.Version version) {
        if (version.stage() == Key.Stage.CURRENT) {
            return new VersionDetails(version);
        }
        List<Key.Part> parts = new ArrayList<>(version.parts());
        Attributes all = token.object(version.handle()).attributes();
        Attributes withoutValue = all.has(AttributeType.VALUE)
                ? all.toBuilder().remove(AttributeType.VALUE).build()
                : all;
        parts.set(0, version.main().with(withoutValue));
        return new VersionDetails(version.with(parts));
    }
}
