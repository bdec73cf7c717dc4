package io.craton.hsm.core.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TableTest {
    private static final Table.Layout<Integer, Integer> NUMBERS = layout(1);

    private static Table.Layout<Integer, Integer> layout(int id) {
        Function<Integer, byte[]> write =
                it -> ByteBuffer.allocate(4).putInt(it).array();
        Function<byte[], Integer> read = it -> ByteBuffer.wrap(it).getInt();
        return new Table.Layout<>(id, write, read, write, read);
    }

    @Test
    void behavesLikeASortedMapWhereverSnapshotsFall() {
        Random random = new Random(1);
        TreeMap<Integer, Integer> model = new TreeMap<>();
        Table<Integer, Integer> table = Table.empty(NUMBERS);
        MemoryRecords stored = MemoryRecords.EMPTY.with(RecordChanges.of(List.of(
                Table.empty(layout(0)).plus(1, 1), Table.empty(layout(2)).plus(1, 1))));
        for (int step = 0; step < 2_000; step++) {
            int key = random.nextInt(60);
            int choice = random.nextInt(100);
            if (choice < 55) {
                model.put(key, step);
                table = table.plus(key, step);
            } else if (choice < 90) {
                model.remove(key);
                table = table.minus(key);
            } else if (choice < 99) {
                stored = stored.with(RecordChanges.of(List.of(table)));
                table = table.rebased(stored);
                assertThat(stored.records()).hasSize(model.size() + 2);
            } else {
                model.clear();
                table = Table.empty(NUMBERS);
            }
            assertThat(table.equals(model) && model.equals(table))
                    .as("step %d", step)
                    .isTrue();
            assertThat(table.after(key).toList())
                    .isEqualTo(List.copyOf(model.tailMap(key, false).entrySet()));
            assertThat(table.range(key, key + 9).toList())
                    .isEqualTo(List.copyOf(model.subMap(key, key + 9).entrySet()));
        }
    }
}
