package io.craton.hsm.ops.route.token;

import java.util.List;

/**
 * The applications that have access to a slot, by name.
 *
 * @param named those with a grant that names the slot; they lose it when the token is deleted
 * @param allSlots those with a grant for all slots, which also covers every later token
 */
public record SlotGrants(List<String> named, List<String> allSlots) {}
