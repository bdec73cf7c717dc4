package io.craton.hsm.actors.protocol;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.shard.Askable;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.UnattendedChange;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A message to a token actor. Requests may be repeated. A change is answered only after it is committed. PINs and key
 * material are sealed under the cluster key.
 */
public sealed interface TokenMessage extends ClusterMessage {
    /**
     * A message that expects a reply. The token answers with an {@code R} or with a {@link TokenReply.Refusal}.
     *
     * @param <R> the answer, which {@code TokenClient.ask} returns
     */
    sealed interface Question<R extends TokenReply> extends TokenMessage, Askable {
        @Override
        ActorRef<TokenReply> replyTo();
    }

    /** Creates a question, once for each attempt to send it. */
    @FunctionalInterface
    interface Factory<R extends TokenReply> {
        Question<R> create(ActorRef<TokenReply> replyTo);
    }

    /** A question that names the process that has caused it. */
    interface FromApplication {
        ApplicationId application();
    }

    /** A request whose result the token records, so that a retry finds it. */
    sealed interface Requested extends Question<TokenReply.Answer> {
        Cause cause();
    }

    /** A change that needs neither a key nor a PIN and goes directly to the token's state machine. */
    record Change(TokenCommand command, ActorRef<TokenReply> replyTo) implements Question<TokenReply.Answer> {}

    /** Asks the leader of a group which slots are in use. It reaches no token actor. */
    record ListSlots(ActorRef<TokenReply> replyTo) implements Question<TokenReply.Slots> {}

    record InitializeToken(Cause cause, Octets soPin, String label, ActorRef<TokenReply> replyTo)
            implements Requested {}

    /** See {@link TokenCommand.CreateToken}. */
    record CreateToken(
            Cause cause,
            String replaces,
            String label,
            int minPinBytes,
            Octets soPin,
            Octets userPin,
            boolean isUnattended,
            Optional<DeviceBinding> device,
            ActorRef<TokenReply> replyTo)
            implements Requested {}

    /** @param isOperator an operator logs in again for each request, so the leader remembers the result for a minute */
    record LogIn(
            Cause cause, SessionHandle session, Role role, Octets pin, boolean isOperator, ActorRef<TokenReply> replyTo)
            implements Requested {}

    /**
     * A context-specific login for one use of a CKA_ALWAYS_AUTHENTICATE key.
     *
     * @param use the application's number for that use
     */
    record LogInForUse(
            Cause cause, SessionHandle session, ObjectHandle key, long use, Octets pin, ActorRef<TokenReply> replyTo)
            implements Requested {}

    record SetUserPin(Cause cause, SessionHandle session, Octets pin, ActorRef<TokenReply> replyTo)
            implements Requested {}

    /** @param mayChangeShared false if the application may change only its own PIN; refused with ACTION_PROHIBITED otherwise */
    record ChangePin(
            Cause cause,
            SessionHandle session,
            Octets oldPin,
            Octets newPin,
            boolean mayChangeShared,
            ActorRef<TokenReply> replyTo)
            implements Requested {}

    /** A request that only an unattended token serves, or that makes a token unattended or attended. */
    sealed interface UnattendedRequest extends Requested {}

    /** See {@link TokenCommand.LogInWithoutPin}. */
    record LogInWithoutPin(Cause cause, SessionHandle session, ActorRef<TokenReply> replyTo)
            implements UnattendedRequest {}

    /** See {@link TokenCommand.ChangeUnattended}. */
    record SetUnattended(Cause cause, String serial, Octets userPin, boolean isUnattended, ActorRef<TokenReply> replyTo)
            implements UnattendedRequest {}

    /** See {@link TokenCommand.ChangeUnattended}. */
    record SetApplicationPin(
            Cause cause,
            String serial,
            Octets userPin,
            OwnerId owner,
            String application,
            Octets newPin,
            ActorRef<TokenReply> replyTo)
            implements UnattendedRequest {}

    /** See {@link TokenCommand.RestrictUnattended}. */
    record RestrictUnattended(Cause cause, UnattendedChange.Restriction change, ActorRef<TokenReply> replyTo)
            implements UnattendedRequest {}

    record ChangeAttributes(
            Cause cause, SessionHandle session, ObjectHandle object, Attributes changes, ActorRef<TokenReply> replyTo)
            implements Requested {}

    /**
     * One step of the restore of a token backup.
     *
     * @param event an encoded {@link io.craton.hsm.core.token.TokenEvent.Restoring}, with objects that are sealed for storage
     * @param following see {@link io.craton.hsm.core.token.TokenRestore#decide}
     */
    record RestoreToken(Octets event, ObjectHandle following, ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.Answer> {}

    record ChangeLedger(LedgerCommand command, ActorRef<TokenReply> replyTo) implements Question<TokenReply.Answer> {}

    /** A read-only request. */
    sealed interface Read<R extends TokenReply> extends Question<R> {}

    /**
     * @param application the PIN status is the one for this application, whose owner may have used up its attempts while
     *     others have not; empty for the status of all owners together
     */
    record View(Optional<ApplicationId> application, ActorRef<TokenReply> replyTo) implements Read<TokenReply.Viewed> {}

    /** Requests at most {@code limit} matching handles, starting after {@code after}. */
    record FindObjects(
            ApplicationId application,
            SessionHandle session,
            Attributes wanted,
            ObjectHandle after,
            int limit,
            ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.Matches>, FromApplication {}

    /**
     * Like {@link FindObjects}, without the objects that the application's grants hide.
     *
     * @param grants the text of each grant
     * @param showsRetired whether to include the certificates of other versions that applications do not find
     */
    record FindGranted(FindObjects search, List<String> grants, boolean showsRetired)
            implements Read<TokenReply.Matches>, FromApplication {
        @Override
        public ActorRef<TokenReply> replyTo() {
            return search.replyTo();
        }

        @Override
        public ApplicationId application() {
            return search.application();
        }
    }

    /**
     * Like {@link FindObjects}, for the first page of a search, from a node that caches searches.
     *
     * @param needsLease whether the node wants a new or renewed search lease
     * @param wantsToCache whether the node wants to cache the result
     */
    record LeaseSearch(
            ApplicationId application,
            SessionHandle session,
            Attributes wanted,
            int limit,
            String node,
            boolean needsLease,
            boolean wantsToCache,
            ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.SearchReply>, FromApplication {}

    record ReadSession(ApplicationId application, SessionHandle session, ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.SessionFacts>, FromApplication {}

    /**
     * The application continues one of its sessions on another node.
     *
     * @param node the name of the application's residency on that node
     * @param wantsAll whether the reply should list the application's sessions, of which there may be thousands
     */
    record AttachSession(
            ApplicationId application,
            SessionHandle session,
            String node,
            boolean wantsAll,
            ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.Attached>, FromApplication {}

    /**
     * The application continues on another node, with all its sessions.
     *
     * @param node the name of its residency there
     */
    record AttachApplication(ApplicationId application, String node, ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.Attached>, FromApplication {}

    /**
     * Requests an object and, if the node has none, a lease.
     *
     * @param heldStamp the stamp up to which the node has applied revocations
     */
    record LeaseObject(
            ApplicationId application,
            SessionHandle session,
            ObjectHandle object,
            String node,
            boolean needsLease,
            long heldStamp,
            ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.LeasedObject>, FromApplication {}

    /** Requests the material of a CKA_ALWAYS_AUTHENTICATE key for the use that the PIN was entered for. */
    record LendKey(
            ApplicationId application, SessionHandle session, ObjectHandle key, long use, ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.LeasedObject>, FromApplication {}

    /** @param incarnation identifies the node's running process, which keeps its applications from being detached */
    record RenewLease(String node, String incarnation, long heldStamp, ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.Renewed> {}

    /**
     * Releases all leases granted to the node up to {@code grant}.
     *
     * @param grant the number of the latest grant that the node knows
     */
    record GiveBackLease(String node, long term, long grant, ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.Answer> {}

    /** Answered when no node can use the key as it was before. */
    record ChangeKey(KeyCommand command, Optional<ClientChange> client, ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.KeyDone> {
        /** For a request without an ID. */
        public ChangeKey(KeyCommand command, ActorRef<TokenReply> replyTo) {
            this(command, Optional.empty(), replyTo);
        }
    }

    record AskAboutKeys(Requester by, KeyQuestion query, ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.KeysRead> {}

    /** Answered with {@link TokenReply.LookedUp} if a session finds one key, and otherwise like its {@link #plain} form. */
    record LookUp(Requester by, KeyQuestion query, ActorRef<TokenReply> replyTo) implements Read<TokenReply.KeyReply> {
        public AskAboutKeys plain() {
            return new AskAboutKeys(by, query, replyTo);
        }
    }

    /**
     * Requests a block of AES-GCM encryptions.
     *
     * @param key the fingerprint of the key's value
     */
    record ReserveEncryptions(Octets key, ActorRef<TokenReply> replyTo) implements Question<TokenReply.Reservation> {}

    /** Requests a lease and the recorded state of a key, which need not exist any more. */
    record LeaseKeyState(ObjectHandle key, String node, long heldStamp, ActorRef<TokenReply> replyTo)
            implements Read<TokenReply.LeasedKeyState> {}

    /** Refused with USER_NOT_LOGGED_IN if the token will never need this login secret again. */
    record NeedsLoginSecret(Octets digest, ActorRef<TokenReply> replyTo) implements Question<TokenReply.Answer> {}

    /** A request about the usage limits of a key. */
    sealed interface LimitRequest<R extends TokenReply> extends Question<R> {}

    /** Requests a block of uses, and returns the previous one. It must be repeated until it is answered. */
    record ReserveUses(BlockRequest request, ActorRef<TokenReply> replyTo)
            implements LimitRequest<TokenReply.UsesReserved> {}

    /** Requests the index of an unused one-time key of a stateful key. */
    record TakeIndex(ObjectHandle key, ActorRef<TokenReply> replyTo) implements LimitRequest<TokenReply.IndexTaken> {}

    /** Requests the counters, including all uses that reachable nodes have completed before. */
    record ReadLimits(ObjectHandle key, ActorRef<TokenReply> replyTo) implements LimitRequest<TokenReply.Limits> {}

    /** Reads whether stateful keys may sign, after an operator's change if there is one. */
    record StatefulSigning(Optional<Boolean> change, ActorRef<TokenReply> replyTo)
            implements LimitRequest<TokenReply.StatefulSigningIs> {}

    /** A read-only request from an operator. */
    sealed interface Administrative<R extends TokenReply> extends Read<R> {}

    record DescribeToken(ActorRef<TokenReply> replyTo) implements Administrative<TokenReply.Described> {}

    /** Requests a page of the device ledger. */
    record ReadLedger(DeviceBinding device, String after, ActorRef<TokenReply> replyTo)
            implements Administrative<TokenReply.LedgerRead> {}

    record InspectToken(ActorRef<TokenReply> replyTo) implements Administrative<TokenReply.Inspected> {}

    /** Requests at most {@code limit} applications, starting after {@code after}. */
    record ListApplications(Optional<ApplicationId> after, int limit, ActorRef<TokenReply> replyTo)
            implements Administrative<TokenReply.Applications> {}

    /** Requests at most {@code limit} sessions of one or all applications, starting after {@code after}. */
    record ListSessions(
            Optional<ApplicationId> application, SessionHandle after, int limit, ActorRef<TokenReply> replyTo)
            implements Administrative<TokenReply.Sessions> {}

    /**
     * Requests the statistics of objects.
     *
     * @param withHistory false to leave out the daily counts and recent users
     */
    record ReadStatistics(List<ObjectHandle> keys, boolean withHistory, ActorRef<TokenReply> replyTo)
            implements Administrative<TokenReply.Statistics> {
        /** The reply must fit in one message even with the longest names. */
        public static int maxKeys(boolean withHistory) {
            return withHistory ? 128 : 768;
        }
    }

    /**
     * Requests the most used keys and the most active users.
     *
     * @param firstDay in UTC, counted from the epoch
     */
    record ReadBusiest(int firstDay, int limit, ActorRef<TokenReply> replyTo)
            implements Administrative<TokenReply.Busiest> {}

    /**
     * Reseals the token's state under the active cluster key.
     *
     * @param thenSnapshot whether the token's journal needs a snapshot to get rid of old records
     * @param sessions sessions whose journals have old records; those that have ended are deleted
     */
    record Reseal(boolean thenSnapshot, List<SessionHandle> sessions, ActorRef<TokenReply> replyTo)
            implements Question<TokenReply.Resealed> {
        /** Further sessions are sent in the next request. */
        public static final int MAX_SESSIONS = 4_096;
    }

    /**
     * The node has applied all revocations up to {@code stamp}.
     *
     * @param settledStamp the stamp up to which a leader has told it that revocations have taken effect everywhere
     */
    record ConfirmRevocation(String node, long stamp, long settledStamp) implements TokenMessage {}

    /** The node has applied all invalidations of cached searches up to {@code version}. */
    record ConfirmInvalidation(String node, long term, long version) implements TokenMessage {}

    /** A task of the actor for itself. It never leaves the node. */
    record Internal(Runnable task) implements TokenMessage {}
}
