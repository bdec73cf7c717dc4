package io.craton.hsm.actors.usage;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.usage.UseTally;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The counts of key uses for metrics, with a bounded number of label values. Uses beyond the limit go to one series for
 * each slot. Not thread-safe.
 */
final class SeriesTable {
    static final int MAX_SERIES = 256;

    /** At the limit, a series that has not changed for this long makes room. Its last value has been scraped by then. */
    static final Duration UNUSED = Duration.ofHours(1);

    private record Labels(SlotId slot, String key, String user) {}

    /** In the order of their last change. */
    private final SequencedMap<Labels, UseTally> named = new LinkedHashMap<>();

    private final Map<Labels, UseTally> others = new LinkedHashMap<>();

    void add(KeyUseMeter.Taken taken) {
        UseTally count = taken.count();
        Labels labels =
                new Labels(taken.slot(), taken.label(), count.last().user().name());
        UseTally known = named.remove(labels);
        if (known != null || makeRoom(count.last().atMillis())) {
            named.put(labels, known == null ? count : known.plus(count));
        } else {
            others.merge(new Labels(taken.slot(), KeyUseSeries.OTHER, KeyUseSeries.OTHER), count, UseTally::plus);
        }
    }

    private boolean makeRoom(long nowMillis) {
        if (named.size() == MAX_SERIES
                && nowMillis - named.firstEntry().getValue().last().atMillis() >= UNUSED.toMillis()) {
            named.pollFirstEntry();
        }
        return named.size() < MAX_SERIES;
    }

    /** No two have the same labels, even if an application chose the reserved ones. */
    List<KeyUseSeries> series() {
        Map<Labels, UseTally> all = new LinkedHashMap<>(named);
        others.forEach((labels, count) -> all.merge(labels, count, UseTally::plus));
        return all.entrySet().stream()
                .map(it -> new KeyUseSeries(
                        it.getKey().slot(),
                        it.getKey().key(),
                        it.getKey().user(),
                        it.getValue().uses()))
                .toList();
    }
}
