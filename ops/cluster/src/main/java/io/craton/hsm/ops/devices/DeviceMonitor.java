package io.craton.hsm.ops.devices;

import io.craton.hsm.actors.admin.NodeDevice;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic work for one device: the check of its health, and the survey of its keys. Thread-safe. */
final class DeviceMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceMonitor.class);
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(2);

    /** A survey also follows whenever the device comes up on a node. */
    private static final Duration SURVEY_INTERVAL = Duration.ofMinutes(1);

    private static final Duration SURVEY_RETRY_INTERVAL = Duration.ofSeconds(10);

    /** A survey reads all keys, so a large device is surveyed less often. */
    private static final int KEYS_PER_INTERVAL = 5_000;

    private static final int MAX_EXAMPLES = 3;

    private final NodeDevice.Definition definition;
    private final DeviceCustodian custodian;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().daemon().name("craton-device-monitor").factory());

    private volatile Optional<NodeDevice.Survey> lastSurvey = Optional.empty();

    /** Used only by the survey, like the next field. */
    private List<String> surveyed = List.of();

    private long surveyDueNanos;

    DeviceMonitor(NodeDevice.Definition definition, DeviceCustodian custodian) {
        this.definition = definition;
        this.custodian = custodian;
    }

    /** @param instances those that are up; empty unless it is this node's task to survey them */
    void start(Supplier<List<String>> instances, Supplier<Outcome<DeviceReport>> survey) {
        repeat(custodian::refresh);
        repeat(() -> surveyIfDue(instances.get(), survey));
    }

    private void repeat(Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                // An exception would end the schedule.
                if (!threads.isShutdown()) {
                    LOG.warn("cannot check device {}: {}", definition.binding().name(), e.toString());
                }
            }
        };
        var _ = threads.scheduleWithFixedDelay(guarded, 0, HEALTH_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void surveyIfDue(List<String> instances, Supplier<Outcome<DeviceReport>> survey) {
        boolean isDue = !surveyed.containsAll(instances) || System.nanoTime() - surveyDueNanos >= 0;
        surveyed = instances;
        if (instances.isEmpty()) {
            lastSurvey = Optional.empty();
        } else if (isDue) {
            long startNanos = System.nanoTime();
            Duration pause = SURVEY_RETRY_INTERVAL;
            if (survey.get() instanceof Outcome.Done<DeviceReport>(DeviceReport report)) {
                lastSurvey = Optional.of(summary(report));
                pause = report.isComplete()
                        ? SURVEY_INTERVAL.multipliedBy(1L + report.keys() / KEYS_PER_INTERVAL)
                        : pause;
            }
            // Surveys that run out of time must not keep the device busy.
            long endNanos = System.nanoTime();
            surveyDueNanos = endNanos + Math.max(pause.toNanos(), endNanos - startNanos);
        }
    }

    private static NodeDevice.Survey summary(DeviceReport report) {
        return new NodeDevice.Survey(
                report.keys(),
                report.missing().size(),
                report.unknown().size(),
                report.undestroyed(),
                Stream.concat(examples(report.missing(), " (missing)"), examples(report.unknown(), " (unknown)"))
                        .toList(),
                report.lost().stream()
                        .sorted()
                        .limit(DeviceHealth.MAX_LOST_KEYS)
                        .toList());
    }

    private static Stream<String> examples(Set<String> labels, String kind) {
        return labels.stream().sorted().limit(MAX_EXAMPLES).map(label -> Printable.shortened(label) + kind);
    }

    /** The report on this node's own device. One that answers, but is the wrong one, counts as down. */
    NodeDevice describe() {
        Optional<DeviceStatus.Instance> own = custodian.status().own();
        return new NodeDevice(
                definition,
                own.filter(it -> it.isUp() && it.problem().isEmpty()).isPresent(),
                own.map(it -> it.problem().orElse(it.description())).orElse("not checked yet"),
                lastSurvey);
    }

    NodeDevice.Definition definition() {
        return definition;
    }

    DeviceCustodian custodian() {
        return custodian;
    }

    Optional<NodeDevice.Survey> lastSurvey() {
        return lastSurvey;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
