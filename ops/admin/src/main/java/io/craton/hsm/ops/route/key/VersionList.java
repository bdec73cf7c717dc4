package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.audit.ObjectName;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.ops.route.Periods;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a key. Times are in ISO 8601, and periods are a number with the unit d, h, m or s.
 *
 * @param versions oldest first
 * @param schedule absent if the key has none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record VersionList(List<VersionEntry> versions, @Nullable ScheduleEntry schedule) {

    /**
     * @param stage {@code staged}, {@code current} or {@code previous}
     * @param activeUntil the end of its overlap or its end date, while it is active
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record VersionEntry(
            int version,
            String key,
            String label,
            String id,
            String stage,
            String state,
            boolean hasCertificate,
            @Nullable String createdAt,
            @Nullable String activeUntil,
            @Nullable String lastUsedAt) {}

    /** @param staged whether every new version waits for an operator */
    record ScheduleEntry(String every, String overlap, boolean staged, String nextAt) {}

    static VersionList of(Key key) {
        return new VersionList(
                key.versions().stream().map(VersionList::entry).toList(),
                key.schedule()
                        .map(it -> new ScheduleEntry(
                                Periods.text(it.everyMillis()),
                                Periods.text(it.overlapMillis()),
                                it.isStaged(),
                                Periods.time(it.dueMillis())))
                        .orElse(null));
    }

    static VersionEntry entry(Key.Version key) {
        ObjectName name = ObjectName.of(key.main().attributes());
        return new VersionEntry(
                key.number(),
                KeyEntry.handle(key.handle()),
                name.label(),
                name.id(),
                key.stage().name().toLowerCase(Locale.ROOT),
                key.state().word(),
                !key.certificates().isEmpty(),
                key.totals().created().map(KeyEntry::time).orElse(null),
                key.endMillis()
                        .filter(_ -> key.state() == KeyState.ACTIVE)
                        .map(Periods::time)
                        .orElse(null),
                key.totals().used().map(it -> KeyEntry.time(it.last())).orElse(null));
    }
}
