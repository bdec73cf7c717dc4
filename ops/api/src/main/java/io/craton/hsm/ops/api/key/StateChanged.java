package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.ResultOnRecord;
import io.craton.hsm.ops.api.Unrecorded;

/**
 * The new state of a key.
 *
 * @param objects the handles of the objects that changed, separated by commas
 */
public record StateChanged(
        String state, String objects, @Unrecorded String words) implements ResultOnRecord {}
