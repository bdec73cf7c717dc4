package io.craton.hsm.ops.admin;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;

/** The stacks of this process's platform threads. A stack names methods and locks, but contains no values. */
public final class ThreadDump {
    private static final int MAX_FRAMES = 40;

    /** Enough for several hundred threads. */
    static final int MAX_CHARS = 1024 * 1024;

    private ThreadDump() {}

    public static String take() {
        return take(MAX_CHARS);
    }

    static String take(int maxChars) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] deadlocked = threads.findDeadlockedThreads();
        ThreadInfo[] all = threads.dumpAllThreads(false, false, MAX_FRAMES);
        StringBuilder text = new StringBuilder("Threads: " + all.length + ". Deadlocked: "
                + (deadlocked == null ? "none" : Arrays.toString(deadlocked)) + ".\n");
        for (int i = 0; i < all.length; i++) {
            String stack = describe(all[i], threads.getThreadCpuTime(all[i].getThreadId()));
            if (text.length() + stack.length() > maxChars) {
                return text + "\n(threads omitted: " + (all.length - i) + ")\n";
            }
            text.append(stack);
        }
        return text.toString();
    }

    private static String describe(ThreadInfo thread, long cpuNanos) {
        StringBuilder text = new StringBuilder("\n\"" + thread.getThreadName() + "\" #" + thread.getThreadId() + " cpu="
                + cpuNanos / 1_000_000 + "ms " + thread.getThreadState());
        if (thread.getLockName() != null) {
            text.append(" on ").append(thread.getLockName());
        }
        if (thread.getLockOwnerName() != null) {
            text.append(" owned by #").append(thread.getLockOwnerId());
        }
        for (StackTraceElement frame : thread.getStackTrace()) {
            text.append("\n\tat ").append(frame);
        }
        return text.append('\n').toString();
    }
}
