package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Warning;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A key after a change, which is in force on all nodes.
 *
 * @param key the handle of the selected version
 * @param name empty if only a PIN opens it
 * @param state of that version
 * @param deletionAt when the key will be destroyed with all its versions
 */
public record KeyChanged(
        String key,
        String name,
        int version,
        KeyState state,
        Map<String, String> tags,
        @Nullable Instant deletionAt,
        List<Warning> warnings,
        String words)
        implements HasMessage {}
