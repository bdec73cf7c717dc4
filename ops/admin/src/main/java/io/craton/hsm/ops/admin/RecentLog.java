package io.craton.hsm.ops.admin;

import java.util.ArrayDeque;
import java.util.Deque;

/** The latest entries of the log, kept in memory because a node cannot read back its standard output. Thread-safe. */
public final class RecentLog {
    /** The log of this process. */
    public static final RecentLog PROCESS = new RecentLog();

    /** About 2,000 ordinary entries. Older entries are dropped. */
    static final int MAX_CHARS = 256 * 1024;

    /** Enough for a stack trace. The rest of an entry is dropped. */
    static final int MAX_ENTRY_CHARS = 8 * 1024;

    private final Deque<String> entries = new ArrayDeque<>();
    private int chars;
    private long dropped;

    RecentLog() {}

    /** @param entry one or more lines, without a line break at the end */
    public synchronized void add(String entry) {
        String kept = entry.length() > MAX_ENTRY_CHARS ? entry.substring(0, MAX_ENTRY_CHARS) : entry;
        entries.addLast(kept);
        chars += kept.length();
        while (chars > MAX_CHARS) {
            chars -= entries.removeFirst().length();
            dropped++;
        }
    }

    /** The entries, oldest first. */
    public synchronized String text() {
        StringBuilder text = new StringBuilder();
        if (dropped > 0) {
            text.append("(earlier entries omitted: ").append(dropped).append(")\n");
        }
        entries.forEach(entry -> text.append(entry).append('\n'));
        return text.toString();
    }
}
