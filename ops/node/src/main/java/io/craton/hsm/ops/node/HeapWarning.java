package io.craton.hsm.ops.node;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;

/**
 * Says once that the heap is nearly full after a collection, and what to do. A node whose heap is too small for the
 * existing tokens exits while it loads them, before an alert can start, and the JVM lets no code run then.
 */
final class HeapWarning implements AutoCloseable {
    private static final int PERCENT = 85;

    private final NotificationEmitter memory = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    private final NotificationListener listener;

    HeapWarning(Consumer<String> log) {
        this(Runtime.getRuntime().maxMemory() / 100 * PERCENT, log);
    }

    HeapWarning(long thresholdBytes, Consumer<String> log) {
        // Built now, because there may be no memory for it later.
        String message = "the heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB is nearly full. If the node"
                + " exits with OutOfMemoryError, the heap is too small for the existing tokens. No data is lost: start"
                + " the node with a larger -Xmx in CRATON_NODE_JAVA_OPTS (see docs/operate/memory.md)";
        AtomicBoolean isLogged = new AtomicBoolean();
        listener = (notification, _) -> {
            if (notification.getType().equals(MemoryNotificationInfo.MEMORY_COLLECTION_THRESHOLD_EXCEEDED)
                    && !isLogged.getAndSet(true)) {
                log.accept(message);
            }
        };
        memory.addNotificationListener(listener, null, null);
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(HeapWarning::holdsOldObjects)
                .forEach(pool -> pool.setCollectionUsageThreshold(
                        Math.min(thresholdBytes, pool.getUsage().getMax())));
    }

    private static boolean holdsOldObjects(MemoryPoolMXBean pool) {
        return pool.getType() == MemoryType.HEAP
                && pool.isUsageThresholdSupported()
                && pool.isCollectionUsageThresholdSupported()
                && pool.getUsage().getMax() > 0;
    }

    @Override
    public void close() {
        try {
            memory.removeNotificationListener(listener);
        } catch (ListenerNotFoundException e) {
            throw new IllegalStateException("closed twice", e);
        }
    }
}
