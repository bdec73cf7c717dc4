package io.craton.hsm.actors.protocol;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.usage.KeyStatistics;
import java.util.List;
import java.util.Optional;

/** A reply from a token actor. Each {@link TokenMessage.Question} names the one that answers it. */
public sealed interface TokenReply extends ClusterMessage {

    record Answer(Result result) implements TokenReply {}

    record Refusal(Fault fault, Optional<Reason> reason) implements TokenReply {
        public Refusal(Fault fault) {
            this(fault, Optional.empty());
        }

        public Refusal(Decision.Refused<?> decision) {
            this(decision.fault(), decision.reason());
        }
    }

    /** @param first the reply to the earlier attempt that executed the request */
    record Repeated(TokenReply first) implements TokenReply {}

    /** The slots of a group that may hold a token. */
    record Slots(List<SlotId> slots) implements TokenReply {}

    /** The reply to the opening of a session, if the token keeps its keys in a device. */
    record InDevice(DeviceBinding device, TokenReply reply) implements TokenReply {}

    record LedgerRead(DeviceLedger.Page page) implements TokenReply {}

    record Viewed(TokenView view) implements TokenReply {}

    /** An answer to the first page of a search from a node that caches searches. */
    sealed interface SearchReply extends TokenReply {}

    /** An answer to one step of a search. */
    sealed interface Matches extends SearchReply {
        List<ObjectHandle> objects();
    }

    /** A page of positions, as in {@code FoundObjects}. A page shorter than requested is the last. */
    record Found(List<ObjectHandle> objects) implements Matches {}

    /** Like {@link Found}, with the conditions under which the node may use and cache the handles. */
    record LeasedSearch(List<ObjectHandle> objects, SearchGrant grant) implements SearchReply {}

    /** The positions that one step of a long search has found. The next step begins after the handle {@code reached}. */
    record FoundSoFar(List<ObjectHandle> objects, ObjectHandle reached) implements Matches {}

    record SessionFacts(boolean readWrite, Optional<Role> login, long term, long stamp) implements TokenReply {}

    /** @param sessions all of the application's sessions in this slot, on any node */
    record Attached(SessionFacts facts, List<SessionHandle> sessions, Optional<DeviceBinding> device)
            implements TokenReply {}

    /**
     * An object as it was at {@code stamp}.
     *
     * @param granted whether a lease comes with it; without one it may be used only under a lease of this term and stamp
     * @param material sealed under the cluster key, bound to the object's uid
     * @param holders the keys whose grants also cover it, if it is a public key or certificate
     * @param login of the application that asked
     * @param missed comes with a lease; see {@link Renewed}
     */
    record LeasedObject(
            ObjectHandle object,
            boolean granted,
            Octets uid,
            Attributes attributes,
            VersionConstraints constraints,
            boolean isDeletionProtected,
            ObjectHandle limitHolder,
            Optional<SealedMaterial> material,
            List<ObjectHandle> holders,
            Optional<Role> login,
            long term,
            long stamp,
            List<Revocation> missed)
            implements TokenReply {}

    /** The state of a key that a session has copied, at {@code stamp}, and whether it has usage limits, with a lease. */
    record LeasedKeyState(
            ObjectHandle key, KeyValidity validity, boolean isLimited, long term, long stamp, List<Revocation> missed)
            implements TokenReply {}

    record Described(TokenDescription token) implements TokenReply {}

    /** In the order of the request. */
    record Statistics(List<KeyStatistics> keys) implements TokenReply {}

    record Busiest(TokenUsage usage) implements TokenReply {}

    /** @param change has only its report if the command was refused */
    record KeyDone(KeyChangeResult change, Optional<Refusal> refusal) implements TokenReply {}

    /** An answer to a question about keys. */
    sealed interface KeyReply extends TokenReply {
        KeyQuestion.Answer answer();
    }

    record KeysRead(KeyQuestion.Answer answer) implements KeyReply {}

    /**
     * Sent without a leadership check, so the answer is valid only under a lease that covers the object.
     *
     * @param marks a revocation with one of them ends the answer
     * @param validMillis the time until a date of one of its keys passes
     */
    record LookedUp(KeyQuestion.Answer answer, LeasedObject object, List<Long> marks, long validMillis)
            implements KeyReply {}

    record Inspected(TokenDetails token) implements TokenReply {}

    record Applications(List<ApplicationView> applications, boolean isLast) implements TokenReply {}

    record Sessions(List<SessionEntry> sessions, boolean isLast) implements TokenReply {}

    /** @param left 0 only if no object or data key of the token is under a former cluster key */
    record Resealed(long left) implements TokenReply {}

    /** A block of AES-GCM encryptions. */
    sealed interface Reservation extends TokenReply {}

    /** @param count the number of AES-GCM encryptions granted to the node */
    record Reserved(long count) implements Reservation {}

    /**
     * @param count the number of AES-GCM encryptions granted to the node for each key
     * @param exhausted the fingerprints of the keys that are excluded
     */
    record ReservedForAnyKey(long count, List<Octets> exhausted) implements Reservation {}

    /**
     * The token has counted the node's former block.
     *
     * @param size of the new block; if it is 0 and there is no refusal, the node may ask again
     * @param validMillis the time until the block's day ends
     */
    record UsesReserved(long size, long validMillis, Optional<Fault> refusal) implements TokenReply {}

    record IndexTaken(long index) implements TokenReply {}

    record StatefulSigningIs(boolean isOn) implements TokenReply {}

    record Limits(LimitStatus status) implements TokenReply {}

    /**
     * @param grant identifies the grant when the lease is released
     * @param missed the revocations since the stamp in the request; empty if the leader no longer knows them all
     */
    record Renewed(long term, long stamp, long grant, TokenPolicy policy, List<Revocation> missed)
            implements TokenReply {}
}
