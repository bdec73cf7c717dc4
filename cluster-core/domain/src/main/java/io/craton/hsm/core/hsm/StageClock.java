package io.craton.hsm.core.hsm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Records when requests pass each stage in a node, for {@code bin/bench stages}. Enabled only if the system property
 * {@code craton.stages} names a file at startup; otherwise the JIT compiler removes {@link #pass}. The file holds
 * little-endian 64-bit words: the number of requests so far, then for each of the last {@link #KEPT} requests the
 * {@link System#nanoTime} at each stage, or 0 if it skipped that stage. Thread-safe.
 */
public final class StageClock {
    /** The stage that the calling thread's request has just completed. */
    public enum Stage {
        RECEIVED,
        DECODED,
        KEY_FOUND,
        ADMITTED,
        COMPUTED,
        ANSWERED,
        ENCODED,
        SENT
    }

    private static final int KEPT = 1 << 16;
    private static final int STAGES = Stage.values().length;
    private static final @Nullable LongBuffer FILE = open(System.getProperty("craton.stages"));
    private static final ThreadLocal<long[]> TIMES = ThreadLocal.withInitial(() -> new long[STAGES]);

    private StageClock() {}

    private static @Nullable LongBuffer open(@Nullable String path) {
        if (path == null) {
            return null;
        }
        try (FileChannel file = FileChannel.open(
                Path.of(path), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return file.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES * (1L + KEPT * STAGES))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asLongBuffer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void pass(Stage stage) {
        if (FILE != null) {
            note(FILE, stage);
        }
    }

    private static void note(LongBuffer file, Stage stage) {
        long[] times = TIMES.get();
        if (stage == Stage.RECEIVED) {
            Arrays.fill(times, 0);
        }
        times[stage.ordinal()] = System.nanoTime();
        if (stage == Stage.SENT) {
            synchronized (StageClock.class) {
                long number = file.get(0);
                file.put(1 + (int) (number % KEPT) * STAGES, times);
                file.put(0, number + 1);
            }
        }
    }
}
