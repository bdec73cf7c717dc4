package io.craton.hsm.audit;

import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.audit.RequestTrace.Event;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Turns the calls that one request has made to tokens into the steps of its record. */
final class RequestSummary {
    /** With the longest operation, a record then stays below the 64 KiB that a line of the log may have. */
    static final int MAX_STEP_BYTES = 16 << 10;

    /** The operation of the additional records of a request whose steps do not fit into one. */
    static final String MORE_STEPS = "MoreSteps";

    private final RequestTrace trace;

    /** Without those that concern only temporary objects, unless there are no others. */
    private final List<Event> events;

    RequestSummary(RequestTrace trace) {
        this.trace = trace;
        List<Event> all = trace.events();
        List<Event> lasting = all.size() < 2
                ? all
                : all.stream().filter(it -> !isTemporary(it.entry().act())).toList();
        this.events = lasting.isEmpty() ? all : lasting;
    }

    /** The failure of the last call, which is the most precise, or else the one that the listener has noted. */
    String result() {
        List<Event> all = trace.events();
        if (!all.isEmpty() && !succeeded(all.getLast())) {
            return all.getLast().entry().result();
        }
        return trace.failure().isEmpty() ? AuditEntry.SUCCESS : trace.failure();
    }

    /** The call that describes the request best: the last one if it has failed, or else the first of the highest kind. */
    Optional<AuditEntry> main() {
        if (events.isEmpty()) {
            return Optional.empty();
        }
        Event main = events.getLast();
        if (succeeded(main)) {
            for (Event each : events.reversed()) {
                main = each.kind().compareTo(main.kind()) >= 0 ? each : main;
            }
        }
        return Optional.of(main.entry());
    }

    /** True if nothing was carried out, so that the limit for denials applies. */
    boolean hasOnlyDenials() {
        return trace.events().stream().allMatch(it -> it.kind() == RequestTrace.Kind.DENIAL);
    }

    boolean waitsForDisk() {
        return trace.events().stream().anyMatch(Event::waitsForDisk);
    }

    /** Equal steps are counted in the place of the last one, so that a restore repeats changes in their order. */
    List<Step> steps() {
        if (events.size() == 1) {
            return List.of(step(events.getFirst()));
        }
        SequencedMap<Step, Integer> counts = new LinkedHashMap<>();
        events.stream()
                .map(RequestSummary::step)
                .forEachOrdered(it -> counts.putLast(it, counts.getOrDefault(it, 0) + 1));
        return counts.entrySet().stream()
                .map(it -> new Step(it.getKey().act(), it.getKey().result(), it.getValue()))
                .toList();
    }

    private static Step step(Event event) {
        return new Step(withoutTemporary(event.entry().act()), event.entry().result(), 1);
    }

    /**
     * Writes a record, after as many records of {@link #MORE_STEPS} as its steps need. The log keeps their order, so
     * they are all on disk when the last one is.
     *
     * @return false if one of them may be missing
     */
    static boolean write(AuditTrail trail, AuditEntry entry, boolean waitsForDisk) {
        List<Step> part = new ArrayList<>();
        int bytes = 0;
        boolean isComplete = true;
        for (Step step : entry.steps()) {
            part.add(step);
            bytes += step.bytes();
            if (bytes > MAX_STEP_BYTES) {
                AuditEntry more = moreSteps(entry, part);
                isComplete &= waitsForDisk ? trail.write(more) : trail.writeSoon(more);
                part.clear();
                bytes = 0;
            }
        }
        AuditEntry last = part.size() == entry.steps().size() ? entry : entry.withSteps(part);
        boolean isWritten = waitsForDisk ? trail.write(last) : trail.writeSoon(last);
        return isWritten && isComplete;
    }

    private static AuditEntry moreSteps(AuditEntry entry, List<Step> steps) {
        List<AuditAction.Detail> token = entry.act().details().stream()
                .filter(it -> it.name().equals("slot") || it.name().equals("token"))
                .toList();
        AuditAction act = AuditAction.of(
                        MORE_STEPS, AuditAction.detail("of", entry.act().name()))
                .with(token);
        return new AuditEntry(entry.time(), entry.actor(), act, entry.result(), entry.request(), steps);
    }

    private static boolean succeeded(Event event) {
        return event.entry().result().equals(AuditEntry.SUCCESS);
    }

    /** The session objects of such a request exist only while it runs. */
    private static boolean isTemporary(AuditAction act) {
        List<ObjectHandle> objects =
                act.details().stream().flatMap(RequestSummary::objects).toList();
        return !objects.isEmpty() && objects.stream().allMatch(ObjectHandle::isSessionObject);
    }

    private static Stream<ObjectHandle> objects(AuditAction.Detail detail) {
        return switch (detail.value()) {
            case ObjectHandle it -> Stream.of(it);
            case AuditAction.Handles it -> it.objects().stream();
            default -> Stream.empty();
        };
    }

    /** Their handles would make the equal steps of a batch differ. */
    private static AuditAction withoutTemporary(AuditAction act) {
        for (AuditAction.Detail detail : act.details()) {
            if (isTemporary(detail)) {
                return new AuditAction(
                        act.name(),
                        act.details().stream().filter(it -> !isTemporary(it)).toList(),
                        act.approved());
            }
        }
        return act;
    }

    private static boolean isTemporary(AuditAction.Detail detail) {
        return detail.value() instanceof ObjectHandle it && it.isSessionObject();
    }
}
