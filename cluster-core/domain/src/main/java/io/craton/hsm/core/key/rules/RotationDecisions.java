package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.key.Rotation.Member;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides new versions of a key. The events of one change are written together, so a successor never
 * exists without its record, and a label never names two versions. Pure.
 */
final class RotationDecisions {

    /** The versions that a new one is compared with, to recognise a repeated command. */
    private static final int RECENT_VERSIONS = 2;

    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;
    private final RotationRules rules;

    RotationDecisions(KeyAccess access, KeyClock clock) {
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
        this.rules = new RotationRules(access, clock);
    }

    /**
     * Why no version can be added to the key now, as far as that is known without its value. A supplied value may be
     * that of the newest version, which no {@link #obstacle} prevents. See {@link KeyCommand.AddVersion}.
     */
    Optional<Decision<TokenEvent>> refusal(ObjectHandle key, Optional<VersionOptions> options, boolean isSupplied) {
        VersionRecord current = keys.inStage(key, Key.Stage.CURRENT).orElse(null);
        if (current == null) {
            return Optional.of(Decision.refused(KeyRefusal.NOT_CURRENT));
        }
        if (!options.map(it -> RotationRules.isPeriod(it.overlapMillis()) && areOfOneVersion(it.edits()))
                .orElse(!isSupplied)) {
            return Optional.of(Decision.refused(Fault.ARGUMENTS_BAD));
        }
        return access.refusal(List.of(current.key()), Right.LIFECYCLE)
                .or(() -> access.ownerRefusal(current.key()))
                .or(() -> rules.unsuitable(current, !isSupplied)
                        .or(() -> options.flatMap(_ -> rules.fixed(current)))
                        .or(() -> isSupplied ? Optional.empty() : obstacle(current(key), options))
                        .map(Decision::<TokenEvent>refused));
    }

    /** Of a key that has no {@link #refusal}. */
    private Member current(ObjectHandle key) {
        return keys.inStage(key, Key.Stage.CURRENT).flatMap(keys::member).orElseThrow();
    }

    private static boolean areOfOneVersion(List<KeyEdit> edits) {
        return edits.size() <= KeyEdit.MAX_AT_ONCE && edits.stream().noneMatch(KeyEdit.OfKey.class::isInstance);
    }

    private Optional<KeyRefusal> obstacle(Member current, Optional<VersionOptions> options) {
        VersionRecord version = current.version();
        int expected = expected(options);
        if (expected != VersionOptions.ANY_VERSION && expected != version.number()) {
            return Optional.of(KeyRefusal.NOT_CURRENT);
        }
        if (options.filter(it -> !mayStage(it.staging()) && rules.locksOut(current, it))
                .isPresent()) {
            return Optional.of(KeyRefusal.NEEDS_STAGING);
        }
        if (keys.inStage(version.key(), Key.Stage.STAGED).isPresent()) {
            return Optional.of(KeyRefusal.ALREADY_STAGED);
        }
        if (options.isEmpty() && version.dueMillis().filter(clock::hasReached).isEmpty()) {
            return Optional.of(KeyRefusal.NOT_DUE);
        }
        List<KeyHold> holds = state.lifecycles().states().of(version.key()).holds();
        if (holds.stream().anyMatch(KeyHold::isOnWholeKey)) {
            return Optional.of(KeyRefusal.of(holds));
        }
        if (options.isEmpty() ? rules.stateOf(version) != KeyState.ACTIVE : rules.isPaused(version)) {
            return Optional.of(KeyRefusal.WRONG_STATE);
        }
        if (keys.seriesOf(version.key()).size() >= VersionLedger.MAX_VERSIONS) {
            return Optional.of(KeyRefusal.TOO_MANY_VERSIONS);
        }
        return rules.isLabelTaken(current, version.number())
                        || rules.isLabelTaken(current, Rotation.nextNumber(current))
                ? Optional.of(KeyRefusal.LABEL_IN_USE)
                : Optional.empty();
    }

    private static int expected(Optional<VersionOptions> options) {
        return options.map(VersionOptions::ifVersion).orElse(VersionOptions.ANY_VERSION);
    }

    private static boolean mayStage(Staging staging) {
        return staging == Staging.IF_NEEDED || staging == Staging.ALWAYS;
    }

    /** The options with what the key's schedule and the grants of others make of them. */
    private VersionOptions applied(Member current, KeyCommand.AddVersion command) {
        Optional<RotationSchedule> schedule = current.version().schedule();
        VersionOptions asked = command.options()
                .orElseGet(() -> VersionOptions.NEXT.staging(
                        schedule.orElseThrow().isStaged() || command.isStaged() ? Staging.ALWAYS : Staging.IF_NEEDED));
        Optional<RotationSchedule> preferred = schedule.filter(_ -> asked.prefersSchedule());
        return new VersionOptions(
                        current.version().number(),
                        0,
                        asked.staging() == Staging.PENDING || rules.locksOut(current, asked)
                                ? Staging.ALWAYS
                                : asked.staging(),
                        asked.edits())
                .overlap(new Overlap(
                        Duration.ofMillis(
                                preferred.map(RotationSchedule::overlapMillis).orElse(asked.overlapMillis())),
                        preferred.map(RotationSchedule::isOverlapChosen).orElse(!asked.prefersSchedule())));
    }

    /** Describes a command that is carried out in this state. Empty if it adds no version. */
    Optional<KeyReport.Added> step(ObjectHandle key, KeyCommand.AddVersion command, List<ObjectHandle> objects) {
        return state.outline(objects.getFirst()).isPresent()
                ? Optional.empty()
                : Optional.of(current(key))
                        .map(it -> new KeyReport.Added(
                                it.version().key(), applied(it, command), Rotation.nextNumber(it), objects));
    }

    Decision<TokenEvent> add(ObjectHandle key, KeyCommand.AddVersion it) {
        if (it.objects().size() > Key.MAX_PARTS) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        // The token remembers older requests by their numbers.
        Optional<Octets> uid = it.objects().stream().map(NewObject::uid).findFirst();
        for (VersionRecord version :
                keys.seriesOf(key).reversed().stream().limit(RECENT_VERSIONS).toList()) {
            if (state.outline(version.key()).map(StoredObject::uid).equals(uid)) {
                return new Decision.Accepted<>(List.of(), new Result.Objects(keys.partsOf(version.key())));
            }
        }
        return refusal(key, it.options(), it.isSupplied()).orElseGet(() -> add(current(key), it));
    }

    private Decision<TokenEvent> add(Member current, KeyCommand.AddVersion it) {
        ObjectHandle key = current.version().key();
        if (it.plan().filter(plan -> isOutdated(key, plan, it.options())).isPresent()) {
            return Decision.refused(KeyRefusal.CHANGED);
        }
        List<StoredObject> created = keys.numbered(it.objects());
        List<Part> parts = keys.read(created).stream()
                .map(part -> ownedLike(current, part))
                .toList();
        if (created.isEmpty() || parts.size() < created.size()) {
            return Decision.refused(created.isEmpty() ? KeyRefusal.NO_NEW_VALUE : KeyRefusal.NO_LOGIN);
        }
        return (it.isSupplied() ? insteadOfSupplied(current, parts, it) : Optional.<Decision<TokenEvent>>empty())
                .orElseGet(() -> new ScheduleDecisions(access, clock)
                        .withPeriod(
                                constrained(current, named(current, parts).identifiedAs(current), created, it),
                                key,
                                it.edits()));
    }

    /** Empty if the supplied objects can be the next version. */
    private Optional<Decision<TokenEvent>> insteadOfSupplied(
            Member current, List<Part> parts, KeyCommand.AddVersion it) {
        Octets publicKey = parts.getFirst().bytes(AttributeType.PUBLIC_KEY_INFO);
        return keys.seriesOf(current.version().key()).reversed().stream()
                .filter(_ -> !publicKey.isEmpty() && expected(it.options()) == VersionOptions.ANY_VERSION)
                .flatMap(version -> keys.part(version.key()).stream())
                .filter(main -> main.bytes(AttributeType.PUBLIC_KEY_INFO).equals(publicKey))
                .findFirst()
                .map(stored -> importedAgain(stored, parts.getFirst(), it.edits()))
                .or(() -> obstacle(current, it.options())
                        .or(() -> unfit(current, parts))
                        .map(Decision::refused));
    }

    /** Two versions with one public key would share their changes of state, so importing a key pair again adds none. */
    private Decision<TokenEvent> importedAgain(Part stored, Part supplied, List<KeyEdit> edits) {
        if (!keys.seriesOf(stored.handle()).getLast().key().equals(stored.handle()) || !access.sees(stored.handle())) {
            return Decision.refused(KeyRefusal.VALUE_IN_USE);
        }
        Optional<ModeRefusal> otherMode =
                ModeRefusal.ofKey(stored.attributes(), supplied.attributes().flag(AttributeType.VENDOR_FIPS_APPROVED));
        if (otherMode.isPresent()) {
            return new Decision.Refused<>(Fault.KEY_FUNCTION_NOT_PERMITTED, Optional.of(otherMode.get()));
        }
        Decision<TokenEvent> edited = edits.isEmpty()
                ? Decision.unchanged()
                : new KeyDecisions(access, stored.handle(), clock).apply(new KeyChange.Edit(edits, true));
        return edited instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)
                ? new Decision.Accepted<>(events, new Result.Objects(keys.partsOf(stored.handle())))
                : edited;
    }

    /** A version of a secret is made without knowing the secret. */
    private static Part ownedLike(Member current, Part part) {
        if (!part.is(ObjectClass.DATA)) {
            return part;
        }
        Attributes.Builder owned = part.attributes().toBuilder().remove(AttributeType.VENDOR_OWNER);
        current.parts()
                .getFirst()
                .attributes()
                .get(AttributeType.VENDOR_OWNER)
                .ifPresent(it -> owned.put(AttributeType.VENDOR_OWNER, it));
        return part.with(owned.build());
    }

    private boolean isOutdated(ObjectHandle key, Successor plan, Optional<VersionOptions> options) {
        return !rules.successor(key, plan.key().bytes(AttributeType.ID).orElse(Octets.EMPTY), options)
                .equals(Optional.of(plan));
    }

    /** Why supplied objects cannot be the next version. */
    private Optional<KeyRefusal> unfit(Member current, List<Part> parts) {
        Attributes before = current.parts().getFirst().attributes();
        Part main = parts.getFirst();
        if (!Stream.of(AttributeType.CLASS, AttributeType.KEY_TYPE, AttributeType.PRIVATE)
                        .allMatch(type ->
                                before.get(type).equals(main.attributes().get(type)))
                || !parts.stream().allMatch(part -> Owner.isSame(before, part.attributes()))) {
            return Optional.of(KeyRefusal.OTHER_KIND);
        }
        if (!parts.stream().skip(1).allMatch(part -> PartDecisions.matches(part, main))) {
            return Optional.of(KeyRefusal.WRONG_CERTIFICATE);
        }
        return parts.stream()
                .flatMap(part -> keys.having(AttributeType.ID, part.bytes(AttributeType.ID)))
                .findAny()
                .map(_ -> KeyRefusal.ID_TAKEN);
    }

    /** The new version with the labels of the current one, whatever labels the requester gave it. */
    private static Member named(Member current, List<Part> parts) {
        return new Member(
                current.version().successor(parts.getFirst().handle(), Rotation.nextNumber(current)),
                parts.stream()
                        .map(part -> part.with(part.attributes().toBuilder()
                                .put(
                                        AttributeType.LABEL,
                                        current.labelOfCounterpart(part)
                                                .orElseGet(current.parts().getFirst()::label))
                                .build()))
                        .toList());
    }

    /** Adds the version with the texts and the constraints that it inherits, and with its own edits. */
    private Decision<TokenEvent> constrained(
            Member current, Member successor, List<StoredObject> created, KeyCommand.AddVersion command) {
        List<KeyEdit> edits = command.edits();
        List<Part> parts = new ArrayList<>(successor.parts());
        Attributes inherited = KeyEdits.describedLike(
                current.parts().getFirst().attributes(), parts.getFirst().attributes());
        Part main = parts.getFirst().with(KeyEdits.applied(edits, inherited));
        parts.set(0, main);
        Constraints constraints = new EditDecisions(keys, clock.millis())
                .ofNewVersion(
                        rules.constraintsOf(current.version()),
                        main,
                        successor.version().number(),
                        edits);
        return KeyEdits.problem(constraints)
                .or(() -> EditDecisions.sizeProblem(main.attributes()))
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> added(current, new Member(successor.version(), List.copyOf(parts)), created, command)
                        .followedBy(EditDecisions.recording(parts, constraints)));
    }

    private Decision<TokenEvent> added(
            Member current, Member successor, List<StoredObject> created, KeyCommand.AddVersion command) {
        VersionOptions options = applied(current, command);
        if (options.staging() == Staging.REPLACE) {
            return replaced(current, successor, created);
        }
        boolean isStaged = switch (options.staging()) {
            case ALWAYS, PENDING -> true;
            case NEVER, REPLACE -> false;
            case IF_NEEDED, REFUSE ->
                rules.missing(
                                current,
                                successor,
                                KeyLimits.of(successor.parts().getFirst().attributes()))
                        .isPresent();
        };
        if (isStaged && options.staging() == Staging.REFUSE) {
            return Decision.refused(KeyRefusal.NEEDS_STAGING);
        }
        List<PartRecord> records = successor.parts().stream()
                .skip(1)
                .map(part -> new PartRecord(part.handle(), successor.version().key(), part.is(ObjectClass.CERTIFICATE)))
                .toList();
        Stream<TokenEvent> recorded =
                records.isEmpty() ? Stream.empty() : Stream.of(new TokenEvent.PartsRecorded(records, false));
        return isStaged
                ? rules.written(Rotation.staging(current, successor, clock.millis()), created, recorded)
                : rules.written(
                        Rotation.promoting(Optional.of(current), successor, clock.millis()),
                        created,
                        Stream.concat(
                                recorded,
                                rules.deactivation(current, options.overlapMillis(), !options.prefersSchedule())));
    }

    private Decision<TokenEvent> replaced(Member current, Member successor, List<StoredObject> created) {
        Part main = current.parts().getFirst();
        boolean isDestroyable = ObjectRules.destroyable(main.attributes()).isDone();
        List<ObjectHandle> gone = List.of(main.handle());
        Rotation step = Rotation.replacing(current, successor, clock.millis());
        // A version without a value lives on in its successor.
        Optional<UserAndTime> deleter = Optional.of(new UserAndTime(access.by().user(), clock.millis()))
                .filter(_ -> keys.versionOf(main.handle()).hasValue());
        return access.refusal(gone, Right.DESTROY)
                .or(() -> keys.loss(main.handle(), true, access.by().user().isOperator())
                        .map(Decision::<TokenEvent>refused))
                .or(() -> keys.protection(gone, access.by().user()).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> main.is(ObjectClass.DATA) && isDestroyable
                        ? rules.written(step, created, new DeletionDecisions(keys).removing(gone, deleter))
                        : Decision.refused(KeyRefusal.NOT_DESTROYABLE));
    }
}
