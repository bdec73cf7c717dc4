package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FifoCacheTest {
    private final FifoCache<String, Integer> cache = new FifoCache<>(2);

    @Test
    void evictsOnlyTheEntryThatWasPutLongestAgo() {
        cache.put("a", 1);
        cache.put("b", 2);
        cache.put("a", 3);
        assertThat(cache.values()).containsExactlyInAnyOrder(2, 3);

        cache.put("c", 4);

        assertThat(cache.get("b")).isNull();
        assertThat(cache.values()).containsExactlyInAnyOrder(3, 4);
    }

    @Test
    void reusesTheRoomOfRemovedEntries() {
        cache.put("a", 1);
        cache.put("b", 2);
        cache.removeIf(value -> value == 2);
        cache.put("c", 3);
        cache.remove("c");
        cache.put("d", 4);
        assertThat(cache.values()).containsExactlyInAnyOrder(1, 4);

        cache.clear();

        assertThat(cache.values()).isEmpty();
    }
}
