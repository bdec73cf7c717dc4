package io.craton.hsm.formats.query;

import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.log.RecordLine;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs one step of {@link LogQuestion.Uses}. Not thread-safe. */
final class UseCounter {
    /** A step ends with this many counts and approved uses, so that its answer fits into a message. */
    static final int MAX_COUNTS = 100;

    /** @param uses one entry if the step concerns a selected key, otherwise none */
    private record Facts(
            List<UseCount.Use> uses,
            int times,
            boolean succeeded,
            List<String> sources,
            List<KeyHistory> keys,
            Optional<UseOnApproval> approved) {}

    private final LogQuestion.Uses question;
    private final Set<KeyHistory.Handle> selected;
    private final RecordLine.Cache<List<Facts>> facts = new RecordLine.Cache<>(
            record -> record.steps().stream().map(this::facts).toList());
    private final Map<UseCount.Use, UseCount> counts = new LinkedHashMap<>();
    private final Map<KeyHistory.Handle, KeyHistory> keys = new LinkedHashMap<>();
    private final List<UseOnApproval> approved = new ArrayList<>();
    private long lastUse;

    UseCounter(LogQuestion.Uses question) {
        this.question = question;
        this.selected = Set.copyOf(question.keys());
    }

    LogQuestion.FoundUses in(ForwardLogReader log, Duration budget) throws IOException {
        KeyQuery query = question.query();
        ForwardLogReader.Position position =
                log.read(query.since(), query.until(), question.from(), budget, this::visit);
        return new LogQuestion.FoundUses(
                List.copyOf(counts.values()), List.copyOf(approved), List.copyOf(keys.values()), lastUse, position);
    }

    private boolean visit(RecordLine line) {
        if (question.query().covers(line.time())) {
            facts.apply(line).ifPresent(steps -> steps.forEach(found -> count(found, line)));
        }
        return counts.size() + approved.size() < MAX_COUNTS;
    }

    private void count(Facts found, RecordLine line) {
        int done = found.succeeded() ? found.times() : 0;
        for (UseCount.Use use : found.uses()) {
            counts.merge(
                    use,
                    new UseCount(use, done, found.times() - done, line.time(), line.time(), found.sources(), false),
                    UseCount::plus);
            lastUse = line.sequence();
        }
        found.approved().ifPresent(it -> approved.add(it.at(line)));
        found.keys().forEach(key -> keys.merge(key.key(), key, KeyHistory::plus));
    }

    private Facts facts(AuditRecord record) {
        List<AuditRecord.Named> objects = record.namedObjects().stream()
                .filter(it -> isFollowed(record, it) || question.query().selects(record, it))
                .toList();
        return new Facts(
                objects.stream().limit(1).map(it -> use(record, it)).toList(),
                record.count(),
                record.succeeded(),
                record.source().isEmpty() ? List.of() : List.of(record.source()),
                objects.stream()
                        .filter(it -> isFollowed(record, it))
                        .map(it -> KeyHistory.of(record, it))
                        .toList(),
                UseOnApproval.of(record).filter(_ -> !objects.isEmpty()));
    }

    private boolean isFollowed(AuditRecord record, AuditRecord.Named object) {
        return selected.contains(new KeyHistory.Handle(record.slot(), object.handle()));
    }

    private static UseCount.Use use(AuditRecord record, AuditRecord.Named object) {
        String operation = operation(record, object);
        if (record.actor().has("operator")) {
            return new UseCount.Use(
                    Caller.Kind.OPERATOR, record.actor().path("operator").asText(), operation);
        }
        String name = record.applicationName();
        String process = record.actor().path("application").asText();
        // A record may lack the name, but all processes of an application have the same start of their ID.
        String unnamed = "unnamed " + process.substring(0, Math.min(process.length(), 2 * OwnerId.BYTES));
        return new UseCount.Use(Caller.Kind.APPLICATION, name.isEmpty() ? unnamed : name, operation);
    }

    private static String operation(AuditRecord record, AuditRecord.Named object) {
        String operation = record.operation();
        if (operation.equals("Finish")) {
            // Only a signature on approval has its key in this record. It was counted as Sign when it began.
            return "Sign (end of several parts)";
        }
        if (operation.equals("Begin")) {
            return switch (record.details().path("use").asText()) {
                case "SIGN" -> "Sign";
                case "VERIFY" -> "Verify";
                case "ENCRYPT" -> "Encrypt";
                case "DECRYPT" -> "Decrypt";
                default -> operation;
            };
        }
        boolean isResult = object.role().startsWith("object")
                && (record.details().has("key") || record.details().has("source"));
        if (!isResult) {
            return operation;
        }
        return operation + (operation.equals("WrapKey") ? " (exported this key)" : " (created this key)");
    }
}
