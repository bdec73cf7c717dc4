package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.lifecycle.KeyState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a token has recorded about the state of a key.
 *
 * @param state disregards the dates of a private object, which only the PIN reveals
 * @param availability whether it can work now; absent for a destroyed key
 * @param changedTo the state that an operator last gave the key; absent if none did, like the following three fields
 * @param deactivatesAt the time of a scheduled deactivation, which may have passed
 * @param deactivationReason the reason of that deactivation
 * @param holds why it is disabled: operator, application, deletion, version or minimum-version
 * @param name the key and its token, for messages; absent in the details of a key
 */
public record KeyStateView(
        String key,
        KeyState state,
        @Nullable AvailabilityView availability,
        @Nullable String changedTo,
        @Nullable Instant changedAt,
        @Nullable String changedBy,
        @Nullable String reason,
        @Nullable Instant deactivatesAt,
        @Nullable String deactivationReason,
        List<String> holds,
        @Nullable String name) {}
