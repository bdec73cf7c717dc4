package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the applications whose rights on a key a rotation or a rename would change. A grant can name a key by something
 * that every version changes, such as its ID.
 *
 * @param applications their present policies, by name; must not block
 */
public record KeyGrants(Supplier<Map<String, AccessPolicy>> applications) {
    /** For callers that neither rotate nor rename keys. */
    public static final KeyGrants NONE = new KeyGrants(Map::of);

    /** The attributes in which every new version differs. */
    private static final List<AttributeType> UNIQUE = List.of(
            AttributeType.ID,
            AttributeType.UNIQUE_ID,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.MODULUS,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_KEY_VERSION);

    /** Those that have a right on the selected version, but would not have it on a new one. */
    public List<String> losingNextVersion(SlotId slot, Key key) {
        Attributes selected = key.selectedVersion().main().attributes();
        Attributes.Builder successor = selected.toBuilder();
        UNIQUE.forEach(successor::remove);
        return losing(slot, selected, successor.build());
    }

    /** Those that have a right on the first object, but not on the second, sorted by name. */
    public List<String> losing(SlotId slot, Attributes before, Attributes after) {
        return applications.get().entrySet().stream()
                .filter(it -> Stream.of(Right.values())
                        .anyMatch(right -> it.getValue().permits(right, slot, before)
                                && !it.getValue().permits(right, slot, after)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
