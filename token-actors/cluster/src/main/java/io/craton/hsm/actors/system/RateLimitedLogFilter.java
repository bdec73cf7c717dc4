package io.craton.hsm.actors.system;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.LoggingFilter;
import org.apache.pekko.event.slf4j.Slf4jLoggingFilter;

/**
 * Rate-limits Pekko's logging. While a node is down, its peers' transport warns on every connection attempt. This
 * filter allows each transport and membership class at most {@value #PER_MINUTE} messages a minute. Created by Pekko.
 * Thread-safe.
 */
public final class RateLimitedLogFilter implements LoggingFilter {
    static final int PER_MINUTE = 3;
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();
    private static final String REMOTE = "org.apache.pekko.remote.";
    private static final String STREAM = "org.apache.pekko.stream.";
    private static final String CLUSTER = "org.apache.pekko.cluster.";

    private record Window(long startNanos, int count) {}

    private final Slf4jLoggingFilter levels;

    /** One entry per class that has logged a warning, so it is bounded by Pekko's classes. */
    private final Map<Class<?>, Window> windows = new ConcurrentHashMap<>();

    /** Called by Pekko. */
    public RateLimitedLogFilter(ActorSystem.Settings settings, EventStream stream) {
        levels = new Slf4jLoggingFilter(settings, stream);
    }

    @Override
    public boolean isErrorEnabled(Class<?> source, String name) {
        return levels.isErrorEnabled(source, name) && mayLog(source, System.nanoTime());
    }

    @Override
    public boolean isWarningEnabled(Class<?> source, String name) {
        return levels.isWarningEnabled(source, name) && mayLog(source, System.nanoTime());
    }

    @Override
    public boolean isInfoEnabled(Class<?> source, String name) {
        return levels.isInfoEnabled(source, name) && !isNoisy(source);
    }

    @Override
    public boolean isDebugEnabled(Class<?> source, String name) {
        return levels.isDebugEnabled(source, name);
    }

    private static boolean isNoisy(Class<?> source) {
        String name = source.getName();
        return name.startsWith(REMOTE) || name.startsWith(CLUSTER) || name.startsWith(STREAM);
    }

    private boolean mayLog(Class<?> source, long now) {
        if (!isNoisy(source)) {
            return true;
        }
        Window window = windows.compute(
                source,
                (type, before) -> before == null || now - before.startNanos() > WINDOW_NANOS
                        ? new Window(now, 1)
                        : new Window(before.startNanos(), before.count() + 1));
        return window.count() <= PER_MINUTE;
    }
}
