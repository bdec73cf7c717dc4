package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A command for a token. Random bytes, sealed blobs and the outcome of a PIN check are part of the command, because the
 * state machine has no key, clock or randomness.
 */
public sealed interface TokenCommand {
    /** Commands that a client retries under the same request. */
    sealed interface Requested extends TokenCommand {
        Cause cause();

        default ApplicationId application() {
            return cause().request().application();
        }
    }

    /**
     * Initialises the token.
     *
     * @param blank true if the sender found the token blank and checked no SO PIN; false if it verified the SO PIN
     */
    record InitializeToken(Cause cause, boolean blank, String label, String serial, WrappedSecret soPin)
            implements Requested {}

    /**
     * Counts an attempt before the PIN is checked. Refused if the PIN is not set, or is locked for everyone or for this
     * application's owner.
     *
     * @param limit the leader's setting; see {@link PinRecord#limit}
     */
    record CountPinTry(Cause cause, PinUse use, int limit) implements Requested {}

    /** The PIN was wrong. */
    record FailPinTry(Cause cause) implements Requested {}

    /** The PIN was right: log the application in. */
    record LogIn(Cause cause, SessionHandle session, Role role, Octets loginKey) implements Requested {}

    /** Logs the application in as the user. Refused with USER_NOT_LOGGED_IN unless the token is unattended. */
    record LogInWithoutPin(Cause cause, SessionHandle session, Octets loginKey) implements Requested {}

    /**
     * An operator's change, after the user PIN was verified. Refused with ACTION_PROHIBITED if the token has another
     * serial number or must be unattended for this change, and with DEVICE_MEMORY if it has too many application PINs.
     */
    record ChangeUnattended(Cause cause, String serial, UnattendedChange change) implements Requested {}

    /** As {@link ChangeUnattended}, without a PIN. Idempotent. */
    record RestrictUnattended(UnattendedChange.Restriction change, RequestId by) implements TokenCommand {}

    /**
     * The user PIN was correct: allows one use of a key that requires the PIN each time.
     *
     * @param use the number that the application gave this use
     */
    record LogInForUse(Cause cause, SessionHandle session, ObjectHandle key, long use, long atMillis)
            implements Requested {}

    /**
     * A key that requires the PIN each time was used. The result may be returned only if this command is accepted.
     * Repeating it with the same input has no effect.
     *
     * @param input a digest of the whole input of the operation
     */
    record SpendLogin(
            ApplicationId application, SessionHandle session, ObjectHandle key, long use, Octets input, long atMillis)
            implements TokenCommand {}

    record LogOut(Cause cause, SessionHandle session) implements Requested {}

    /** The SO sets the user's PIN (C_InitPIN). */
    record SetUserPin(Cause cause, SessionHandle session, WrappedSecret wrapped) implements Requested {}

    /** Changes the caller's own PIN (C_SetPIN), after the old PIN was verified. */
    record ChangePin(Cause cause, SessionHandle session, Role role, WrappedSecret wrapped) implements Requested {}

    record OpenSession(Cause cause, boolean readWrite, String node) implements Requested {}

    record CloseSession(Cause cause, SessionHandle session) implements Requested {}

    record CloseAllSessions(Cause cause) implements Requested {}

    /**
     * A node closes a session that was parked and not reused. Idempotent.
     *
     * @param by the request that parked it, whose result the application no longer needs
     */
    record CloseParkedSession(SessionHandle session, RequestId by) implements TokenCommand {}

    /** An application has connected to another node. Refused unless it owns the session. */
    record Attach(ApplicationId application, SessionHandle session, String node) implements TokenCommand {}

    /** The application has no connection to the node any more. */
    record Detach(ApplicationId application, String node) implements TokenCommand {}

    /** The application has ended on all nodes. {@code node} was its last one. */
    record End(ApplicationId application, String node) implements TokenCommand {}

    /**
     * An operator removes an application from the token, with its sessions, login and recorded results. Idempotent.
     *
     * @param by the operator's request, for auditing
     */
    record EvictApplication(ApplicationId application, RequestId by) implements TokenCommand {}

    /** An operator closes any application's session. Idempotent. */
    record EvictSession(SessionHandle session, RequestId by) implements TokenCommand {}

    /**
     * An operator unlocks a PIN, and with the user PIN also the PINs of applications. Idempotent.
     *
     * @param by the operator's request, for auditing
     */
    record UnlockPin(Role role, RequestId by) implements TokenCommand {}

    /**
     * An operator destroys the token and all its contents, so that it can be initialised without its SO PIN. Refused
     * while it has sessions. Idempotent.
     *
     * @param serial the serial number of the token to destroy, so that a late retry cannot destroy a newly initialised
     *     token
     * @param by the operator's request, for auditing
     */
    record BlankToken(String serial, RequestId by) implements TokenCommand {}

    /** The commands that follow the rules about keys. */
    sealed interface OfObjects extends TokenCommand {}

    /** An operator's deletion of the token with this serial number, or what follows it. Idempotent. */
    sealed interface OfDeletion extends TokenCommand {
        String serial();
    }

    /** As {@link BlankToken}, but a token that has objects can be brought back. */
    record DeleteToken(String serial, TokenDeletion deletion) implements OfDeletion {}

    record UndeleteToken(String serial, String label, RequestId by) implements OfDeletion {}

    /** Erases a deleted token before its time. */
    record PurgeToken(String serial, RequestId by) implements OfDeletion {}

    /**
     * An operator creates a token with both PINs. Refused with ACTION_PROHIBITED if the slot does not hold what the
     * operator expects.
     *
     * @param replaces the serial number of the token to destroy; empty if the slot must be empty
     * @param minPinBytes 0 if the token has no minimum of its own
     */
    record CreateToken(
            Cause cause,
            String replaces,
            String label,
            String serial,
            int minPinBytes,
            WrappedSecret soPin,
            WrappedSecret userPin,
            Optional<Octets> unattendedKey,
            Optional<DeviceBinding> device)
            implements Requested {}

    /**
     * An operator changes the settings of the token with this serial number. Idempotent.
     *
     * @param label empty to keep it
     * @param minPinBytes 0 to keep it
     */
    record ConfigureToken(String serial, String label, int minPinBytes, TokenPolicy.Change policy, RequestId by)
            implements TokenCommand {
        /** Changes only the policy. */
        public ConfigureToken(String serial, TokenPolicy.Change policy, RequestId by) {
            this(serial, "", 0, policy, by);
        }
    }

    /**
     * Reserves AES-GCM encryptions for a node. Refused with KEY_EXHAUSTED once the key has reached its limit, which is
     * permanent.
     *
     * @param key the fingerprint of the key's value
     * @param limit the maximum number of encryptions with one key
     */
    record ReserveEncryptions(Octets key, long limit) implements TokenCommand {}

    /** Returns the result of the request if it was executed before, and otherwise an empty result. Changes nothing. */
    record FindResult(Cause cause) implements Requested {}

    /**
     * Creates token objects, and records which keys they are parts of.
     *
     * @param grants of the creator, as in {@link Requester}; they decide which existing keys the objects may join
     */
    record CreateObjects(
            Cause cause, SessionHandle session, List<NewObject> objects, UserAndTime by, List<String> grants)
            implements Requested, OfObjects {
        /** A creation that joins only the keys of the same creator. */
        public CreateObjects(Cause cause, SessionHandle session, List<NewObject> objects, UserAndTime by) {
            this(cause, session, objects, by, List.of());
        }

        /** The command with its objects in another sealed form. */
        public CreateObjects resealed(UnaryOperator<NewObject> reseal) {
            return new CreateObjects(
                    cause, session, objects.stream().map(reseal).toList(), by, grants);
        }
    }

    /** Changes a key at the leader's time. */
    record ChangeKey(KeyCommand command, Optional<ClientChange> client, KeyClock clock) implements OfObjects {
        /** For a request without an ID. */
        public ChangeKey(KeyCommand command, KeyClock clock) {
            this(command, Optional.empty(), clock);
        }
    }

    /**
     * Announces a copy of a key, or a token backup up to an object. Idempotent. Refused with OBJECT_HANDLE_INVALID for a
     * copy of nothing.
     */
    record Duplicate(ObjectHandle object, boolean isBackup) implements OfObjects {}

    /** Adds a node's counts to the key statistics. Idempotent. */
    record ReportUses(UsageReport report) implements OfObjects {}

    record ChangeObject(Cause cause, SessionHandle session, StoredObject object) implements Requested, OfObjects {}

    record DestroyObject(Cause cause, SessionHandle session, ObjectHandle object, UserAndTime by)
            implements Requested, OfObjects {}

    /** The purpose of a PIN check. */
    sealed interface PinUse {
        record ForLogin(SessionHandle session, Role role) implements PinUse {}

        /** One use of a key that requires the PIN each time. */
        record ForUse(SessionHandle session) implements PinUse {}

        /** @param role the role whose PIN changes: the one that was logged in when the request arrived */
        record ForChange(SessionHandle session, Role role) implements PinUse {}

        record ForInitialization() implements PinUse {}

        /** An operator proves the user PIN for a {@link ChangeUnattended}, without a session. */
        record ForUnattended() implements PinUse {}
    }
}
