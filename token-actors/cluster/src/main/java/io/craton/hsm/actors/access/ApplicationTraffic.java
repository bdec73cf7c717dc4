package io.craton.hsm.actors.access;

import io.craton.hsm.core.hsm.Principal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The calls and rate limits of the principals on this node, by name. Thread-safe; only a new name takes a lock. */
public final class ApplicationTraffic {
    /** Bounds the names, also those of deleted applications. Idle names are dropped first. */
    static final int MAX_APPLICATIONS = 2_048;

    private final Map<String, ApplicationMeter> meters = new ConcurrentHashMap<>();

    /**
     * The name under which calls are counted. No registered application has parentheses in its name. Operators share
     * one, because the counts go to monitoring systems.
     */
    public static String nameOf(Principal principal) {
        return switch (principal) {
            case Principal.Application it -> it.caller().name();
            case Principal.Operator _ -> "(operators)";
            case Principal.Node _ -> "(node)";
        };
    }

    /** The principals that have called this node, busiest first. Counts restart if a name was dropped. */
    public List<ApplicationCounts> counts() {
        return meters.entrySet().stream()
                .map(entry -> entry.getValue().counts(entry.getKey()))
                .filter(counts -> counts.calls() > 0)
                .sorted(Comparator.comparingLong(ApplicationCounts::calls)
                        .reversed()
                        .thenComparing(ApplicationCounts::name))
                .toList();
    }

    /** For each application that has any, the calls that were denied, throttled, or had a wrong or locked PIN. */
    public Map<String, Long> rejectedCalls() {
        Map<String, Long> rejected = new HashMap<>();
        meters.forEach((name, meter) -> {
            long calls = meter.denied.sum() + meter.throttled.sum() + meter.wrongPins.sum();
            if (calls > 0) {
                rejected.put(name, calls);
            }
        });
        return rejected;
    }

    /** Counts a call that was denied before it reached the service, such as the handshake of a revoked application. */
    public void denied(String application) {
        ApplicationMeter meter = meter(application);
        meter.calls.increment();
        meter.denied.increment();
    }

    ApplicationMeter meter(String application) {
        ApplicationMeter meter = meters.get(application);
        if (meter == null) {
            return add(application);
        }
        meter.markActive();
        return meter;
    }

    private synchronized ApplicationMeter add(String application) {
        while (meters.size() >= MAX_APPLICATIONS && !meters.containsKey(application)) {
            meters.values().removeIf(meter -> !meter.takeActive());
        }
        return meters.computeIfAbsent(application, _ -> new ApplicationMeter(System.nanoTime()));
    }

    /** What was taken from the rate limits since the last report. */
    RateReport takeReport() {
        List<RateReport.Taken> taken = new ArrayList<>();
        meters.forEach((name, meter) -> {
            long signatures = meter.signatures.unreportedNanos().getAndSet(0);
            long operations = meter.operations.unreportedNanos().getAndSet(0);
            if (signatures > 0 || operations > 0) {
                taken.add(new RateReport.Taken(name, signatures, operations));
            }
        });
        return new RateReport(List.copyOf(taken));
    }

    /** Applies the report of another node. */
    void charge(RateReport report) {
        for (RateReport.Taken taken : report.applications()) {
            ApplicationMeter meter = meter(taken.application());
            long now = System.nanoTime();
            meter.signatures.bucket().charge(taken.signatureNanos(), now);
            meter.operations.bucket().charge(taken.operationNanos(), now);
        }
    }
}
