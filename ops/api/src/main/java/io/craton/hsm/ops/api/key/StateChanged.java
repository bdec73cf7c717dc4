package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotAudited;

/**
 * The new state of a key.
 *
 * @param objects the handles of the objects that changed, separated by commas
 */
public record StateChanged(
        String state, String objects, @NotAudited String words) implements AuditedResponse, HasMessage {}
