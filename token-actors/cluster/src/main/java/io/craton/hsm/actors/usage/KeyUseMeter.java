package io.craton.hsm.actors.usage;

import io.craton.hsm.core.hsm.CallNames;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts uses by key and user until they are taken. After the first use of a key by a user, counting is one lookup and
 * one atomic increment. Every use is taken exactly once. Thread-safe.
 */
final class KeyUseMeter {
    /** The pairs of key and user that are counted between two calls of {@link #take}. */
    static final int MAX_COUNTERS = 65_536;

    /** The value of a counter that has been taken. Late increments leave it negative. */
    private static final long TAKEN = Long.MIN_VALUE;

    /** @param label the key's label at the first of these uses */
    record Taken(SlotId slot, ObjectHandle key, String label, UseTally count, boolean needsActiveKey) {}

    private record Subject(int slot, long key, String user, boolean isOperator, boolean needsActiveKey) {}

    private static final class Counter {
        final AtomicLong uses = new AtomicLong();
        final String label;
        volatile long lastMillis;

        Counter(String label) {
            this.label = label;
        }
    }

    private final Map<Subject, Counter> counters = new ConcurrentHashMap<>();
    private final InstantSource clock;

    KeyUseMeter(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns false if the use was not counted because of the limit. */
    boolean count(SlotId slot, ObjectHandle key, CallNames names, boolean needsActiveKey) {
        Caller caller = names.caller();
        ObjectHandle counted = key.isSessionObject() ? names.sourceOf(key).orElse(UsageReport.SESSION_KEYS) : key;
        Subject subject = new Subject(
                slot.value(), counted.value(), caller.name(), caller.kind() == Caller.Kind.OPERATOR, needsActiveKey);
        long now = clock.millis();
        while (true) {
            Counter counter = counters.get(subject);
            if (counter == null) {
                if (counters.size() >= MAX_COUNTERS) {
                    return false;
                }
                counter = counters.computeIfAbsent(subject, _ -> new Counter(label(key, names)));
            }
            if (now > counter.lastMillis) {
                counter.lastMillis = now;
            }
            if (counter.uses.getAndIncrement() >= 0) {
                return true;
            }
            counters.remove(subject, counter);
        }
    }

    private static String label(ObjectHandle key, CallNames names) {
        return key.isSessionObject() && names.sourceOf(key).isEmpty()
                ? KeyUseSeries.SESSION_KEYS
                : names.of(key).map(ObjectName::label).orElse("");
    }

    /** Removes and returns what has been counted. */
    List<Taken> take() {
        List<Taken> taken = new ArrayList<>();
        counters.forEach((subject, counter) -> {
            long uses = counter.uses.getAndSet(TAKEN);
            counters.remove(subject, counter);
            if (uses > 0) {
                UserAndTime last =
                        new UserAndTime(new KeyUser(subject.user(), subject.isOperator()), counter.lastMillis);
                taken.add(new Taken(
                        new SlotId(subject.slot()),
                        new ObjectHandle(subject.key()),
                        counter.label,
                        new UseTally(uses, last),
                        subject.needsActiveKey()));
            }
        });
        return taken;
    }
}
