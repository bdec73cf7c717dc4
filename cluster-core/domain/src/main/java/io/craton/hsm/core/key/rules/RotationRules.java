package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.key.Rotation.Member;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What new versions, schedules and changes of the current version have in common. Pure. */
final class RotationRules {

    /** Two versions of the largest secret. With the changes before it in the same write, the journal takes 1.5 MiB. */
    static final int MAX_ATTRIBUTE_BYTES = 2 * (ObjectLimits.MAX_SECRET_BYTES + 32 * 1024);

    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;

    RotationRules(KeyAccess access, KeyClock clock) {
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
    }

    /** How to generate the successor of the current version. Empty if that is unreadable or cannot be generated. */
    Optional<Successor> successor(ObjectHandle key, Octets id, Optional<VersionOptions> options) {
        return keys.inStage(key, Key.Stage.CURRENT)
                .filter(VersionRecord::hasValue)
                .flatMap(keys::member)
                .flatMap(current -> {
                    Optional<LocalDate> created = state.usage()
                            .of(current.version().key())
                            .totals()
                            .created()
                            .map(it -> date(it.atMillis()));
                    return Successor.of(
                                    keys.effective(current.parts().getFirst()),
                                    current.first(ObjectClass.PUBLIC_KEY).map(keys::effective),
                                    id)
                            .map(it ->
                                    it.resized(options.map(VersionOptions::size).orElse(Attributes.NONE)))
                            .map(it -> it.validFrom(date(clock.millis()), created));
                });
    }

    private static LocalDate date(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
    }

    /** Only an operator changes the value behind a permanent name or an approval, at once or through a schedule. */
    Optional<KeyRefusal> fixed(VersionRecord version) {
        if (access.by().user().isOperator()) {
            return Optional.empty();
        }
        return constraintsOf(version).ofKey().needsApproval()
                ? Optional.of(KeyRefusal.NEEDS_APPROVAL)
                : keys.part(version.key())
                        .filter(main -> StableIdentity.hasFixedValue(main.attributes()))
                        .map(_ -> KeyRefusal.FIXED_VALUE);
    }

    static boolean isPeriod(long millis) {
        return millis >= 0 && millis <= RotationSchedule.MAX_MILLIS;
    }

    /** Why the key can have neither a successor nor a schedule. */
    Optional<KeyRefusal> unsuitable(VersionRecord version, boolean isGenerated) {
        Member member = keys.member(version).orElse(null);
        if (member == null) {
            return Optional.of(KeyRefusal.NO_LOGIN);
        }
        if (version.stage() != Key.Stage.CURRENT) {
            return Optional.of(KeyRefusal.NOT_CURRENT);
        }
        Part main = member.parts().getFirst();
        if (main.isKey() && !version.hasValue()) {
            return Optional.of(KeyRefusal.NO_VALUE);
        }
        boolean hasSuccessors = isGenerated
                ? successor(version.key(), Octets.EMPTY, Optional.empty())
                        .filter(Successor::isValid)
                        .isPresent()
                : main.is(ObjectClass.PRIVATE_KEY) || main.is(ObjectClass.SECRET_KEY) || main.is(ObjectClass.DATA);
        if (!version.hasValidNumber() || !hasSuccessors) {
            return Optional.of(KeyRefusal.NOT_ROTATABLE);
        }
        if (isGenerated && constraintsOf(version).ofKey().isImportOnly()) {
            return Optional.of(KeyRefusal.IMPORT_ONLY);
        }
        // Java gives only the certificate a label.
        int length = member.parts().stream()
                .mapToInt(part -> part.label().length())
                .max()
                .orElse(0);
        return length == 0 || length > Rotation.MAX_LABEL_BYTES ? Optional.of(KeyRefusal.NO_LABEL) : Optional.empty();
    }

    /** Whether an application would lose the key, and no operator insists. */
    boolean locksOut(Member current, VersionOptions options) {
        return !(options.staging() == Staging.NEVER && access.by().user().isOperator())
                && options.pinned()
                        .loseSuccessorOf(
                                state.slot(), keys.effective(current.parts().getFirst()));
    }

    boolean isLabelTaken(Member member, int number) {
        return Rotation.isLabelTaken(member, number, label -> keys.having(AttributeType.LABEL, label));
    }

    Constraints constraintsOf(VersionRecord version) {
        return state.lifecycles().states().of(version.key()).constraints();
    }

    KeyState stateOf(VersionRecord version) {
        return keys.stateOf(version.key(), clock.millis());
    }

    /** An active successor would undo a suspension, or a start date in the future. It inherits a start time. */
    boolean isPaused(VersionRecord version) {
        KeyValidity validity = keys.validityWithoutHolds(version.key());
        KeyState present = validity.stateAt(clock.millis());
        boolean successorWaits = keys.part(version.key())
                .flatMap(it -> it.attributes().number(AttributeType.VENDOR_START_TIME))
                .filter(start -> start == validity.startMillis())
                .isPresent();
        return validity.recorded() == KeyState.SUSPENDED
                || (present == KeyState.PRE_ACTIVE && (!successorWaits || validity.recorded() != KeyState.ACTIVE));
    }

    /** @param limits of {@code next}; the current version may have got its own after that was staged */
    Optional<KeyRefusal> missing(Member current, Member next, KeyLimits limits) {
        return Rotation.missing(current, next)
                .or(() -> limits.withoutOneTimeKeys().tighten(limitsOf(current).withoutOneTimeKeys())
                        ? Optional.empty()
                        : Optional.of(KeyRefusal.NO_LIMITS))
                .or(() -> isFoundById(current) ? Optional.empty() : Optional.of(KeyRefusal.NO_OWN_ID));
    }

    /**
     * Whether programs can ask for this version by its ID when it has lost its label. Otherwise they would get its
     * successor for their old data, and decrypting with the wrong key can succeed with wrong bytes. So a key that decrypts
     * also needs an ID that no other key has, apart from its copies.
     */
    private boolean isFoundById(Member version) {
        Part main = version.parts().getFirst();
        Octets id = main.bytes(AttributeType.ID);
        boolean decrypts = main.decrypts() || main.attributes().flag(AttributeType.UNWRAP);
        return !main.isKey() || (!id.isEmpty() && !(decrypts && sharesId(main, id)));
    }

    private boolean sharesId(Part key, Octets id) {
        return keys.having(AttributeType.ID, id)
                .limit(TokenKeys.MAX_MATCHES)
                .filter(other ->
                        other.attributes().objectClass().equals(key.attributes().objectClass()))
                .anyMatch(other -> Owner.isSame(other.attributes(), key.attributes()) && !hasSameValue(key, other));
    }

    private boolean hasSameValue(Part key, Part other) {
        Octets info = key.bytes(AttributeType.PUBLIC_KEY_INFO);
        return (!info.isEmpty() && info.equals(other.bytes(AttributeType.PUBLIC_KEY_INFO)))
                || keys.familyOf(key.handle()).anyMatch(other.handle()::equals);
    }

    KeyLimits limitsOf(Member member) {
        return state.lifecycles().limitsOf(member.version().key()).limits();
    }

    Decision<TokenEvent> written(Rotation step, List<StoredObject> created, Stream<TokenEvent> following) {
        if (step.objects().size() > Rotation.MAX_OBJECTS
                || state.objects().size() + created.size() > TokenLimits.MAX_OBJECTS
                || !step.objects().stream().allMatch(part -> ObjectRules.fitsOneObject(part.attributes()))) {
            return Decision.refused(KeyRefusal.TOO_LARGE);
        }
        Map<ObjectHandle, StoredObject> added = new TreeMap<>();
        created.forEach(object -> added.put(object.handle(), object));
        List<StoredObject> objects = step.objects().stream()
                .map(part -> keys.reader()
                        .withAttributes(
                                state.object(part.handle())
                                        .orElseGet(() -> Objects.requireNonNull(added.get(part.handle()))),
                                part.attributes()))
                .toList();
        if (objects.stream().mapToInt(object -> object.attributes().length()).sum() > MAX_ATTRIBUTE_BYTES) {
            return Decision.refused(KeyRefusal.TOO_LARGE);
        }
        Optional<UserAndTime> creator =
                Optional.of(new UserAndTime(access.by().user(), clock.millis())).filter(_ -> !created.isEmpty());
        VersionRecord first = step.versions().getFirst();
        Stream<TokenEvent> limits = first.stage() == Key.Stage.PREVIOUS
                ? LimitDecisions.passing(
                        state, first.key(), step.versions().getLast().key())
                : Stream.empty();
        return new Decision.Accepted<>(
                Stream.concat(
                                Stream.of(new TokenEvent.KeyRotated(objects, step.versions(), creator)),
                                Stream.concat(limits, following))
                        .toList(),
                new Result.Objects(List.copyOf(added.keySet())));
    }

    /**
     * The end is recorded now, so it takes effect by cluster time, without a login or a timer. Data has no state.
     */
    Stream<TokenEvent> deactivation(Member previous, long overlapMillis, boolean isChosen) {
        Part main = previous.parts().getFirst();
        if (!main.isKey()) {
            return Stream.empty();
        }
        UserAndTime end = new UserAndTime(access.by().user(), clock.millis() + overlapMillis);
        return Stream.of(new TokenEvent.KeyStatesChanged(
                keys.keysOf(main.handle()).toList(),
                new StateChange(KeyState.DEACTIVATED, "Replaced by a newer version", end, !isChosen),
                overlapMillis == 0 ? StateChange.Effect.IMMEDIATE : StateChange.Effect.SCHEDULED_END));
    }

    /** The event that writes one record, and changes no object. */
    static TokenEvent recording(VersionRecord version) {
        return new TokenEvent.KeyRotated(List.of(), List.of(version), Optional.empty());
    }
}
