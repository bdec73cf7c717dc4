package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides the changes of the rotation schedule of a key. Pure. */
final class ScheduleDecisions {

    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;
    private final RotationRules rules;

    ScheduleDecisions(KeyAccess access, KeyClock clock) {
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
        this.rules = new RotationRules(access, clock);
    }

    private Optional<KeyRefusal> scheduledByOther(VersionRecord version) {
        KeyUser user = access.by().user();
        return version.schedule()
                .flatMap(RotationSchedule::author)
                .filter(author -> !user.isOperator() && !author.equals(user))
                .map(_ -> KeyRefusal.SET_BY_OTHER);
    }

    Decision<TokenEvent> schedule(ObjectHandle key, KeyChange.SetSchedule it) {
        VersionRecord version = keys.versionOf(key);
        if (it.everyMillis() == 0
                || !Stream.of(it.everyMillis(), it.overlapMillis(), it.firstMillis())
                        .allMatch(RotationRules::isPeriod)) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        RotationSchedule schedule = new RotationSchedule(
                it.everyMillis(),
                it.overlapMillis(),
                it.isOverlapChosen(),
                it.isStaged(),
                clock.millis() + it.firstMillis(),
                Optional.of(access.by().user()));
        return access.refusal(List.of(version.key()), Right.LIFECYCLE)
                .or(() -> access.ownerRefusal(version.key()))
                .or(() -> rules.unsuitable(version, true)
                        .or(() -> rules.fixed(version))
                        .or(() -> scheduledByOther(version))
                        .map(Decision::<TokenEvent>refused))
                .orElseGet(() -> Decision.accepted(
                        RotationRules.recording(version.with(Optional.of(schedule))), Result.NOTHING));
    }

    /**
     * Adds the {@link KeyEdit.RotationPeriod} among the edits to the change that creates, rotates or edits a key. It is
     * decided for the key as that change leaves it, and a refusal refuses both.
     */
    Decision<TokenEvent> withPeriod(Decision<TokenEvent> change, ObjectHandle key, List<KeyEdit> edits) {
        Optional<Long> every = KeyEdits.periodMillis(edits);
        if (every.isEmpty() || !(change instanceof Decision.Accepted<TokenEvent>(var events, Result result))) {
            return change;
        }
        TokenKeys changed = keys;
        for (TokenEvent event : events) {
            changed = changed.after(event);
        }
        KeyAccess after = new KeyAccess(changed, access.by());
        Decision<TokenEvent> scheduled = new ScheduleDecisions(after, clock).period(key, every.get());
        return scheduled instanceof Decision.Accepted<TokenEvent>(var more, Result _)
                ? new Decision.Accepted<>(
                        Stream.concat(events.stream(), more.stream()).toList(), result)
                : scheduled;
    }

    /** Keeps the overlap and the staging that an operator has chosen. */
    private Decision<TokenEvent> period(ObjectHandle key, long everyMillis) {
        VersionRecord current = keys.inStage(key, Key.Stage.CURRENT).orElseGet(() -> keys.versionOf(key));
        Optional<RotationSchedule> before = current.schedule();
        if (before.map(RotationSchedule::everyMillis).orElse(0L) == everyMillis) {
            return Decision.unchanged();
        }
        if (everyMillis == 0) {
            return unschedule(key);
        }
        long ageMillis = state.usage()
                .of(current.key())
                .totals()
                .created()
                .map(it -> clock.millis() - it.atMillis())
                .orElse(0L);
        return schedule(
                current.key(),
                new KeyChange.SetSchedule(
                        everyMillis,
                        before.map(RotationSchedule::overlapMillis).orElse(RotationSchedule.MAX_MILLIS),
                        before.map(RotationSchedule::isOverlapChosen).orElse(true),
                        before.filter(RotationSchedule::isStaged).isPresent(),
                        Math.clamp(everyMillis - ageMillis, 0, everyMillis)));
    }

    Decision<TokenEvent> unschedule(ObjectHandle key) {
        VersionRecord version = keys.inStage(key, Key.Stage.CURRENT).orElseGet(() -> keys.versionOf(key));
        return access.refusal(List.of(version.key()), Right.LIFECYCLE)
                .or(() -> scheduledByOther(version).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> version.schedule().isEmpty()
                        ? Decision.unchanged()
                        : Decision.accepted(RotationRules.recording(version.with(Optional.empty())), Result.NOTHING));
    }
}
