package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/** The members of groups of objects, where a handle names each group. Immutable. */
public record HandleIndex(PSortedSet<Entry> entries) {
    static final HandleIndex EMPTY = new HandleIndex(TreePSet.empty());

    /** Ordered by group, so that the members of a group are next to each other. */
    public record Entry(long group, long member) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return group == other.group ? Long.compare(member, other.member) : Long.compare(group, other.group);
        }
    }

    /** In ascending order. */
    List<ObjectHandle> members(ObjectHandle group) {
        List<ObjectHandle> members = new ArrayList<>();
        for (Entry next = entries.ceiling(new Entry(group.value(), Long.MIN_VALUE));
                next != null && next.group() == group.value();
                next = entries.higher(next)) {
            members.add(new ObjectHandle(next.member()));
        }
        return members;
    }

    Optional<ObjectHandle> first(ObjectHandle group) {
        return Optional.ofNullable(entries.ceiling(new Entry(group.value(), Long.MIN_VALUE)))
                .filter(it -> it.group() == group.value())
                .map(it -> new ObjectHandle(it.member()));
    }

    HandleIndex plus(ObjectHandle group, ObjectHandle member) {
        return new HandleIndex(entries.plus(new Entry(group.value(), member.value())));
    }

    HandleIndex minus(ObjectHandle group, ObjectHandle member) {
        return new HandleIndex(entries.minus(new Entry(group.value(), member.value())));
    }
}
