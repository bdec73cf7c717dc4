package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotAudited;
import io.craton.hsm.ops.api.Warning;
import java.util.List;

/**
 * The new state of a key.
 *
 * @param objects the handles of the objects that changed, separated by commas
 */
public record StateChanged(
        KeyState state,
        String objects,
        @NotAudited List<Warning> warnings,
        @NotAudited String words) implements AuditedResponse, HasMessage {}
