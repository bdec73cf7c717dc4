package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides one step of a {@link KeyCommand}. Pure. */
final class KeyDecisions {
    private final TokenKeys keys;
    private final KeyAccess access;
    private final KeyClock clock;
    private final ObjectHandle key;

    /** @param key a part that the requester sees */
    KeyDecisions(KeyAccess access, ObjectHandle key, KeyClock clock) {
        this.keys = access.keys();
        this.access = access;
        this.clock = clock;
        this.key = key;
    }

    Decision<TokenEvent> apply(KeyChange.Single change) {
        return switch (change) {
            case KeyChange.SetState it ->
                access.refusal(it.allVersions() ? allVersions() : version(), Right.LIFECYCLE)
                        .orElseGet(() -> setState(it));
            case KeyChange.RepeatState it -> new KeyStateDecisions(keys).repeat(key, it.change());
            case KeyChange.SetHold it -> setHold(it);
            case KeyChange.Edit it ->
                schedules().withPeriod(new EditDecisions(keys, clock.millis()).edit(access, key, it), key, it.edits());
            case KeyChange.RepeatEdit it -> new EditDecisions(keys, clock.millis()).repeat(key, it.edit());
            case KeyChange.SetLimits it ->
                access.refusal(version(), Right.LIFECYCLE).orElseGet(() -> setLimits(it));
            case KeyChange.AllocateUses it -> new LimitDecisions(clock.epoch()).allocate(access, key, clock, it);
            case KeyChange.UseCopy it -> new LimitDecisions(clock.epoch()).useCopy(access, key, clock, it);
            case KeyChange.CompleteRotation it -> promotions().complete(key, it);
            case KeyChange.UndoRotation it ->
                forOperators().orElseGet(() -> promotions().undo(key, it));
            case KeyChange.Rename it ->
                forOperators()
                        .or(() -> access.refusal(allVersions(), Right.CREATE, Right.DESTROY))
                        .orElseGet(() -> new NameDecisions(keys).rename(key, it.name()));
            case KeyChange.AssignAlias it -> new AliasDecisions(access, clock).assign(key, it.name());
            case KeyChange.SetSchedule it -> schedules().schedule(key, it);
            case KeyChange.RemoveSchedule _ -> schedules().unschedule(key);
            case KeyChange.ScheduleDeletion it ->
                access.refusal(allVersions(), Right.LIFECYCLE, Right.DESTROY)
                        .or(this::deletionByOperator)
                        .or(() -> protection(allVersions()))
                        .orElseGet(() -> scheduleDeletion(it));
            case KeyChange.CancelDeletion it ->
                access.refusal(allVersions(), Right.LIFECYCLE)
                        .or(this::deletionByOperator)
                        .or(() -> keys.deletionOf(key)
                                .filter(deletion -> it.isRecovery() != deletion.isPurgeable()
                                        && !access.by().user().isOperator())
                                .map(_ -> Decision.<TokenEvent>refused(KeyRefusal.NOT_RECOVERABLE)))
                        .orElseGet(() -> cancelDeletion(it));
            case KeyChange.Destroy it ->
                destroy(
                        it.allVersions() ? allVersions() : version(),
                        keys.loss(key, it.allVersions(), access.by().user().isOperator()),
                        it.erases());
            case KeyChange.DestroyObject _ -> destroyObject();
            case KeyChange.RemoveValue _ -> new ValueDecisions(keys).remove(access, keys.mainOf(key));
            case KeyChange.SetAttributes it -> objects().setAttributes(access, key, it.changes());
            case KeyChange.MarkFetched _ -> objects().markFetched(access, key);
            case KeyChange.Purge _ -> purge();
            case KeyChange.OfDeleted _ -> Decision.refused(KeyRefusal.NOT_AMONG_DELETED);
            case KeyChange.DestroyIfDue _ -> destroyIfDue();
        };
    }

    private Optional<Decision<TokenEvent>> protection(List<ObjectHandle> mains) {
        return keys.protection(mains, access.by().user()).map(Decision::<TokenEvent>refused);
    }

    private Optional<Decision<TokenEvent>> forOperators() {
        return access.by().user().isOperator()
                ? Optional.empty()
                : Optional.of(Decision.refused(KeyRefusal.OPERATORS_ONLY));
    }

    private Optional<Decision<TokenEvent>> deletionByOperator() {
        return keys.deletionByOperator(key, access.by().user()).map(Decision::<TokenEvent>refused);
    }

    private ObjectDecisions objects() {
        return new ObjectDecisions(keys, clock.millis());
    }

    private PromotionDecisions promotions() {
        return new PromotionDecisions(access, clock);
    }

    private ScheduleDecisions schedules() {
        return new ScheduleDecisions(access, clock);
    }

    private List<ObjectHandle> version() {
        return List.of(keys.mainOf(key));
    }

    private List<ObjectHandle> allVersions() {
        return keys.seriesOf(key).stream().map(VersionRecord::key).toList();
    }

    private UserAndTime now() {
        return new UserAndTime(access.by().user(), clock.millis());
    }

    /** Beyond the version, the change covers only keys on which the requester has the same right. */
    private Decision<TokenEvent> setState(KeyChange.SetState it) {
        if (!it.isForPart() && keys.part(key).filter(part -> !part.isKey()).isPresent()) {
            return Decision.refused(Fault.KEY_HANDLE_INVALID);
        }
        if (!(it.allVersions() ? allVersions() : List.of(key)).stream().allMatch(this::mayChangeState)) {
            boolean isOperators = keys.state().lifecycles().states().of(key).isSuspendedByOperator();
            return Decision.refused(isOperators ? KeyRefusal.SUSPENDED_BY_OPERATOR : KeyRefusal.SET_BY_OTHER);
        }
        StateChange change = new StateChange(it.to(), it.reason(), now());
        Predicate<ObjectHandle> mayCover = other -> access.permits(Right.LIFECYCLE, keys.mainOf(other))
                && mayChangeState(other)
                && (!it.isForPart()
                        || other.equals(key)
                        || (it.to() != KeyState.ACTIVE && !isPublic(key) && !isPublic(other)));
        KeyStateDecisions states = new KeyStateDecisions(keys);
        return it.allVersions() && keys.hasSeveralVersions(key)
                ? states.changeAllVersions(key, change, it.liftsMillis(), mayCover)
                : states.change(key, change, it.liftsMillis(), mayCover);
    }

    /** Any other state permits something that a suspension does not, so only its author or an operator ends one. */
    private boolean mayChangeState(ObjectHandle object) {
        KeyUser user = access.by().user();
        return user.isOperator()
                || keys.state()
                        .lifecycles()
                        .states()
                        .of(object)
                        .last()
                        .filter(it ->
                                it.to() == KeyState.SUSPENDED && !it.by().user().equals(user))
                        .isEmpty();
    }

    /** False for a private or secret key, also if it is locked or destroyed. */
    private boolean isPublic(ObjectHandle object) {
        return keys.state()
                .outline(object)
                .filter(it -> it.material().isEmpty())
                .isPresent();
    }

    private Decision<TokenEvent> setHold(KeyChange.SetHold it) {
        if (it.hold() == KeyHold.DELETION) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        // An application that lifted its own hold would believe that the key works again.
        if (!it.isPlaced() && keys.isHeldAgainst(key, access.by().user())) {
            return access.refusal(version(), Right.LIFECYCLE)
                    .orElseGet(() -> Decision.refused(KeyRefusal.DISABLED_BY_OPERATOR));
        }
        if (it.hold() == KeyHold.ARCHIVE) {
            return access.refusal(version(), Right.LIFECYCLE)
                    .orElseGet(() -> covering(
                            List.of(key),
                            Stream.of(new TokenEvent.HoldChanged(List.of(key), it.hold(), it.isPlaced()))));
        }
        List<ObjectHandle> mains = it.hold().isOnWholeKey() ? allVersions() : version();
        Stream<KeyHold> holds = it.isPlaced()
                ? Stream.of(it.hold())
                : Stream.of(KeyHold.values()).filter(it.hold()::lifts);
        return access.refusal(mains, Right.LIFECYCLE)
                .orElseGet(() -> canBeDisabled()
                        ? covering(mains, holds.flatMap(hold -> holding(mains, hold, it.isPlaced())))
                        : Decision.refused(KeyRefusal.NOT_A_KEY));
    }

    private Stream<TokenEvent> holding(List<ObjectHandle> mains, KeyHold hold, boolean isPlaced) {
        List<TokenEvent> events = new KeyStateDecisions(keys)
                .hold(mains, hold, isPlaced, other -> access.permits(Right.LIFECYCLE, other))
                .toList();
        return hold == KeyHold.VERSION && !events.isEmpty()
                ? Stream.concat(events.stream(), new EditDecisions(keys, clock.millis()).stamping(keys.mainOf(key)))
                : events.stream();
    }

    /** An operator can disable an object that the token cannot read without the PIN. */
    private boolean canBeDisabled() {
        return keys.part(keys.mainOf(key))
                .map(main -> main.isKey() || main.is(ObjectClass.DATA))
                .orElse(true);
    }

    private static Decision<TokenEvent> covering(List<ObjectHandle> mains, Stream<TokenEvent> events) {
        return new Decision.Accepted<>(events.toList(), new Result.Objects(mains));
    }

    /** The limit rules need the attributes, but an operator can limit a key that is only known to hold key material. */
    private Decision<TokenEvent> setLimits(KeyChange.SetLimits it) {
        boolean isKey = keys.part(key)
                .map(Part::isKey)
                .orElseGet(() -> keys.state()
                        .outline(key)
                        .flatMap(StoredObject::material)
                        .isPresent());
        return isKey
                ? new LimitDecisions(clock.epoch()).change(keys.state(), key, it.change(), clock.today())
                : Decision.refused(KeyRefusal.NOT_A_KEY);
    }

    private Decision<TokenEvent> scheduleDeletion(KeyChange.ScheduleDeletion it) {
        VersionRecord version = keys.versionOf(key);
        if (it.delayMillis() < 0 || it.delayMillis() > RotationSchedule.MAX_MILLIS || !version.hasValidNumber()) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        if (!areDestroyable(partsOf(allVersions()))) {
            return Decision.refused(KeyRefusal.NOT_DESTROYABLE);
        }
        ScheduledDeletion deletion =
                new ScheduledDeletion(clock.millis() + it.delayMillis(), now(), clock.epoch(), it.isPurgeable());
        if (!access.by().user().isOperator()
                && keys.deletionOf(key).filter(deletion::shortens).isPresent()) {
            return Decision.refused(KeyRefusal.WAITING_PERIOD);
        }
        List<ObjectHandle> disabled = it.disables() && canBeDisabled() ? allVersions() : List.of();
        return covering(
                disabled,
                Stream.concat(
                        Stream.of(
                                RotationRules.recording(version),
                                new TokenEvent.DeletionScheduled(version.series(), Optional.of(deletion))),
                        new KeyStateDecisions(keys).hold(disabled, KeyHold.DELETION, true)));
    }

    private Decision<TokenEvent> cancelDeletion(KeyChange.CancelDeletion it) {
        ObjectHandle series = keys.versionOf(key).series();
        List<ObjectHandle> mains = allVersions();
        KeyStateDecisions states = new KeyStateDecisions(keys);
        Stream<TokenEvent> disabling =
                states.hold(it.disables() && canBeDisabled() ? mains : List.of(), KeyHold.APPLICATION, true);
        if (keys.versions().deletionOf(series).isEmpty()) {
            // If somebody else has recovered the key, success would tell the caller that it is disabled.
            return disabling.findAny().isEmpty() ? Decision.unchanged() : Decision.refused(KeyRefusal.NOT_DELETED);
        }
        Stream<TokenEvent> holds = Stream.concat(disabling, states.hold(mains, KeyHold.DELETION, false));
        return covering(
                mains, Stream.concat(Stream.of(new TokenEvent.DeletionScheduled(series, Optional.empty())), holds));
    }

    private Decision<TokenEvent> destroyIfDue() {
        return keys.versions()
                .deletionOf(keys.versionOf(key).series())
                .filter(it -> clock.hasReached(it.dueMillis()))
                .map(it -> keys.obstacle(key, it, clock.epoch())
                        .map(Decision::<TokenEvent>refused)
                        .orElseGet(() -> destroy(allVersions(), Optional.empty(), !isKeptAfter(it))))
                .orElseGet(() -> Decision.refused(KeyRefusal.NOT_DUE));
    }

    /** A short waiting period must not be a way to erase a key early. */
    private boolean isKeptAfter(ScheduledDeletion deletion) {
        return deletion.dueMillis() - deletion.by().atMillis()
                < TimeUnit.DAYS.toMillis(keys.state().policy().keepDeletedDays());
    }

    private Decision<TokenEvent> purge() {
        return keys.deletionOf(key)
                .map(it -> destroy(
                        allVersions(), Optional.of(KeyRefusal.WAITING_PERIOD).filter(_ -> !it.isPurgeable()), false))
                .orElseGet(() -> Decision.refused(KeyRefusal.NOT_DELETED));
    }

    /** @param obstacle reported only to a requester that has the right to destroy */
    private Decision<TokenEvent> destroy(List<ObjectHandle> mains, Optional<KeyRefusal> obstacle, boolean erases) {
        // The current version has the name, so it comes first.
        List<ObjectHandle> objects = partsOf(mains.stream()
                .sorted(Comparator.comparing(keys::isOfOtherVersion))
                .toList());
        return access.refusal(mains, Right.DESTROY)
                .or(() -> protection(mains))
                .or(() -> obstacle.map(Decision::<TokenEvent>refused))
                .orElseGet(() -> areDestroyable(objects)
                        ? oldestFirst(
                                new DeletionDecisions(keys)
                                        .delete(objects, Optional.of(now()).filter(_ -> !erases)),
                                mains)
                        : Decision.refused(KeyRefusal.NOT_DESTROYABLE));
    }

    /** An audit record lists only the first objects, and a restore needs one of them in its backup. */
    private Decision<TokenEvent> oldestFirst(Decision<TokenEvent> deletion, List<ObjectHandle> mains) {
        return deletion instanceof Decision.Accepted<TokenEvent>(var events, Result.Objects(List<ObjectHandle> all))
                ? new Decision.Accepted<>(
                        events,
                        new Result.Objects(Stream.concat(partsOf(mains).stream(), all.stream())
                                .distinct()
                                .toList()))
                : deletion;
    }

    private Decision<TokenEvent> destroyObject() {
        List<ObjectHandle> object = List.of(key);
        if (!access.permits(Right.DESTROY, key)) {
            return Decision.refused(KeyRefusal.NOT_GRANTED);
        }
        return protection(object)
                .or(() -> keys.lossOfObject(key).map(Decision::<TokenEvent>refused))
                .orElseGet(() -> areDestroyable(object)
                        ? new DeletionDecisions(keys).deleteObject(key, now())
                        : Decision.refused(KeyRefusal.NOT_DESTROYABLE));
    }

    private List<ObjectHandle> partsOf(List<ObjectHandle> mains) {
        return mains.stream().flatMap(main -> keys.partsOf(main).stream()).toList();
    }

    /** Only a scheduled deletion meets unreadable objects, and it has checked them when it was scheduled. */
    private boolean areDestroyable(List<ObjectHandle> objects) {
        return objects.stream()
                .flatMap(object -> keys.part(object).stream())
                .allMatch(part -> ObjectRules.destroyable(part.attributes()).isDone());
    }

    Decision<TokenEvent> replaceCertificates(KeyCommand.ReplaceCertificates it) {
        return access.refusal(version(), Right.CREATE, Right.DESTROY)
                .or(() -> access.ownerRefusal(keys.mainOf(key)))
                .orElseGet(() -> withCertificates(it));
    }

    private Decision<TokenEvent> withCertificates(KeyCommand.ReplaceCertificates it) {
        Part main = keys.part(keys.mainOf(key)).orElse(null);
        List<StoredObject> objects = keys.numbered(it.objects());
        List<Part> added = keys.read(objects);
        if (main == null || added.size() < objects.size() || !it.by().canBeUser()) {
            return Decision.refused(KeyRefusal.NO_LOGIN);
        }
        List<PartRecord> own = added.stream()
                .filter(part -> PartDecisions.matches(part, main))
                .map(part -> new PartRecord(part.handle(), main.handle(), true))
                .toList();
        List<ObjectHandle> former = keys.companionsOf(main.handle()).stream()
                .filter(PartRecord::isCertificate)
                .map(PartRecord::part)
                .toList();
        return certificateRefusal(main, added, own.size(), former)
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> replaced(former, objects, own, it.by().cause()));
    }

    private Optional<KeyRefusal> certificateRefusal(Part main, List<Part> added, int own, List<ObjectHandle> former) {
        if (!main.isKey()) {
            return Optional.of(KeyRefusal.NOT_A_KEY);
        }
        if ((own == 0 && !added.isEmpty()) || !added.stream().allMatch(part -> part.is(ObjectClass.CERTIFICATE))) {
            return Optional.of(KeyRefusal.WRONG_CERTIFICATE);
        }
        if (keys.keysOf(main.handle()).count() + own > Key.MAX_PARTS
                || added.size() > TokenLimits.MAX_OBJECTS_AT_ONCE
                || keys.state().objects().size() + added.size() > TokenLimits.MAX_OBJECTS) {
            return Optional.of(KeyRefusal.TOO_LARGE);
        }
        return areDestroyable(former) ? Optional.empty() : Optional.of(KeyRefusal.NOT_DESTROYABLE);
    }

    private Decision<TokenEvent> replaced(
            List<ObjectHandle> former,
            List<StoredObject> objects,
            List<PartRecord> own,
            Optional<TokenEvent.Cause> cause) {
        List<TokenEvent> events = new ArrayList<>();
        if (!former.isEmpty()) {
            events.add(new TokenEvent.PartsDestroyed(former));
        }
        if (!objects.isEmpty()) {
            events.add(new TokenEvent.ObjectsCreated(cause, objects, now()));
            events.add(new TokenEvent.PartsRecorded(own, false));
        }
        return new Decision.Accepted<>(
                List.copyOf(events),
                new Result.Objects(objects.stream().map(StoredObject::handle).toList()));
    }
}
