package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a token has recorded about the state of a key. Times are in ISO 8601.
 *
 * @param state disregards the dates of a private object, which only the PIN reveals
 * @param changedTo the state that an operator last gave the key; absent if none did, like the following three fields
 * @param deactivatesAt the time of a scheduled deactivation, which may have passed
 * @param deactivationReason the reason of that deactivation
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyStateView(
        String key,
        String state,
        @Nullable String changedTo,
        @Nullable String changedAt,
        @Nullable String changedBy,
        @Nullable String reason,
        @Nullable String deactivatesAt,
        @Nullable String deactivationReason) {

    static KeyStateView of(ObjectHandle key, KeyStatus status, long nowMillis) {
        Optional<StateChange> last = status.record().last();
        Optional<StateChange> end = status.record().scheduledEnd();
        return new KeyStateView(
                KeyEntry.handle(key),
                status.stateAt(nowMillis).word(),
                last.map(it -> it.to().word()).orElse(null),
                last.map(it -> KeyEntry.time(it.by())).orElse(null),
                last.map(it -> it.by().user().name()).orElse(null),
                last.map(StateChange::reason).orElse(null),
                end.map(it -> KeyEntry.time(it.by())).orElse(null),
                end.map(StateChange::reason).orElse(null));
    }
}
