package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.Restriction;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A change of a token. It is persisted and replicated before it is acknowledged. */
public sealed interface TokenEvent {
    /**
     * The request that caused an event.
     *
     * @param oldestUnanswered the application's results below this number may be evicted
     * @param content the digest of the request, if it has one
     */
    record Cause(RequestId request, long oldestUnanswered, Optional<Octets> content) {
        /** A request without a content digest. */
        public Cause(RequestId request, long oldestUnanswered) {
            this(request, oldestUnanswered, Optional.empty());
        }
    }

    /** Removes all earlier objects and logins, and the user PIN. */
    record TokenInitialized(Cause cause, String label, String serial, WrappedSecret soPin) implements TokenEvent {}

    /**
     * Persisted before the PIN is checked.
     */
    record PinTryCounted(Cause cause, Role role, int limit) implements TokenEvent {}

    record PinTryFailed(Cause cause) implements TokenEvent {}

    /** The PIN was correct, so the attempt is cleared, but the operation was no longer possible. */
    record PinProved(Cause cause, Role role, Fault refusal) implements TokenEvent {}

    /** A correct PIN resets its counter. A login without a PIN does not. */
    record LoggedIn(Cause cause, Role role, Octets loginKey, boolean isWithoutPin) implements TokenEvent {}

    /** As {@link LoggedIn}, for one use of a key. */
    record LoggedInForUse(Cause cause, SessionHandle session, ObjectHandle key, long use, long atMillis)
            implements TokenEvent {}

    /** @param input a digest of what the key was used on */
    record LoginSpent(ApplicationId application, long use, Octets input) implements TokenEvent {}

    /** A key required the user PIN, which is locked, so the application is logged out (PKCS#11 3.2, section 4.10). */
    record LockedOut(Cause cause) implements TokenEvent {}

    record LoggedOut(Cause cause) implements TokenEvent {}

    record PinSet(Cause cause, Role role, WrappedSecret wrapped) implements TokenEvent {}

    /** @param isAfterPin whether the request has proved its user PIN, which resets the counter and records a result */
    record UnattendedChanged(Cause cause, UnattendedChange change, boolean isAfterPin) implements TokenEvent {}

    /**
     * An operator has reset the failed attempts of a PIN.
     *
     * @param by the operator's request
     */
    record PinUnlocked(Role role, RequestId by) implements TokenEvent {}

    /**
     * An operator has destroyed the token; the slot is as if it had never been initialised.
     *
     * @param by the operator's request
     */
    record TokenBlanked(RequestId by) implements TokenEvent {}

    /** The token keeps its slot and all that it has, but nobody can use it. */
    record TokenDeleted(TokenDeletion deletion) implements TokenEvent {}

    /** @param by the operator's request */
    record TokenUndeleted(RequestId by) implements TokenEvent {}

    /**
     * An operator has set the label, the minimum length of new PINs and the policy.
     *
     * @param minPinBytes 0 if the token has no minimum of its own
     */
    record TokenConfigured(String label, int minPinBytes, TokenPolicy policy, RequestId by) implements TokenEvent {}

    /** The next session gets the number after {@code counter}; see {@link SessionNumbering}. */
    record SessionsRenumbered(long counter) implements TokenEvent {}

    record SessionOpened(Cause cause, SessionHandle session, boolean readWrite, String node) implements TokenEvent {}

    record SessionClosed(Cause cause, SessionHandle session) implements TokenEvent {}

    record AllSessionsClosed(Cause cause) implements TokenEvent {}

    record ApplicationAttached(ApplicationId application, String node) implements TokenEvent {}

    record ApplicationDetached(ApplicationId application, String node) implements TokenEvent {}

    /** @param by the operator's request */
    record ApplicationEvicted(ApplicationId application, RequestId by) implements TokenEvent {}

    /**
     * @param application the owner of the session
     * @param by the operator's request
     */
    record SessionEvicted(ApplicationId application, SessionHandle session, RequestId by) implements TokenEvent {}

    /**
     * One node has reserved {@code count} encryptions with a key, starting at number {@code first} (0-based).
     *
     * @param key the fingerprint of the key's value
     */
    record EncryptionsReserved(Octets key, long first, long count) implements TokenEvent {}

    /** @param cause empty without a session */
    record ObjectsCreated(Optional<Cause> cause, List<StoredObject> objects, UserAndTime by) implements TokenEvent {}

    record UsesReported(UsageReport report) implements TokenEvent {}

    /**
     * An operator restores a token backup.
     *
     * @param by the operator's request, the same in all steps
     */
    record Restoring(RequestId by, RestoreStep step) implements TokenEvent {}

    record ObjectChanged(Cause cause, StoredObject object) implements TokenEvent {}

    record ObjectDestroyed(Cause cause, ObjectHandle object) implements TokenEvent {}

    /**
     * Data sealed under a former cluster key was resealed under the current one. Nothing else changes. An empty event
     * requests a snapshot.
     *
     * @param loginKey empty if it is unchanged
     * @param unattendedKey empty if {@link UnattendedState#dataKey} is unchanged
     */
    record Resealed(List<StoredObject> objects, Optional<Octets> loginKey, Optional<Octets> unattendedKey)
            implements TokenEvent {
        public boolean isEmpty() {
            return objects.isEmpty() && loginKey.isEmpty() && unattendedKey.isEmpty();
        }
    }

    /** The family of events about keys. Each says which objects it affects, so the token actor need not tell them apart. */
    sealed interface KeyEvent extends TokenEvent {
        /** The objects that it stores or replaces. */
        default List<StoredObject> written() {
            return List.of();
        }

        default List<ObjectHandle> destroyed() {
            return List.of();
        }

        /** The objects that lease holders must drop. The event increases the stamp if there are any. */
        default List<ObjectHandle> revoked() {
            return Stream.concat(written().stream().map(StoredObject::handle), destroyed().stream())
                    .toList();
        }
    }

    /** @param revokes whether a part existed before, so that other grants may now cover it */
    record PartsRecorded(List<PartRecord> parts, boolean revokes) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return revokes ? parts.stream().map(PartRecord::part).toList() : List.of();
        }
    }

    /** A key, one of its versions, or its certificates were destroyed. */
    record PartsDestroyed(List<ObjectHandle> objects) implements KeyEvent {
        @Override
        public List<ObjectHandle> destroyed() {
            return objects;
        }
    }

    /** Objects were deleted, and can be brought back. */
    record ObjectsDeleted(Deletion deletion) implements KeyEvent {
        @Override
        public List<ObjectHandle> destroyed() {
            return deletion.objects();
        }
    }

    /**
     * The objects of some deletions are back, with what was recorded about them.
     *
     * @param epoch see {@link io.craton.hsm.core.limit.LimitLedger#epoch}
     */
    record ObjectsUndeleted(List<ObjectHandle> objects, long epoch) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return objects;
        }
    }

    /** @param isUrgent false if they only make room, so that their records may stay until the next snapshot */
    record DeletionsErased(List<ObjectHandle> deletions, boolean isUrgent) implements KeyEvent {}

    /** @param inheritsFrom objects whose restrictions the copy takes over, but does not follow */
    record CopyLinked(ObjectHandle copy, ObjectHandle original, List<ObjectHandle> inheritsFrom) implements KeyEvent {}

    /** See {@link io.craton.hsm.core.key.KeyLifecycles#withHeirOf}. */
    record OriginalReplaced(ObjectHandle original) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return List.of(original);
        }
    }

    /** Follows the events that have changed the restrictions of these objects. */
    record AuthorsRecorded(List<ObjectHandle> objects, List<Restriction.Author> authors) implements KeyEvent {}

    /**
     * A step of the conversion from version 1.0.0. A new token has nothing to convert.
     *
     * @param objects existing ones in their new form
     */
    record Converted(ConversionProgress progress, List<StoredObject> objects) implements KeyEvent {
        @Override
        public List<StoredObject> written() {
            return objects;
        }
    }

    /** A step of a rotation, a changed schedule, or a version that has got or lost its value.
     *
     * @param objects new objects, and existing ones with another label or value
     * @param creator of the new objects; empty if there are none
     */
    record KeyRotated(List<StoredObject> objects, List<VersionRecord> versions, Optional<UserAndTime> creator)
            implements KeyEvent {
        @Override
        public List<StoredObject> written() {
            return objects;
        }
    }

    /** Keys changed their state. A key whose recorded state forbids the change stays as it is. */
    record KeyStatesChanged(List<ObjectHandle> keys, StateChange change, StateChange.Effect effect)
            implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return keys;
        }
    }

    /** A hold was placed on existing keys or data objects, or lifted. */
    record HoldChanged(List<ObjectHandle> objects, KeyHold hold, boolean isPlaced) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return objects;
        }
    }

    /**
     * Keys or data objects got other constraints.
     *
     * @param revokes false if the objects are new
     */
    record ConstraintsChanged(List<Entry> entries, boolean revokes) implements KeyEvent {
        public record Entry(ObjectHandle object, Constraints constraints) {}

        @Override
        public List<ObjectHandle> revoked() {
            return revokes ? entries.stream().map(Entry::object).toList() : List.of();
        }
    }

    /** An application has changed a setting of the token. */
    record SettingsChanged(KeySettings settings) implements KeyEvent {}

    /** Existing objects got other attributes. */
    record AttributesChanged(List<StoredObject> objects) implements KeyEvent {
        @Override
        public List<StoredObject> written() {
            return objects;
        }
    }

    /** A client has got the value of an existing object for the first time. */
    record ObjectFetched(ObjectHandle object) implements KeyEvent {}

    /** Usage limits or their counters have changed. */
    record LimitsChanged(LimitEvent change) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return switch (change) {
                case LimitEvent.KeyUpdated it -> it.revokes() ? List.of(it.handle()) : List.of();
                case LimitEvent.Moved it -> List.of(it.from());
                case LimitEvent.EpochBegan _, LimitEvent.StatefulSigningSet _ -> List.of();
            };
        }
    }

    /** @param deletion empty if it was cancelled */
    record DeletionScheduled(ObjectHandle series, Optional<ScheduledDeletion> deletion) implements KeyEvent {
        @Override
        public List<ObjectHandle> revoked() {
            return List.of(series);
        }
    }

    /** Committed before the copy or backup is made. See {@link io.craton.hsm.core.lifecycle.DuplicatedKeys#with}. */
    record Duplicated(ObjectHandle object, boolean isBackup) implements KeyEvent {}

    /** @param device the token's device from now on; it changes only in the write that creates the token */
    record DeviceLedgerChanged(Optional<DeviceBinding> device, List<PendingKey> noted, List<String> forgotten)
            implements KeyEvent {}

    /**
     * Increases the stamp, so that nodes drop the lookups that these objects concern. The objects themselves stay cached.
     *
     * @param objects new objects with the name of an older one, and keys with another part or schedule
     */
    record KeysOutdated(List<ObjectHandle> objects) implements KeyEvent {}

    /** Ends the events of a {@link KeyCommand} in a session, and keeps its result for a retry. */
    record KeyRequestDone(Cause cause, List<ObjectHandle> objects) implements KeyEvent {}

    /**
     * Ends the events of a {@link KeyCommand} whose client has given an ID, and keeps its result for a repetition.
     *
     * @param keptFromMillis older requests may be dropped
     * @param target the part that the answer is about, unless that is a new object
     */
    record RequestRemembered(
            Octets caller,
            Octets id,
            ClientChange.Signature signature,
            long atMillis,
            long keptFromMillis,
            Optional<ObjectHandle> target,
            List<ObjectHandle> objects)
            implements KeyEvent {}
}
