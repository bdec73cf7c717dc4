package io.craton.hsm.ops.api.token;

import java.util.List;
import java.util.stream.Stream;

/**
 * The applications that have access to a slot, by name.
 *
 * @param named those with a grant that names the slot; they lose it when the token is deleted
 * @param allSlots those with a grant for all slots, which also covers every later token
 */
public record SlotGrants(List<String> named, List<String> allSlots) {
    /** Each application with either kind of grant, once. */
    public List<String> all() {
        return Stream.concat(named.stream(), allSlots.stream()).distinct().toList();
    }
}
