package io.craton.hsm.crypto;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Measures operations per CPU second of one thread, independently of other load on the machine. JMH runs in this
 * process, because forking a JVM for each of about 300 figures would take most of an hour.
 */
@State(Scope.Thread)
public class BenchedRate {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final TimeValue WARM_UP = TimeValue.milliseconds(50);
    private static final int WARM_UPS = 8;

    /** The operation being measured. Static because JMH instantiates this class. */
    private static volatile BenchedOperation.Work work = () -> {
        throw new IllegalStateException("nothing to measure");
    };

    /** The wall-clock and CPU time of the measured rounds. */
    private static final AtomicLong CLOCK_NANOS = new AtomicLong();

    private static final AtomicLong PROCESSOR_NANOS = new AtomicLong();

    private long clockStart;
    private long processorStart;

    static double perSecond(BenchedOperation.Work measured, int rounds, long roundMillis) {
        work = measured;
        CLOCK_NANOS.set(0);
        PROCESSOR_NANOS.set(0);
        Options options = new OptionsBuilder()
                .include(BenchedRate.class.getName() + ".run")
                .mode(Mode.Throughput)
                .threads(1)
                .forks(0)
                .warmupIterations(WARM_UPS)
                .warmupTime(WARM_UP)
                .measurementIterations(rounds)
                .measurementTime(TimeValue.milliseconds(roundMillis))
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();
        try {
            double byTheClock =
                    new Runner(options).runSingle().getPrimaryResult().getScore();
            return byTheClock * CLOCK_NANOS.get() / PROCESSOR_NANOS.get();
        } catch (RunnerException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs the work once and returns its CPU time in milliseconds. */
    static double millisOf(BenchedOperation.Work once) {
        long start = THREADS.getCurrentThreadCpuTime();
        done(once);
        return (THREADS.getCurrentThreadCpuTime() - start) / 1e6;
    }

    private static Object done(BenchedOperation.Work once) {
        var outcome = once.run();
        if (!outcome.isDone()) {
            throw new IllegalStateException("refused");
        }
        return outcome;
    }

    @Setup(Level.Iteration)
    public void startRound() {
        clockStart = System.nanoTime();
        processorStart = THREADS.getCurrentThreadCpuTime();
    }

    @TearDown(Level.Iteration)
    public void endRound(IterationParams round) {
        if (round.getType() == IterationType.MEASUREMENT) {
            CLOCK_NANOS.addAndGet(System.nanoTime() - clockStart);
            PROCESSOR_NANOS.addAndGet(THREADS.getCurrentThreadCpuTime() - processorStart);
        }
    }

    @Benchmark
    public Object run() {
        return done(work);
    }
}
