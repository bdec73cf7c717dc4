package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.PinnedGrants;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds the applications whose rights on a key a rotation or a rename would change. A grant can name a key by something
 * that every version changes, such as its ID.
 *
 * @param applications their present policies, by name; must not block
 */
public record KeyGrants(Supplier<Map<String, AccessPolicy>> applications) {
    /** For callers that neither rotate nor rename keys. */
    public static final KeyGrants NONE = new KeyGrants(Map::of);

    /** What a rotation brings along, so that the token can make the check of {@link #losingNextVersion} itself. */
    public PinnedGrants pinned(SlotId slot) {
        return PinnedGrants.among(applications.get().values(), slot);
    }

    /** Those that have a right on the selected version, but would not have it on a new one. */
    public List<String> losingNextVersion(SlotId slot, Key key) {
        Attributes selected = key.selectedVersion().main().attributes();
        return losing(slot, selected, PinnedGrants.inherited(selected));
    }

    /** Those that have a right on the first object, but not on the second, sorted by name. */
    public List<String> losing(SlotId slot, Attributes before, Attributes after) {
        return applications.get().entrySet().stream()
                .filter(it -> PinnedGrants.losesRight(it.getValue(), slot, before, after))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
