package io.craton.hsm.ops.console.page;

import java.util.concurrent.atomic.AtomicLong;

/** IDs that link the elements of a component. They are unique across pages and fragments. Thread-safe. */
public final class ElementIds {
    private static final AtomicLong NEXT = new AtomicLong();

    private ElementIds() {}

    public static String next() {
        return "e" + Long.toString(NEXT.incrementAndGet(), Character.MAX_RADIX);
    }
}
