package io.craton.hsm.core.catalog;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The members of groups of objects. A number names each group, and is stored in clear. Immutable. */
public record HandleIndex(Table<Entry, Boolean> entries) {
    private static final ObjectHandle LOWEST = new ObjectHandle(0);
    private static final ObjectHandle HIGHEST = new ObjectHandle(-1);

    /** Ordered by group and then by member, both without sign. */
    public record Entry(long group, ObjectHandle member) implements Comparable<Entry> {
        /** Comes before every entry. */
        public static final Entry START = new Entry(0, LOWEST);

        @Override
        public int compareTo(Entry other) {
            return Arrays.compareUnsigned(encoded(), other.encoded());
        }

        byte[] encoded() {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(group)
                    .putLong(member.value())
                    .array();
        }

        static Entry of(byte[] encoded) {
            ByteBuffer both = ByteBuffer.wrap(encoded);
            return new Entry(both.getLong(), new ObjectHandle(both.getLong()));
        }
    }

    public int size() {
        return entries.size();
    }

    /** In ascending order. Like the other streams, it reads only as far as it is consumed. */
    public Stream<ObjectHandle> members(long group) {
        return members(group, LOWEST);
    }

    Stream<ObjectHandle> members(long group, ObjectHandle after) {
        return entries.range(new Entry(group, after), new Entry(group, HIGHEST))
                .map(it -> it.getKey().member())
                .filter(it -> !it.equals(after));
    }

    public Stream<Entry> after(Entry last) {
        return entries.after(last).map(Map.Entry::getKey);
    }

    /** @param member must not be in the group yet */
    public HandleIndex plus(long group, ObjectHandle member) {
        return new HandleIndex(entries.plusNew(new Entry(group, member), true));
    }

    public HandleIndex minus(long group, ObjectHandle member) {
        return new HandleIndex(entries.minus(new Entry(group, member)));
    }

    /** Moves a member from its group, if it has one, to another or to none. */
    public HandleIndex moved(ObjectHandle member, Optional<Long> from, Optional<Long> to) {
        if (from.equals(to)) {
            return this;
        }
        HandleIndex rest = from.map(group -> minus(group, member)).orElse(this);
        return to.map(group -> rest.plus(group, member)).orElse(rest);
    }
}
