package io.craton.hsm.ops.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Clients that send the same request to a program repeatedly, one at a time each, until this is closed. */
public final class ProgramLoad implements AutoCloseable {
    /** Keeps the load low enough to leave most of two processors to the cluster. */
    public static final Duration PAUSE = Duration.ofMillis(500);

    private final String program;
    private final Request request;
    private final ScheduledExecutorService threads;
    private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();

    /** Throws an {@link AssertionError} if the program's response is wrong. */
    @FunctionalInterface
    public interface Request {
        void send() throws IOException;
    }

    /**
     * The result of a request.
     *
     * @param began the start time, from {@link System#nanoTime}
     * @param problem empty if the response was correct
     */
    public record Outcome(String program, long began, long ended, String problem) {
        public boolean failed() {
            return !problem.isEmpty();
        }

        public double seconds() {
            return (ended - began) / 1e9;
        }
    }

    public ProgramLoad(String program, int clients, Request request) {
        this(program, clients, PAUSE, request);
    }

    public ProgramLoad(String program, int clients, Duration pause, Request request) {
        this.program = program;
        this.request = request;
        threads = Executors.newScheduledThreadPool(
                clients, Thread.ofPlatform().name(program + "-client-", 0).factory());
        for (int i = 0; i < clients; i++) {
            var _ = threads.scheduleWithFixedDelay(this::send, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void send() {
        long began = System.nanoTime();
        String problem = "";
        try {
            request.send();
        } catch (AssertionError | IOException e) {
            problem = e.toString();
        }
        outcomes.add(new Outcome(program, began, System.nanoTime(), problem));
    }

    public String program() {
        return program;
    }

    /** In order of completion. */
    public List<Outcome> outcomes() {
        return outcomes;
    }

    /** Waits for requests in flight. */
    @Override
    public void close() {
        threads.close();
    }
}
