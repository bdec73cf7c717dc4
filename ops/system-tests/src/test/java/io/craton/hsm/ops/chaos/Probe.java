package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.ChaosClients.Work;
import io.craton.hsm.ops.chaos.Step.Client;
import io.craton.hsm.ops.chaos.Step.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs the tasks of one client at one node, slowly, and records how long each took. Thread-safe. */
final class Probe {
    /** The pause between two steps on three nodes. It only grows with that of the applications. */
    private static final Duration PAUSE = Duration.ofMillis(Math.max(2_000, Work.LIGHT.toMillis() * 2 / 3));

    static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    @FunctionalInterface
    interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    /** A node has answered that a valid credential is not valid. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        RejectedException(String answer) {
            super(answer);
        }
    }

    private final int node;
    private final Client client;
    private final BiConsumer<Probe, IOException> failures;
    private final List<Step> steps = new ArrayList<>(); // guarded by this
    private long lastSuccess = System.nanoTime(); // guarded by this

    Probe(int node, Client client, BiConsumer<Probe, IOException> failures) {
        this.node = node;
        this.client = client;
        this.failures = failures;
    }

    /** The time between two steps. */
    static Duration pause(ChaosCluster cluster) {
        return sharedAmong(cluster.all().size(), PAUSE);
    }

    /** Stretches the pause of a client of three nodes, so that the clients of all nodes together make as many calls. */
    static Duration sharedAmong(int nodes, Duration pause) {
        return pause.multipliedBy(nodes).dividedBy(3);
    }

    /** Repeats the attempt until it succeeds. */
    Step step(Task task, Attempt attempt) throws InterruptedException {
        long start = System.nanoTime();
        while (!succeeds(attempt)) {
            Thread.sleep(RETRY_PAUSE);
        }
        Step step = new Step(node, client, task, start, System.nanoTime());
        synchronized (this) {
            steps.add(step);
            lastSuccess = step.end();
        }
        return step;
    }

    private boolean succeeds(Attempt attempt) throws InterruptedException {
        try {
            attempt.run();
            return true;
        } catch (IOException e) {
            failures.accept(this, e);
            return false;
        }
    }

    /** The last step is the unfinished one, so that a probe that hangs or has died is noticed. */
    synchronized List<Step> steps() {
        List<Step> all = new ArrayList<>(steps);
        all.add(new Step(node, client, Task.UNFINISHED, lastSuccess, System.nanoTime()));
        return all;
    }

    @Override
    public String toString() {
        return "n" + node + " " + client;
    }
}
