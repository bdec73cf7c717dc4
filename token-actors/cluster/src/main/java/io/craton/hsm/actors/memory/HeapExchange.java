package io.craton.hsm.actors.memory;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.codec.NodeHeapsCodec;
import io.craton.hsm.core.memory.NodeHeaps;
import io.craton.hsm.core.memory.NodeHeaps.Changed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records this node's heap and disk in the cluster, and tells {@link NodeMemory} the smallest. A node that is down therefore
 * still limits the tokens. Thread-safe.
 */
public final class HeapExchange implements AutoCloseable {
    public static final AgreedKind<NodeHeaps, Changed> KIND = new AgreedKind<>(
            33,
            "heaps",
            NodeHeaps.NONE,
            (_, event) -> event.next(),
            new PersistedType<>("heaps.state", NodeHeaps.class, NodeHeapsCodec::encode, NodeHeapsCodec::decode),
            new PersistedType<>(
                    "heaps.event",
                    Changed.class,
                    event -> NodeHeapsCodec.encode(event.next()),
                    bytes -> new Changed(NodeHeapsCodec.decode(bytes))));

    private static final Logger LOG = LoggerFactory.getLogger(HeapExchange.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final AgreedState<NodeHeaps, Changed> state;
    private final NodeMemory memory;
    private final String self;
    private final Supplier<List<String>> members;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-heaps").factory());

    /** @param members supplies the names of the current nodes */
    public HeapExchange(
            AgreedState<NodeHeaps, Changed> state, NodeMemory memory, String self, Supplier<List<String>> members) {
        this.state = state;
        this.memory = memory;
        this.self = self;
        this.members = members;
    }

    /** Repeats {@link #exchange} until this is closed. Returns this. */
    public HeapExchange start() {
        var _ = worker.scheduleWithFixedDelay(this::poll, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    public NodeMemory memory() {
        return memory;
    }

    private void poll() {
        try {
            exchange();
        } catch (UnavailableException | RuntimeException e) {
            // The last known heaps stay in effect. An uncaught exception would end the schedule.
            LOG.debug("cannot exchange the heaps of the nodes: {}", e.toString());
        }
    }

    /** Writes only if this node's heap has changed, and reads only if the group {@code meta} has. Blocks. */
    public void exchange() throws UnavailableException {
        NodeHeaps known = state.follow(INTERVAL);
        NodeHeaps.Size smallest = withOwn(known).smallest(members.get()).orElseGet(this::own);
        memory.learnSmallestHeap(smallest.heapBytes());
        memory.learnSmallestDisk(smallest.diskBytes());
        if (!withOwn(known).equals(known)) {
            state.change(INTERVAL, now -> new AgreedState.Change<>(List.of(new Changed(withOwn(now))), true));
        }
    }

    private NodeHeaps withOwn(NodeHeaps others) {
        return others.with(self, own(), members.get());
    }

    private NodeHeaps.Size own() {
        return new NodeHeaps.Size(memory.storableHeapBytes(), memory.diskBytes());
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
