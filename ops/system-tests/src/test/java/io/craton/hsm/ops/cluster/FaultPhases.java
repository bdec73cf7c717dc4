package io.craton.hsm.ops.cluster;

import io.craton.hsm.ops.cluster.ProgramLoad.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The consecutive phases of a fault run, and the outcomes of the requests in each. */
public final class FaultPhases {
    /** @param began the start time, from the clock */
    private record Phase(String name, boolean majority, long began) {}

    private final LongSupplier clock;
    private final List<Phase> phases = new ArrayList<>();

    /** @param clock the clock that timed the outcomes: {@link System#nanoTime} or a test clock */
    public FaultPhases(LongSupplier clock) {
        this.clock = clock;
    }

    public void begin(String name) {
        phases.add(new Phase(name, true, clock.getAsLong()));
    }

    public void beginWithoutMajority(String name) {
        phases.add(new Phase(name, false, clock.getAsLong()));
    }

    public String current() {
        return phases.getLast().name();
    }

    /** Outcomes of the requests that began in the current phase and have ended. */
    public List<Outcome> inCurrent(ProgramLoad load) {
        long began = phases.getLast().began();
        return load.outcomes().stream()
                .filter(each -> each.began() - began >= 0)
                .toList();
    }

    /** Lists violations: failures while there was a majority, and requests that hit their deadline. */
    public List<String> problems(Stream<Outcome> outcomes, Duration deadline) {
        return outcomes.filter(each -> each.seconds() >= deadline.toSeconds()
                        || each.failed() && phase(each).majority())
                .map(each -> String.format(
                        Locale.ROOT,
                        "%s, %s, after %.1f s: %s",
                        each.program(),
                        phase(each).name(),
                        each.seconds(),
                        each.problem()))
                .toList();
    }

    /** The phase in which the request began, or the phase without a majority if the request overlapped it. */
    private Phase phase(Outcome request) {
        Phase found = phases.getFirst();
        for (Phase phase : phases) {
            boolean before = phase.began() - request.began() <= 0;
            boolean during = !before && phase.began() - request.ended() <= 0;
            if (before || (during && !phase.majority())) {
                found = phase;
            }
        }
        return found;
    }

    /** Requests, failures and the longest wait in seconds, for each phase and program. */
    public String table(List<ProgramLoad> loads) {
        StringBuilder table = new StringBuilder("| Phase |");
        loads.forEach(load -> table.append(' ').append(load.program()).append(" |"));
        table.append("\n|---|").append("---|".repeat(loads.size())).append('\n');
        for (Phase phase : phases) {
            table.append("| ").append(phase.name()).append(" |");
            loads.forEach(load -> table.append(' ').append(cell(phase, load)).append(" |"));
            table.append('\n');
        }
        return table.toString();
    }

    private String cell(Phase phase, ProgramLoad load) {
        List<Outcome> all =
                load.outcomes().stream().filter(each -> phase(each) == phase).toList();
        return String.format(
                Locale.ROOT,
                "%d, %d, %.1f",
                all.size(),
                all.stream().filter(Outcome::failed).count(),
                all.stream().mapToDouble(Outcome::seconds).max().orElse(0));
    }
}
