package io.craton.hsm.gateway;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs refused connections or requests with the reason. At most one line a second, so that a client cannot flood the log. Thread-safe. */
final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long lastNanos = System.nanoTime() - EVERY_NANOS;
    private long suppressed;

    synchronized void log(String who, String why) {
        long now = System.nanoTime();
        if (now - lastNanos < EVERY_NANOS) {
            suppressed++;
            return;
        }
        LOG.warn(
                "the gateway refused {}: {}{}",
                who,
                why,
                suppressed == 0 ? "" : " (" + suppressed + " earlier refusals not logged)");
        lastNanos = now;
        suppressed = 0;
    }
}
