package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A change of a key that stores no new object. The request's {@link KeyTarget} names the key and one of its versions. */
public sealed interface KeyChange {
    /** Whether it destroys objects at once. */
    default boolean destroys() {
        return steps().anyMatch(it -> it instanceof Destroy
                || it instanceof DestroyObject
                || it instanceof RemoveValue
                || it instanceof Purge
                || it instanceof Erase
                || it instanceof DestroyIfDue);
    }

    /** What it consists of, in order. */
    default Stream<Single> steps() {
        return switch (this) {
            case All it -> it.changes().stream().flatMap(KeyChange::steps);
            case OfVersions it -> it.change().steps();
            case OfOther it -> it.change().steps();
            case OfOlderVersions it -> it.change().steps();
            case RequireAbsent _, RequireUpsert _ -> Stream.empty();
            case Promote _ -> Stream.of(new CompleteRotation(RotationSchedule.MAX_MILLIS, false));
            case Either it -> Stream.concat(it.ifMet().steps(), it.otherwise().steps());
            case RequireUnused _ -> Stream.empty();
            case ByRule it -> it.rule().atMost().steps();
            case Single it -> Stream.of(it);
        };
    }

    /** A change that is not composed of others. */
    sealed interface Single extends KeyChange {}

    /** A part of a command that does not concern the command's own key, so it can precede a creation. */
    sealed interface Independent extends KeyChange {}

    /** Makes these changes one after another, or none of them. Nobody sees a state in between. */
    record All(List<KeyChange> changes) implements KeyChange {
        public static final int MAX_CHANGES = 64;

        public All(KeyChange... changes) {
            this(List.of(changes));
        }
    }

    /** Changes each of these versions, oldest first, or none. Unknown numbers and destroyed secrets are skipped. */
    record OfVersions(List<Integer> numbers, KeyChange change) implements KeyChange {
        /** Stands for the number of the current version. */
        public static final int CURRENT = 0;
    }

    /**
     * A {@link CompleteRotation} of whichever version is staged, with the overlap of {@link VersionOptions#NEXT}. Refused
     * as NOT_STAGED, or as NEEDS_STAGING if one of the applications would lose the key.
     */
    record Promote(PinnedGrants pinned) implements KeyChange {}

    /** Makes one of two changes. A request without an answer is recorded as the first, which should be the usual one. */
    record Either(Precondition condition, KeyChange ifMet, KeyChange otherwise) implements KeyChange {}

    /** Changes each version before the one with this number, oldest first, or none. */
    record OfOlderVersions(int number, KeyChange change) implements KeyChange {}

    /** Changes nothing, and is refused as OTHER_EXISTS if the requester finds this key. */
    record RequireAbsent(KeyTarget other) implements KeyChange {}

    /** Changes nothing, and is refused as OTHER_EXISTS if the {@link KeySettings} forbid upserts to the requester. */
    record RequireUpsert() implements KeyChange {}

    /** Makes the change that the rule chooses, or is refused with its reason. */
    record ByRule(ChangeRule rule) implements KeyChange {}

    /** Changes another key, as a part of the same command. */
    record OfOther(KeyTarget target, KeyChange change) implements Independent {}

    /**
     * Changes nothing, but refuses the command with {@link ObjectRefusal#NAME_IN_DOUBT} if a search for the name finds
     * an object that the requester sees and has not looked at. What the command itself creates does not count.
     *
     * @param searchedTo the last object that the requester's own search has reached; the start if it has made none
     * @param others the first {@link #MAX_COMPARED} results of that search
     */
    record RequireUnused(Octets name, ObjectHandle searchedTo, List<Revision> others) implements Independent {
        public static final int MAX_COMPARED = 256;
    }

    /** An object with the revision of its metadata. */
    record Revision(ObjectHandle object, long number) {
        public static Revision of(ObjectHandle object, Attributes attributes) {
            return new Revision(object, ObjectMetadata.of(attributes).revision());
        }
    }

    /**
     * Changes the metadata, times, limits or protection of exactly the named object, under the rules of
     * C_SetAttributeValue. Metadata without the next revision is refused with {@link ObjectRefusal#OUTDATED}.
     *
     * @param isOptional whether the command goes on without it after any other refusal
     */
    record SetAttributes(Attributes changes, boolean isOptional) implements Single {}

    /** Records beside the named object that a client has got its value. Idempotent. It revokes nothing. */
    record MarkFetched() implements Single {}

    /**
     * Changes the state of the named version, and of all keys that share its value. Idempotent. Refused with
     * ACTION_PROHIBITED if it is not a transition, and with KEY_HANDLE_INVALID if the object is not a key.
     *
     * @param to active, suspended, deactivated or compromised
     * @param reason at most {@link StateChange#MAX_REASON_BYTES} bytes
     * @param liftsMillis the time of the suspension that an activation ends, so that a late retry cannot end another
     * @param isForPart whether it leaves the other parts of the version alone, as KMIP requires. Data and certificates can
     *     then have a state too.
     * @param allVersions whether it covers every version that the key has when the token decides. An activation then ends
     *     the suspensions up to {@code liftsMillis}, and is refused if there is a later one.
     */
    record SetState(KeyState to, String reason, long liftsMillis, boolean isForPart, boolean allVersions)
            implements Single {
        /** All parts of all versions. A compromise that covers this many keys reaches further ones when it is repeated. */
        public static final int MAX_COVERED = VersionLedger.MAX_VERSIONS * Key.MAX_PARTS;

        public SetState(KeyState to, String reason, long liftsMillis) {
            this(to, reason, liftsMillis, false, false);
        }

        /** @throws IllegalArgumentException if the state or the reason cannot be recorded */
        public SetState {
            StateChange.check(to, reason);
            if (isForPart && allVersions) {
                throw new IllegalArgumentException("a part belongs to one version");
            }
        }
    }

    /**
     * Changes the usage limits of exactly the named part. Refused with ARGUMENTS_BAD if the change has a {@link
     * LimitChange#problem}, and with DEVICE_MEMORY if too many keys have limits.
     */
    record SetLimits(LimitChange change) implements Single {}

    /**
     * Takes uses from a limit of exactly the named part, for a caller that applies the key itself. It needs a right with
     * which the caller could use up the limit or stop the key anyway. The key must be active. Refused with KEY_EXHAUSTED if fewer are left.
     */
    record AllocateUses(LimitedOperation operation, long units) implements Single {}

    /**
     * Announces one use of exactly the named part, which a temporary copy is going to make. The token applies the grants,
     * usages, state and constraints of the part, and counts the use against all its limits or against none.
     *
     * @param bytes the length of the data
     */
    record UseCopy(Operation operation, Mechanism mechanism, int bytes) implements Single {}

    /**
     * Makes the named, staged version current. Idempotent.
     *
     * @param overlapMillis how long the previous version stays active
     * @param force even if it lacks the certificate, the trust or the limits of the current version
     */
    record CompleteRotation(long overlapMillis, boolean isOverlapChosen, boolean force) implements Single {
        public CompleteRotation(long overlapMillis, boolean force) {
            this(overlapMillis, true, force);
        }
    }

    /**
     * Makes the named, previous version current again, if it is still active. The version that it replaces becomes a
     * previous one, and keeps its number. Idempotent. Only for operators.
     *
     * @param ifVersion the number that the current version must have
     * @param overlapMillis how long that version stays active
     */
    record UndoRotation(int ifVersion, long overlapMillis, boolean isOverlapChosen) implements Single {
        public UndoRotation(int ifVersion, long overlapMillis) {
            this(ifVersion, overlapMillis, true);
        }
    }

    /** Makes an existing alias stand for this key. It needs the rights to create and destroy the alias, and lists that. */
    record AssignAlias(String name) implements Single {}

    /** Gives all versions and parts of the key another name. Idempotent. Only for operators, because grants select by name. */
    record Rename(String name) implements Single {}

    /**
     * Rotates the key regularly. The named version must be the current one.
     *
     * @param firstMillis the time until the first rotation
     */
    record SetSchedule(
            long everyMillis, long overlapMillis, boolean isOverlapChosen, boolean isStaged, long firstMillis)
            implements Single {
        public SetSchedule(long everyMillis, long overlapMillis, boolean isStaged, long firstMillis) {
            this(everyMillis, overlapMillis, true, isStaged, firstMillis);
        }
    }

    /** Idempotent. */
    record RemoveSchedule() implements Single {}

    /**
     * Places or lifts a hold on the named version, or on the {@linkplain KeyHold#isOnWholeKey whole key}. Idempotent. The
     * result lists the main parts that it covers. {@link KeyHold#DELETION} changes only with a deletion.
     */
    record SetHold(KeyHold hold, boolean isPlaced) implements Single {}

    /**
     * Destroys all versions after a delay, and replaces an earlier schedule. Only an operator may shorten that.
     *
     * @param disables whether to place {@link KeyHold#DELETION}; otherwise the key works as before until then
     * @param isPurgeable whether {@link Purge} may end the waiting period
     */
    record ScheduleDeletion(long delayMillis, boolean disables, boolean isPurgeable) implements Single {
        public ScheduleDeletion(long delayMillis, boolean disables) {
            this(delayMillis, disables, false);
        }
    }

    /**
     * Idempotent. Without a deletion, one that {@code disables} is refused unless the key is already disabled.
     *
     * @param isRecovery whether the deletion is purgeable. An application cancels only the kind that its interface schedules,
     *     and an operator both.
     * @param disables whether {@link KeyHold#APPLICATION} takes the place of the deletion
     */
    record CancelDeletion(boolean isRecovery, boolean disables) implements Single {
        public CancelDeletion() {
            this(false);
        }

        public CancelDeletion(boolean isRecovery) {
            this(isRecovery, false);
        }
    }

    /**
     * Applies all edits or none. Idempotent. Constraints of a version apply to the named one. The result lists the main parts
     * that it covers, oldest first.
     *
     * @param describesVersion whether texts change in the named version, rather than in the current and the staged one
     */
    record Edit(List<KeyEdit> edits, boolean describesVersion) implements Single {}

    /** Repeats an edit that a restore has undone, if it restricts the key further. Only a node may ask for it. */
    record RepeatEdit(KeyEdit edit) implements Single {}

    /**
     * Only an operator may destroy a key that waits for its deletion.
     *
     * @param allVersions false to destroy only the parts of the named version, which must not be the current one of several
     * @param erases whether nothing is kept for an undeletion. Only the token's leader chooses this, for what a setting prunes.
     */
    record Destroy(boolean allVersions, boolean erases) implements Single {
        public Destroy(boolean allVersions) {
            this(allVersions, false);
        }
    }

    /** A change of the deleted key that had the named object. Only for operators. */
    sealed interface OfDeleted extends Single {}

    /** @param name empty for the one that the key had. Refused as NAME_TAKEN if another key has that. */
    record Undelete(Optional<String> name) implements OfDeleted {}

    record Erase() implements OfDeleted {}

    /** Erases the imported value of the named version, and its copies. All else waits for the same value. Idempotent. */
    record RemoveValue() implements Single {}

    /** Destroys exactly the named object, under the rules of C_DestroyObject. */
    record DestroyObject() implements Single {}

    /** Destroys all versions of a key that waits for a {@linkplain ScheduledDeletion#isPurgeable purgeable} deletion. */
    record Purge() implements Single {}

    /** Carries out the scheduled deletion of the key. Only a node may ask for it. */
    record DestroyIfDue() implements Single {}

    /**
     * Repeats a change of state that a restore has undone, for exactly the named object. Does nothing if that is newer
     * than the backup, or cannot take the state. Only a node may ask for it.
     */
    record RepeatState(StateChange change) implements Single {}
}
