package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.rotation.KeyParts;
import io.craton.hsm.core.rotation.KeyParts.Part;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.Rotation;
import io.craton.hsm.core.rotation.RotationLedger;
import io.craton.hsm.core.rotation.RotationRefusal;
import io.craton.hsm.core.rotation.RotationSchedule;
import io.craton.hsm.core.rotation.Successor;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.RotationCommand;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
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
 * Decides one {@link RotationCommand}. Its events are written together, so a successor never exists without its link,
 * and a label never names two versions. Owned by the token actor; not thread-safe.
 */
final class RotationDecisions {
    /** Half of the largest event. */
    private static final int MAX_ATTRIBUTE_BYTES = 1 << 20;

    private final TokenKeys keys;
    private final TokenState state;
    private final long now;

    /** The events of a command, which are none if it is refused or repeated. */
    record Verdict(List<TokenEvent> events, Optional<RotationRefusal> refusal) {
        static final Verdict UNCHANGED = new Verdict(List.of(), Optional.empty());

        static Verdict refused(RotationRefusal reason) {
            return new Verdict(List.of(), Optional.of(reason));
        }
    }

    RotationDecisions(TokenKeys keys) {
        this.keys = keys;
        this.state = keys.state();
        this.now = keys.time().millis();
    }

    Verdict decide(RotationCommand command) {
        if (state.object(command.key()).isEmpty()) {
            return Verdict.refused(RotationRefusal.NO_SUCH_KEY);
        }
        KeyVersion version = keys.version(command.key());
        return switch (command) {
            case RotationCommand.Rotate it -> rotate(version, it);
            case RotationCommand.Complete it -> complete(version, it);
            case RotationCommand.SetSchedule it -> schedule(version, it);
            case RotationCommand.RemoveSchedule _ ->
                version.schedule().isEmpty()
                        ? Verdict.UNCHANGED
                        : accepted(List.of(linked(version.with(Optional.empty()))));
        };
    }

    static TokenReply plan(TokenKeys keys, TokenMessage.PlanSuccessor it) {
        RotationDecisions decisions = new RotationDecisions(keys);
        return decisions
                .obstacle(keys.version(it.key()), it.isScheduled())
                .<TokenReply>map(TokenReply.RotationRefused::new)
                .orElseGet(() -> new TokenReply.Planned(
                        decisions.successor(it.key(), it.id()).orElseThrow()));
    }

    private Rotation.Member member(KeyVersion version) {
        return new Rotation.Member(version, KeyParts.of(keys.part(version.key()).orElseThrow(), keys));
    }

    private Optional<Successor> successor(ObjectHandle key, Octets id) {
        KeyParts parts = KeyParts.of(keys.part(key).orElseThrow(), keys);
        Optional<LocalDate> created = state.usage()
                .of(key)
                .totals()
                .created()
                .map(it -> LocalDate.ofInstant(Instant.ofEpochMilli(it.atMillis()), ZoneOffset.UTC));
        return Successor.of(
                        keys.effective(key, parts.key().attributes()),
                        parts.first(ObjectClass.PUBLIC_KEY).map(it -> keys.effective(it.handle(), it.attributes())),
                        id)
                .map(it -> it.validFrom(keys.time().today(), created));
    }

    /** Why the key can be neither rotated nor given a schedule. */
    private Optional<RotationRefusal> unsuitable(KeyVersion version) {
        Optional<Part> key = keys.part(version.key());
        if (key.isEmpty()) {
            return Optional.of(
                    state.object(version.key()).isEmpty() ? RotationRefusal.NO_SUCH_KEY : RotationRefusal.NO_LOGIN);
        }
        if (!version.hasValidNumber()
                || successor(version.key(), Octets.EMPTY)
                        .filter(Successor::isValid)
                        .isEmpty()) {
            return Optional.of(RotationRefusal.NOT_ROTATABLE);
        }
        if (version.stage() != KeyVersion.Stage.CURRENT) {
            return Optional.of(RotationRefusal.NOT_CURRENT);
        }
        // Java gives only the certificate a label.
        int length = member(version)
                .parts()
                .all()
                .mapToInt(part -> part.label().length())
                .max()
                .orElse(0);
        return length == 0 || length > Rotation.MAX_LABEL_BYTES
                ? Optional.of(RotationRefusal.NO_LABEL)
                : Optional.empty();
    }

    private Optional<RotationRefusal> obstacle(KeyVersion version, boolean isScheduled) {
        Optional<RotationRefusal> unsuitable = unsuitable(version);
        if (unsuitable.isPresent()) {
            return unsuitable;
        }
        if (keys.inStage(version, KeyVersion.Stage.STAGED).isPresent()) {
            return Optional.of(RotationRefusal.ALREADY_STAGED);
        }
        if (isScheduled && !isDue(version)) {
            return Optional.of(RotationRefusal.NOT_DUE);
        }
        if (isScheduled ? keys.stateOf(version.key()) != KeyState.ACTIVE : isOnHold(version)) {
            return Optional.of(RotationRefusal.WRONG_STATE);
        }
        if (keys.ledger().seriesOf(version).size() >= RotationLedger.MAX_VERSIONS) {
            return Optional.of(RotationRefusal.TOO_MANY_VERSIONS);
        }
        Rotation.Member current = member(version);
        return Rotation.isLabelTaken(current.parts(), version.number(), keys)
                        || Rotation.isLabelTaken(current.parts(), Rotation.nextNumber(current), keys)
                ? Optional.of(RotationRefusal.LABEL_IN_USE)
                : Optional.empty();
    }

    /** An active successor would undo a suspension, or a start date in the future. */
    private boolean isOnHold(KeyVersion version) {
        KeyState present = keys.stateOf(version.key());
        return present == KeyState.SUSPENDED || present == KeyState.PRE_ACTIVE;
    }

    private boolean isDue(KeyVersion version) {
        return keys.time().isAgreed()
                && version.dueMillis().filter(due -> due <= now).isPresent();
    }

    private Verdict rotate(KeyVersion version, RotationCommand.Rotate it) {
        Octets uid = it.objects().getFirst().uid();
        if (keys.ledger().seriesOf(version).stream()
                .anyMatch(other -> state.object(other.key()).orElseThrow().uid().equals(uid))) {
            return Verdict.UNCHANGED;
        }
        Optional<RotationRefusal> obstacle = obstacle(version, it.isScheduled());
        if (obstacle.isPresent()) {
            return Verdict.refused(obstacle.get());
        }
        if (!successor(version.key(), it.plan().key().bytes(AttributeType.ID).orElseThrow())
                .equals(Optional.of(it.plan()))) {
            return Verdict.refused(RotationRefusal.CHANGED);
        }
        if (keys.vault().dataKey(state).isEmpty() && it.objects().stream().anyMatch(NewObject::isPrivate)) {
            return Verdict.refused(RotationRefusal.NO_LOGIN);
        }
        Map<ObjectHandle, StoredObject> created = new TreeMap<>();
        for (NewObject object : it.objects()) {
            ObjectHandle handle = ObjectHandle.ofToken(state.objectCounter() + 1 + created.size());
            created.put(handle, keys.vault().reseal(object, state).withHandle(handle));
        }
        return added(member(version), created, it);
    }

    private Verdict added(Rotation.Member current, Map<ObjectHandle, StoredObject> created, RotationCommand.Rotate it) {
        List<Part> parts = created.values().stream()
                .map(object -> new Part(
                        object.handle(), keys.vault().peek(object, state).orElseThrow()))
                .toList();
        Rotation.Member successor = new Rotation.Member(
                current.version().successor(parts.getFirst().handle(), Rotation.nextNumber(current)),
                new KeyParts(parts.getFirst(), parts.subList(1, parts.size())));
        Optional<RotationSchedule> schedule = current.version().schedule().filter(_ -> it.isScheduled());
        boolean isStaged = switch (it.staging()) {
            case ALWAYS -> true;
            case NEVER -> false;
            case IF_NEEDED ->
                schedule.filter(RotationSchedule::isStaged).isPresent()
                        || Rotation.missing(current.parts(), successor.parts()).isPresent();
        };
        long overlap = schedule.map(RotationSchedule::overlapMillis).orElse(it.overlapMillis());
        return isStaged
                ? written(Rotation.staging(current, successor, now), created, it.by(), Optional.empty())
                : written(
                        Rotation.promoting(Optional.of(current), successor, now),
                        created,
                        it.by(),
                        Optional.of(deactivation(current.parts(), overlap, it.by())));
    }

    private Verdict complete(KeyVersion version, RotationCommand.Complete it) {
        if (version.stage() != KeyVersion.Stage.STAGED) {
            boolean isRepeated = version.stage() == KeyVersion.Stage.CURRENT && version.sinceMillis() > 0;
            return isRepeated ? Verdict.UNCHANGED : Verdict.refused(RotationRefusal.NOT_STAGED);
        }
        Optional<KeyVersion> before = keys.inStage(version, KeyVersion.Stage.CURRENT);
        if (Stream.concat(Stream.of(version), before.stream())
                .anyMatch(one -> keys.part(one.key()).isEmpty())) {
            return Verdict.refused(RotationRefusal.NO_LOGIN);
        }
        if (keys.stateOf(version.key()) != KeyState.ACTIVE
                || before.filter(this::isOnHold).isPresent()) {
            return Verdict.refused(RotationRefusal.WRONG_STATE);
        }
        Optional<Rotation.Member> current = before.map(this::member);
        Rotation.Member staged = member(version);
        if (current.filter(
                        one -> Rotation.isLabelTaken(one.parts(), one.version().number(), keys))
                .isPresent()) {
            return Verdict.refused(RotationRefusal.LABEL_IN_USE);
        }
        if (current.filter(one -> Rotation.isAmbiguous(one.parts(), version.number()))
                .isPresent()) {
            return Verdict.refused(RotationRefusal.AMBIGUOUS_LABEL);
        }
        return current.filter(_ -> !it.force())
                .flatMap(one -> Rotation.missing(one.parts(), staged.parts()).or(() -> looserLimits(one, staged)))
                .map(Verdict::refused)
                .orElseGet(() -> written(
                        Rotation.promoting(current, staged, now),
                        Map.of(),
                        it.by(),
                        current.map(one -> deactivation(one.parts(), it.overlapMillis(), it.by()))));
    }

    /** The current version may have got limits after its successor was staged. */
    private Optional<RotationRefusal> looserLimits(Rotation.Member current, Rotation.Member staged) {
        return limitsOf(staged).tighten(limitsOf(current)) ? Optional.empty() : Optional.of(RotationRefusal.NO_LIMITS);
    }

    private KeyLimits limitsOf(Rotation.Member member) {
        return state.lifecycles().limits().key(member.version().key()).limits().withoutOneTimeKeys();
    }

    private Verdict written(
            Rotation step, Map<ObjectHandle, StoredObject> created, KeyUser by, Optional<TokenEvent> replaced) {
        if (step.objects().size() > Rotation.MAX_OBJECTS
                || state.objects().size() + created.size() > TokenLimits.MAX_OBJECTS) {
            return Verdict.refused(RotationRefusal.TOO_LARGE);
        }
        if (!step.objects().stream().allMatch(part -> ObjectRules.fitsOneObject(part.attributes()))
                || step.objects().stream().map(Part::handle).distinct().count()
                        < step.objects().size()) {
            return Verdict.refused(RotationRefusal.TOO_LARGE);
        }
        List<StoredObject> objects = step.objects().stream()
                .map(part -> keys.vault()
                        .withAttributes(
                                state.object(part.handle())
                                        .orElseGet(() -> Objects.requireNonNull(created.get(part.handle()))),
                                part.attributes(),
                                state))
                .toList();
        if (objects.stream().mapToInt(object -> object.attributes().length()).sum() > MAX_ATTRIBUTE_BYTES) {
            return Verdict.refused(RotationRefusal.TOO_LARGE);
        }
        Optional<UserAndTime> creator = created.isEmpty() ? Optional.empty() : Optional.of(new UserAndTime(by, now));
        List<TokenEvent> events =
                new ArrayList<>(List.of(new TokenEvent.KeyRotated(objects, step.versions(), creator)));
        replaced.ifPresent(events::add);
        return accepted(events);
    }

    private Verdict schedule(KeyVersion version, RotationCommand.SetSchedule it) {
        if (version.schedule().isEmpty() && keys.ledger().scheduled().count() >= RotationLedger.MAX_SCHEDULES) {
            return Verdict.refused(RotationRefusal.TOO_MANY_SCHEDULES);
        }
        RotationSchedule schedule =
                new RotationSchedule(it.everyMillis(), it.overlapMillis(), it.isStaged(), now + it.firstMillis());
        return unsuitable(version)
                .map(Verdict::refused)
                .orElseGet(() -> accepted(List.of(linked(version.with(Optional.of(schedule))))));
    }

    /**
     * The end is recorded now, so it takes effect by cluster time, without a login or a timer. Like every change of
     * state, it covers the originals of a copy.
     */
    private TokenEvent deactivation(KeyParts previous, long overlapMillis, KeyUser by) {
        return new TokenEvent.KeyStatesChanged(
                Stream.concat(
                                previous.keys().map(Part::handle),
                                KeyCopies.originals(previous.key().attributes()).stream())
                        .distinct()
                        .toList(),
                new StateChange(
                        KeyState.DEACTIVATED, "Replaced by a newer version", new UserAndTime(by, now + overlapMillis)),
                overlapMillis == 0 ? StateChange.Effect.IMMEDIATE : StateChange.Effect.SCHEDULED_END);
    }

    private static TokenEvent linked(KeyVersion version) {
        return new TokenEvent.KeyRotated(List.of(), List.of(version), Optional.empty());
    }

    private static Verdict accepted(List<TokenEvent> events) {
        return new Verdict(List.copyOf(events), Optional.empty());
    }
}
