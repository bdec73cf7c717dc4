package io.craton.hsm.ops.members;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.journal.PersistedType;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated set of nodes whose removal was requested but is not complete. Immutable.
 *
 * @param nodes maps each node name to whether its removal is forced, which allows it even if no further failure can be
 *     tolerated afterwards
 */
public record Leaving(SortedMap<String, Boolean> nodes) {
    public static final Leaving NONE = new Leaving(new TreeMap<>());

    public static final AgreedKind<Leaving, LeavingEvent> KIND = new AgreedKind<>(
            3,
            "leaving",
            NONE,
            Leaving::after,
            new PersistedType<>("leaving.state", Leaving.class, LeavingCodec::encode, LeavingCodec::decode),
            new PersistedType<>(
                    "leaving.event", LeavingEvent.class, LeavingCodec::encodeEvent, LeavingCodec::decodeEvent));

    public Leaving {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    Leaving after(LeavingEvent event) {
        SortedMap<String, Boolean> next = new TreeMap<>(nodes);
        switch (event) {
            case LeavingEvent.Leaves(String node, boolean force) -> next.merge(node, force, Boolean::logicalOr);
            case LeavingEvent.Gone(String node) -> next.remove(node);
        }
        return new Leaving(next);
    }
}
