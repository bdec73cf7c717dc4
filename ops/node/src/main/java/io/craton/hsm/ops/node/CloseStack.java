package io.craton.hsm.ops.node;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the components started so far in reverse order, unless {@link #keep} is called after startup succeeds. Not
 * thread-safe.
 */
final class CloseStack implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CloseStack.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    void keep() {
        parts.clear();
    }

    /** Like {@link #keep}, but returns a stack that closes the components later. */
    CloseStack handOver() {
        CloseStack next = new CloseStack();
        next.parts.addAll(parts);
        keep();
        return next;
    }

    @Override
    public void close() {
        while (!parts.isEmpty()) {
            close(parts.pop());
        }
    }

    /** Closes one component. A failure is logged, so that the remaining components are still closed. */
    static void close(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.error("{} could not be closed", part.getClass().getSimpleName(), e);
        }
    }
}
