package io.craton.hsm.core.time;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The clock of this process, in UTC. In a node it shows the {@link ClusterTime}, and in other programs the time of the
 * machine. {@code ArchitectureTest} lists the few classes of a node that may read the machine's clock themselves.
 * Thread-safe.
 */
public final class TimeOfDay extends Clock implements ClusterTime {
    private static final ClusterTime MACHINE = ClusterTime.of(InstantSource.system());

    public static final TimeOfDay CLOCK = new TimeOfDay();

    /** For a message. */
    public static final String UNKNOWN =
            "this node does not know the cluster time, because no other node has confirmed its clock";

    /** @param earlier an agreed time that stays in use until {@code latest} is agreed */
    private record Sources(ClusterTime latest, @Nullable ClusterTime earlier) {
        ClusterTime current() {
            return earlier == null || latest.isAgreed() ? latest : earlier;
        }
    }

    /** Null unless this process is a node. */
    private volatile @Nullable Sources sources;

    TimeOfDay() {}

    /** Shows this time from now on. A node that rejoins its cluster keeps the time that it knew until then. */
    public synchronized void follow(ClusterTime time) {
        Sources before = sources;
        sources = new Sources(time, before != null && before.current().isAgreed() ? before.current() : null);
    }

    /** Shows the time of the machine again, when the node has stopped. */
    public synchronized void release() {
        sources = null;
    }

    private ClusterTime current() {
        Sources now = sources;
        return now == null ? MACHINE : now.current();
    }

    /** A clock for judging credentials. While {@code time} is not agreed, reading it throws the exception. */
    public static Clock agreedOnly(ClusterTime time, Supplier<RuntimeException> unknown) {
        InstantSource checked = () -> {
            if (!time.isAgreed()) {
                throw unknown.get();
            }
            return time.instant();
        };
        return checked.withZone(ZoneOffset.UTC);
    }

    @Override
    public boolean isAgreed() {
        return current().isAgreed();
    }

    @Override
    public Instant instant() {
        return current().instant();
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        InstantSource source = this::instant;
        return source.withZone(zone);
    }
}
