package io.craton.hsm.formats.query;

import io.craton.hsm.formats.log.ForwardLogReader;
import io.craton.hsm.formats.log.RecordLine;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs one step of {@link LogQuestion.Keys}. It reads to the end of the log, because a key may have got its label after
 * the period. Not thread-safe.
 */
final class KeyFinder {
    private static final int MAX_STARTS = 100;
    private static final Instant END_OF_LOG = Instant.parse("9999-01-01T00:00:00Z");

    private record Facts(List<KeyHistory> keys, boolean isStart, boolean keyUsesBefore, boolean keyUses) {}

    private final LogQuestion.Keys question;
    private final RecordLine.Cache<Facts> facts = new RecordLine.Cache<>(this::facts);
    private final Map<KeyHistory.Handle, KeyHistory> keys = new LinkedHashMap<>();
    private final List<LogQuestion.Start> starts = new ArrayList<>();

    KeyFinder(LogQuestion.Keys question) {
        this.question = question;
    }

    LogQuestion.FoundKeys in(ForwardLogReader log, Duration budget, LogQuestion.Extent extent) throws IOException {
        ForwardLogReader.Position position =
                log.read(question.query().since(), END_OF_LOG, question.from(), budget, this::visit);
        return new LogQuestion.FoundKeys(List.copyOf(keys.values()), starts, position, extent);
    }

    private boolean visit(RecordLine line) {
        if (!line.time().isBefore(question.query().since())) {
            facts.apply(line).ifPresent(found -> {
                found.keys().forEach(key -> keys.merge(key.key(), key, KeyHistory::plus));
                if (found.isStart()) {
                    starts.add(new LogQuestion.Start(line.time(), found.keyUsesBefore(), found.keyUses()));
                }
            });
        }
        return keys.size() < KeyHistory.MAX_KEYS && starts.size() < MAX_STARTS;
    }

    private Facts facts(AuditRecord record) {
        return new Facts(
                record.steps().stream().flatMap(this::keysIn).toList(),
                record.operation().equals("StartNode"),
                !record.details().path("key_uses_before").asText().startsWith("LEFT_OUT"),
                !record.details().path("key_uses").asText().startsWith("LEFT_OUT"));
    }

    private Stream<KeyHistory> keysIn(AuditRecord step) {
        return step.namedObjects().stream()
                .filter(object -> question.query().selects(step, object) && KeyHistory.isOnToken(object))
                // A refused rename must not attach another key to this label.
                .filter(object -> step.succeeded()
                        || object.label().equals(question.query().label()))
                .map(object -> KeyHistory.of(step, object));
    }
}
