package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps previous versions active while programs still need them, unless somebody chose their end. Pure. */
public record OverlapDecisions(TokenKeys keys) {
    /** Added to an overlap beyond what it needs, so that a busy version changes only once a day. */
    private static final long STEP_MILLIS = Duration.ofDays(1).toMillis();

    /** A program that looks a key up for each use can be a moment behind a rotation. */
    private static final long GRACE_MILLIS = Duration.ofSeconds(2).toMillis();

    /**
     * A use that a previous version will refuse after its overlap.
     *
     * @param version its main part
     */
    public record LateUse(ObjectHandle version, UserAndTime last, StateChange end) {}

    public Stream<LateUse> lateUses(UsageReport report) {
        return report.entries().stream()
                .filter(it -> it.needsActiveKey() && keys.state().objects().containsKey(it.key()))
                .flatMap(it -> lateUse(
                        keys.originalOf(it.key()).orElse(it.key()), it.count().last())
                        .stream());
    }

    /** Empty unless the object is a previous version with a scheduled end. */
    public Optional<LateUse> lateUse(ObjectHandle object, UserAndTime last) {
        return keys.state()
                .lifecycles()
                .states()
                .of(object)
                .scheduledEnd()
                .flatMap(end -> Optional.of(keys.versionOf(object))
                        .filter(it ->
                                it.stage() == Key.Stage.PREVIOUS && last.atMillis() > it.sinceMillis() + GRACE_MILLIS)
                        .map(it -> new LateUse(it.key(), last, end)));
    }

    /** The events that let a whole default overlap follow each reported use. A node makes no use after an end. */
    Stream<TokenEvent> postponing(UsageReport report) {
        return lateUses(report)
                .filter(it -> it.end().isPostponable()
                        && it.last().atMillis() < it.end().atMillis()
                        && it.end().atMillis() < it.last().atMillis() + Overlap.DEFAULT.millis())
                .collect(Collectors.toMap(
                        LateUse::version,
                        it -> it,
                        BinaryOperator.maxBy(
                                Comparator.comparingLong(it -> it.last().atMillis())),
                        TreeMap::new))
                .values()
                .stream()
                .flatMap(this::postponing);
    }

    private Stream<TokenEvent> postponing(LateUse use) {
        StateChange end = use.end();
        List<ObjectHandle> parts = keys.endingWith(use.version(), end);
        UserAndTime later =
                new UserAndTime(end.by().user(), use.last().atMillis() + Overlap.DEFAULT.millis() + STEP_MILLIS);
        return parts.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        new TokenEvent.KeyStatesChanged(parts, end, StateChange.Effect.CANCELLED_END),
                        new TokenEvent.KeyStatesChanged(
                                parts,
                                new StateChange(end.to(), end.reason(), later, true),
                                StateChange.Effect.SCHEDULED_END));
    }
}
