package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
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
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides the changes of the versions of a key. The events of one change are written together, so a successor never
 * exists without its record, and a label never names two versions. Pure.
 */
final class RotationDecisions {
    /** Two versions of the largest secret. With the changes before it in the same write, the journal takes 1.5 MiB. */
    static final int MAX_ATTRIBUTE_BYTES = 2 * (ObjectLimits.MAX_SECRET_BYTES + 32 * 1024);

    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;

    RotationDecisions(KeyAccess access, KeyClock clock) {
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
    }

    /** How to generate the successor of the current version. Empty if that is unreadable or cannot be generated. */
    Optional<Successor> successor(ObjectHandle key, Octets id, Optional<VersionOptions> options) {
        return keys.inStage(key, Key.Stage.CURRENT).flatMap(keys::member).flatMap(current -> {
            Optional<LocalDate> created =
                    state.usage().of(current.version().key()).totals().created().map(it -> date(it.atMillis()));
            return Successor.of(
                            keys.effective(current.parts().getFirst()),
                            current.first(ObjectClass.PUBLIC_KEY).map(keys::effective),
                            id)
                    .map(it -> it.resized(options.map(VersionOptions::size).orElse(Attributes.NONE)))
                    .map(it -> it.validFrom(date(clock.millis()), created));
        });
    }

    private static LocalDate date(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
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
        if (!options.map(it -> isPeriod(it.overlapMillis()) && areOfOneVersion(it.edits()))
                .orElse(!isSupplied)) {
            return Optional.of(Decision.refused(Fault.ARGUMENTS_BAD));
        }
        return access.refusal(List.of(current.key()), Right.LIFECYCLE)
                .or(() -> access.ownerRefusal(current.key()))
                .or(() -> unsuitable(current, !isSupplied)
                        .or(() -> options.flatMap(_ -> fixed(current)))
                        .or(() -> isSupplied ? Optional.empty() : obstacle(current(key), options))
                        .map(Decision::<TokenEvent>refused));
    }

    /** Of a key that has no {@link #refusal}. */
    private Member current(ObjectHandle key) {
        return keys.inStage(key, Key.Stage.CURRENT).flatMap(keys::member).orElseThrow();
    }

    /** Only an operator changes the value behind a permanent name or an approval, at once or through a schedule. */
    private Optional<KeyRefusal> fixed(VersionRecord version) {
        if (access.by().user().isOperator()) {
            return Optional.empty();
        }
        return constraintsOf(version).ofKey().needsApproval()
                ? Optional.of(KeyRefusal.NEEDS_APPROVAL)
                : keys.part(version.key())
                        .filter(main -> StableIdentity.hasFixedValue(main.attributes()))
                        .map(_ -> KeyRefusal.FIXED_VALUE);
    }

    private Optional<KeyRefusal> scheduledByOther(VersionRecord version) {
        KeyUser user = access.by().user();
        return version.schedule()
                .flatMap(RotationSchedule::author)
                .filter(author -> !user.isOperator() && !author.equals(user))
                .map(_ -> KeyRefusal.SET_BY_OTHER);
    }

    private static boolean areOfOneVersion(List<KeyEdit> edits) {
        return edits.size() <= KeyEdit.MAX_AT_ONCE && edits.stream().noneMatch(KeyEdit.OfKey.class::isInstance);
    }

    private static boolean isPeriod(long millis) {
        return millis >= 0 && millis <= RotationSchedule.MAX_MILLIS;
    }

    /** Why the key can have neither a successor nor a schedule. */
    private Optional<KeyRefusal> unsuitable(VersionRecord version, boolean isGenerated) {
        Member member = keys.member(version).orElse(null);
        if (member == null) {
            return Optional.of(KeyRefusal.NO_LOGIN);
        }
        if (version.stage() != Key.Stage.CURRENT) {
            return Optional.of(KeyRefusal.NOT_CURRENT);
        }
        Part main = member.parts().getFirst();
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

    private Optional<KeyRefusal> obstacle(Member current, Optional<VersionOptions> options) {
        VersionRecord version = current.version();
        int expected = expected(options);
        if (expected != VersionOptions.ANY_VERSION && expected != version.number()) {
            return Optional.of(KeyRefusal.NOT_CURRENT);
        }
        if (options.filter(it -> !mayStage(it.staging()) && locksOut(current, it))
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
        if (options.isEmpty() ? stateOf(version) != KeyState.ACTIVE : isPaused(version)) {
            return Optional.of(KeyRefusal.WRONG_STATE);
        }
        if (keys.seriesOf(version.key()).size() >= VersionLedger.MAX_VERSIONS) {
            return Optional.of(KeyRefusal.TOO_MANY_VERSIONS);
        }
        return isLabelTaken(current, version.number()) || isLabelTaken(current, Rotation.nextNumber(current))
                ? Optional.of(KeyRefusal.LABEL_IN_USE)
                : Optional.empty();
    }

    private static int expected(Optional<VersionOptions> options) {
        return options.map(VersionOptions::ifVersion).orElse(VersionOptions.ANY_VERSION);
    }

    private static boolean mayStage(Staging staging) {
        return staging == Staging.IF_NEEDED || staging == Staging.ALWAYS;
    }

    /** Whether an application would lose the key, and no operator insists. */
    private boolean locksOut(Member current, VersionOptions options) {
        return !(options.staging() == Staging.NEVER && access.by().user().isOperator())
                && options.pinned()
                        .loseSuccessorOf(
                                state.slot(), keys.effective(current.parts().getFirst()));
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
                        asked.staging() == Staging.PENDING || locksOut(current, asked)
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

    private boolean isLabelTaken(Member member, int number) {
        return Rotation.isLabelTaken(member, number, label -> keys.having(AttributeType.LABEL, label));
    }

    private Constraints constraintsOf(VersionRecord version) {
        return state.lifecycles().states().of(version.key()).constraints();
    }

    private KeyState stateOf(VersionRecord version) {
        return keys.stateOf(version.key(), clock.millis());
    }

    /** An active successor would undo a suspension, or a start date in the future. It inherits a start time. */
    private boolean isPaused(VersionRecord version) {
        KeyValidity validity = keys.validityWithoutHolds(version.key());
        KeyState present = validity.stateAt(clock.millis());
        boolean successorWaits = keys.part(version.key())
                .flatMap(it -> it.attributes().number(AttributeType.VENDOR_START_TIME))
                .filter(start -> start == validity.startMillis())
                .isPresent();
        return validity.recorded() == KeyState.SUSPENDED
                || (present == KeyState.PRE_ACTIVE && (!successorWaits || validity.recorded() != KeyState.ACTIVE));
    }

    Decision<TokenEvent> add(ObjectHandle key, KeyCommand.AddVersion it) {
        if (it.objects().size() > Key.MAX_PARTS) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        Optional<Octets> uid = it.objects().stream().map(NewObject::uid).findFirst();
        for (VersionRecord version : keys.seriesOf(key)) {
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
                .orElseGet(() -> withPeriod(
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
        return !successor(key, plan.key().bytes(AttributeType.ID).orElse(Octets.EMPTY), options)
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
                        constraintsOf(current.version()),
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
                missing(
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
                ? written(Rotation.staging(current, successor, clock.millis()), created, recorded)
                : written(
                        Rotation.promoting(Optional.of(current), successor, clock.millis()),
                        created,
                        Stream.concat(
                                recorded, deactivation(current, options.overlapMillis(), !options.prefersSchedule())));
    }

    private Decision<TokenEvent> replaced(Member current, Member successor, List<StoredObject> created) {
        Part main = current.parts().getFirst();
        boolean isDestroyable = ObjectRules.destroyable(main.attributes()).isDone();
        List<ObjectHandle> gone = List.of(main.handle());
        Rotation step = Rotation.replacing(current, successor, clock.millis());
        return access.refusal(gone, Right.DESTROY)
                .or(() -> keys.loss(main.handle(), true, access.by().user().isOperator())
                        .map(Decision::<TokenEvent>refused))
                .or(() -> keys.protection(gone, access.by().user()).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> main.is(ObjectClass.DATA) && isDestroyable
                        ? written(
                                step,
                                created,
                                new DeletionDecisions(keys)
                                        .removing(
                                                gone,
                                                Optional.of(new UserAndTime(
                                                        access.by().user(), clock.millis()))))
                        : Decision.refused(KeyRefusal.NOT_DESTROYABLE));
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
                .filter(member -> locksOut(member, VersionOptions.NEXT.keeping(it.pinned())))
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
                .or(() -> fixed(version).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> {
                    if (!isPeriod(it.overlapMillis())) {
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
                || current.filter(one -> isPaused(one.version())).isPresent()) {
            return Decision.refused(KeyRefusal.WRONG_STATE);
        }
        if (current.filter(one -> isLabelTaken(one, one.version().number())).isPresent()) {
            return Decision.refused(KeyRefusal.LABEL_IN_USE);
        }
        if (current.filter(one -> Rotation.isAmbiguous(one, staged.version().number()))
                .isPresent()) {
            return Decision.refused(KeyRefusal.AMBIGUOUS_LABEL);
        }
        return current.filter(_ -> !it.force())
                .flatMap(one -> missing(one, staged, limitsOf(staged)))
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> written(
                        Rotation.promoting(current, staged, clock.millis()),
                        List.of(),
                        current.stream().flatMap(one -> deactivation(one, it.overlapMillis(), it.isOverlapChosen()))));
    }

    /** An application may also choose a version that it has disabled, as Azure's certificates can be from the start. */
    private boolean canBeCurrent(VersionRecord staged) {
        boolean isOwnHold = !access.by().user().isOperator()
                && state.lifecycles().states().of(staged.key()).holds().equals(List.of(KeyHold.VERSION));
        return (isOwnHold ? keys.validityWithoutHolds(staged.key()).stateAt(clock.millis()) : stateOf(staged))
                == KeyState.ACTIVE;
    }

    Decision<TokenEvent> undo(ObjectHandle key, KeyChange.UndoRotation it) {
        VersionRecord version = keys.versionOf(key);
        VersionRecord newer = keys.inStage(key, Key.Stage.CURRENT).orElse(version);
        return access.refusal(List.of(version.key(), newer.key()), Right.LIFECYCLE)
                .orElseGet(() -> {
                    if (!isPeriod(it.overlapMillis())) {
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
                            .orElseGet(() -> written(
                                    Rotation.promoting(Optional.of(current), previous, clock.millis()),
                                    List.of(),
                                    Stream.concat(
                                            withoutOverlap(previous),
                                            deactivation(current, it.overlapMillis(), it.isOverlapChosen()))));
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
                || stateOf(previous.version()) != KeyState.ACTIVE) {
            return Optional.of(KeyRefusal.NOT_UNDOABLE);
        }
        if (isPaused(newer)) {
            return Optional.of(KeyRefusal.WRONG_STATE);
        }
        VersionConstraints restored = keys.constraintsOf(previous.version().key());
        if (KeyValidity.UNRESTRICTED.with(restored).stateAt(clock.millis()) != KeyState.ACTIVE
                || !keys.constraintsOf(newer.key()).permitted().containsAll(restored.permitted())) {
            return Optional.of(KeyRefusal.UNDO_CONSTRAINED);
        }
        if (!limitsOf(previous).withoutOneTimeKeys().tighten(limitsOf(current).withoutOneTimeKeys())) {
            return Optional.of(KeyRefusal.UNDO_LOSES_LIMITS);
        }
        if (Rotation.isAmbiguous(current, previous.version().number())) {
            return Optional.of(KeyRefusal.AMBIGUOUS_LABEL);
        }
        return isLabelTaken(current, newer.number()) ? Optional.of(KeyRefusal.LABEL_IN_USE) : Optional.empty();
    }

    /** Takes back the {@link #deactivation} that is still to come. */
    private Stream<TokenEvent> withoutOverlap(Member previous) {
        Part main = previous.parts().getFirst();
        return state.lifecycles().states().of(main.handle()).scheduledEnd().stream()
                .map(end -> new TokenEvent.KeyStatesChanged(
                        keys.keysOf(main.handle())
                                .filter(each -> state.lifecycles()
                                        .states()
                                        .of(each)
                                        .scheduledEnd()
                                        .equals(Optional.of(end)))
                                .toList(),
                        end,
                        StateChange.Effect.CANCELLED_END));
    }

    /** @param limits of {@code next}; the current version may have got its own after that was staged */
    private Optional<KeyRefusal> missing(Member current, Member next, KeyLimits limits) {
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

    private KeyLimits limitsOf(Member member) {
        return state.lifecycles().limitsOf(member.version().key()).limits();
    }

    private Decision<TokenEvent> written(Rotation step, List<StoredObject> created, Stream<TokenEvent> following) {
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
    private Stream<TokenEvent> deactivation(Member previous, long overlapMillis, boolean isChosen) {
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

    Decision<TokenEvent> schedule(ObjectHandle key, KeyChange.SetSchedule it) {
        VersionRecord version = keys.versionOf(key);
        if (it.everyMillis() == 0
                || !Stream.of(it.everyMillis(), it.overlapMillis(), it.firstMillis())
                        .allMatch(RotationDecisions::isPeriod)) {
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
                .or(() -> unsuitable(version, true)
                        .or(() -> fixed(version))
                        .or(() -> scheduledByOther(version))
                        .map(Decision::<TokenEvent>refused))
                .orElseGet(() -> Decision.accepted(recording(version.with(Optional.of(schedule))), Result.NOTHING));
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
        TokenState changed = state;
        for (TokenEvent event : events) {
            changed = TokenMachine.evolve(changed, event);
        }
        KeyAccess after = new KeyAccess(new TokenKeys(changed, keys.reader()), access.by());
        Decision<TokenEvent> scheduled = new RotationDecisions(after, clock).period(key, every.get());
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
                        : Decision.accepted(recording(version.with(Optional.empty())), Result.NOTHING));
    }

    /** The event that writes one record, and changes no object. */
    static TokenEvent recording(VersionRecord version) {
        return new TokenEvent.KeyRotated(List.of(), List.of(version), Optional.empty());
    }
}
