package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.key.Rotation.Member;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides when a staged or previous version of a key becomes current. Pure. */
final class PromotionDecisions {

    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;
    private final RotationRules rules;

    PromotionDecisions(KeyAccess access, KeyClock clock) {
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
        this.rules = new RotationRules(access, clock);
    }

    /** The step that makes the staged version current. Only a requester with the right learns why there is none. */
    Outcome<KeyReport.Changed> promotion(ObjectHandle key, KeyChange.Promote it) {
        VersionRecord current = keys.inStage(key, Key.Stage.CURRENT).orElseGet(() -> keys.versionOf(key));
        if (access.refusal(List.of(current.key()), Right.LIFECYCLE).orElse(null)
                instanceof Decision.Refused<TokenEvent> refused) {
            return refused.outcome();
        }
        VersionRecord staged = keys.inStage(key, Key.Stage.STAGED).orElse(null);
        if (staged == null) {
            return Outcome.refused(KeyRefusal.NOT_STAGED);
        }
        if (keys.member(current)
                .filter(member -> rules.locksOut(member, VersionOptions.NEXT.keeping(it.pinned())))
                .isPresent()) {
            return Outcome.refused(KeyRefusal.NEEDS_STAGING);
        }
        long overlapMillis =
                current.schedule().map(RotationSchedule::overlapMillis).orElse(VersionOptions.NEXT.overlapMillis());
        return Outcome.done(new KeyReport.Changed(
                staged.key(),
                new KeyChange.CompleteRotation(
                        overlapMillis,
                        current.schedule()
                                .filter(RotationSchedule::isOverlapChosen)
                                .isPresent(),
                        false),
                List.of()));
    }

    Decision<TokenEvent> complete(ObjectHandle key, KeyChange.CompleteRotation it) {
        VersionRecord version = keys.versionOf(key);
        Optional<VersionRecord> before = keys.inStage(key, Key.Stage.CURRENT);
        List<ObjectHandle> both = Stream.concat(Stream.of(version), before.stream())
                .map(VersionRecord::key)
                .toList();
        return access.refusal(both, Right.LIFECYCLE)
                .or(() -> rules.fixed(version).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> {
                    if (!RotationRules.isPeriod(it.overlapMillis())) {
                        return Decision.refused(Fault.ARGUMENTS_BAD);
                    }
                    if (version.stage() != Key.Stage.STAGED) {
                        boolean isRepeated = version.stage() == Key.Stage.CURRENT && version.sinceMillis() > 0;
                        return isRepeated ? Decision.unchanged() : Decision.refused(KeyRefusal.NOT_STAGED);
                    }
                    Optional<Member> staged = keys.member(version);
                    Optional<Member> current = before.flatMap(keys::member);
                    return staged.isEmpty() || current.isPresent() != before.isPresent()
                            ? Decision.refused(KeyRefusal.NO_LOGIN)
                            : complete(current, staged.get(), it);
                });
    }

    private Decision<TokenEvent> complete(Optional<Member> current, Member staged, KeyChange.CompleteRotation it) {
        if (!canBeCurrent(staged.version())
                || current.filter(one -> rules.isPaused(one.version())).isPresent()) {
            return Decision.refused(KeyRefusal.WRONG_STATE);
        }
        if (current.filter(one -> rules.isLabelTaken(one, one.version().number()))
                .isPresent()) {
            return Decision.refused(KeyRefusal.LABEL_IN_USE);
        }
        if (current.filter(one -> Rotation.isAmbiguous(one, staged.version().number()))
                .isPresent()) {
            return Decision.refused(KeyRefusal.AMBIGUOUS_LABEL);
        }
        return current.filter(_ -> !it.force())
                .flatMap(one -> rules.missing(one, staged, rules.limitsOf(staged)))
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> rules.written(
                        Rotation.promoting(current, staged, clock.millis()),
                        List.of(),
                        current.stream()
                                .flatMap(one -> rules.deactivation(one, it.overlapMillis(), it.isOverlapChosen()))));
    }

    /** An application may also choose a version that it has disabled, as Azure's certificates can be from the start. */
    private boolean canBeCurrent(VersionRecord staged) {
        boolean isOwnHold = !access.by().user().isOperator()
                && state.lifecycles().states().of(staged.key()).holds().equals(List.of(KeyHold.VERSION));
        return (isOwnHold ? keys.validityWithoutHolds(staged.key()).stateAt(clock.millis()) : rules.stateOf(staged))
                == KeyState.ACTIVE;
    }

    Decision<TokenEvent> undo(ObjectHandle key, KeyChange.UndoRotation it) {
        VersionRecord version = keys.versionOf(key);
        VersionRecord newer = keys.inStage(key, Key.Stage.CURRENT).orElse(version);
        return access.refusal(List.of(version.key(), newer.key()), Right.LIFECYCLE)
                .orElseGet(() -> {
                    if (!RotationRules.isPeriod(it.overlapMillis())) {
                        return Decision.refused(Fault.ARGUMENTS_BAD);
                    }
                    if (version.stage() == Key.Stage.CURRENT && version.number() < it.ifVersion()) {
                        return Decision.unchanged();
                    }
                    Member previous = keys.member(version).orElse(null);
                    Member current = keys.member(newer).orElse(null);
                    if (previous == null || current == null) {
                        return Decision.refused(KeyRefusal.NO_LOGIN);
                    }
                    return undoObstacle(previous, current, it.ifVersion())
                            .map(Decision::<TokenEvent>refused)
                            .orElseGet(() -> rules.written(
                                    Rotation.promoting(Optional.of(current), previous, clock.millis()),
                                    List.of(),
                                    Stream.concat(
                                            withoutOverlap(previous),
                                            rules.deactivation(current, it.overlapMillis(), it.isOverlapChosen()))));
                });
    }

    /** No deactivated version becomes active again (SP 800-57 part 1, section 7.4). */
    private Optional<KeyRefusal> undoObstacle(Member previous, Member current, int ifVersion) {
        VersionRecord newer = current.version();
        if (newer.number() != ifVersion) {
            return Optional.of(KeyRefusal.NOT_CURRENT);
        }
        if (keys.inStage(newer.key(), Key.Stage.STAGED).isPresent()) {
            return Optional.of(KeyRefusal.ALREADY_STAGED);
        }
        if (previous.version().number() >= newer.number()
                || !previous.parts().getFirst().isKey()
                || rules.stateOf(previous.version()) != KeyState.ACTIVE) {
            return Optional.of(KeyRefusal.NOT_UNDOABLE);
        }
        if (rules.isPaused(newer)) {
            return Optional.of(KeyRefusal.WRONG_STATE);
        }
        VersionConstraints restored = keys.constraintsOf(previous.version().key());
        if (KeyValidity.UNRESTRICTED.with(restored).stateAt(clock.millis()) != KeyState.ACTIVE
                || !keys.constraintsOf(newer.key()).permitted().containsAll(restored.permitted())) {
            return Optional.of(KeyRefusal.UNDO_CONSTRAINED);
        }
        if (!rules.limitsOf(previous)
                .withoutOneTimeKeys()
                .tighten(rules.limitsOf(current).withoutOneTimeKeys())) {
            return Optional.of(KeyRefusal.UNDO_LOSES_LIMITS);
        }
        if (Rotation.isAmbiguous(current, previous.version().number())) {
            return Optional.of(KeyRefusal.AMBIGUOUS_LABEL);
        }
        return rules.isLabelTaken(current, newer.number()) ? Optional.of(KeyRefusal.LABEL_IN_USE) : Optional.empty();
    }

    /** Takes back the {@link RotationRules#deactivation} that is still to come. */
    private Stream<TokenEvent> withoutOverlap(Member previous) {
        Part main = previous.parts().getFirst();
        return state.lifecycles().states().of(main.handle()).scheduledEnd().stream()
                .map(end -> new TokenEvent.KeyStatesChanged(
                        keys.endingWith(main.handle(), end), end, StateChange.Effect.CANCELLED_END));
    }
}
