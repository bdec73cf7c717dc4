package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.Invalidation;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.List;
import java.util.Optional;

/** A message between nodes and clients. */
sealed interface Message {
    sealed interface ForRaft extends Message {}

    sealed interface ForToken extends Message {
        default SlotId slot() {
            return World.TOKEN;
        }
    }

    /** A node's request on behalf of its applications. A retry never arrives after a later request. */
    sealed interface Question extends ForToken {}

    sealed interface ForEdge extends Message {}

    sealed interface ForHost extends Message {}

    record RequestVote(long term, int candidate, int lastIndex, long lastTerm) implements ForRaft {}

    record Vote(long term, int voter, boolean granted) implements ForRaft {}

    /** @param round the round of leadership confirmation for which the response counts */
    record Append(
            long term, int leader, int previousIndex, long previousTerm, List<LogEntry> entries, int commit, long round)
            implements ForRaft {}

    record Appended(long term, int follower, boolean matches, int upTo, long round, long sinceEarlierTermsNanos)
            implements ForRaft {}

    /** @param hops remaining hops to find the leader */
    record Request(Cause cause, ClientOperation operation, int hops) implements ForToken {}

    record Renew(int node, long ask, long heldStamp) implements ForToken {}

    /** @param number identifies the grant when it is returned */
    record Grant(long ask, long term, long stamp, long number) implements ForEdge {}

    record GiveBack(int node, long term, long grant) implements ForToken {}

    record Fetch(int node, long ask, ApplicationId application, ObjectHandle key) implements ForToken {}

    record Fetched(long ask, long term, long stamp, Optional<KeyEntry> entry) implements ForEdge {}

    record Revoke(int leader, long term, Revocation taken) implements ForEdge {}

    /** @param key the fingerprint of its value */
    record Reserve(int node, long ask, Octets key) implements ForToken {}

    record Reserved(long ask, long first, long count) implements ForEdge {}

    record ReservedForAnyKey(long ask, long count, List<Octets> exhausted) implements ForEdge {}

    record ReserveUses(int node, BlockRequest request) implements ForToken {}

    record UsesReserved(BlockRequest request, long size) implements ForEdge {}

    record Confirm(int node, long stamp, long settledStamp) implements ForToken {}

    record Settled(long stamp) implements ForEdge {}

    sealed interface ForSearchHolder extends ForEdge {}

    /** @param label see {@link SearchModel#template} */
    record Search(ApplicationId application, int label) implements ForSearchHolder {}

    record LeaseSearch(int node, long ask, Search search, boolean needsLease, boolean wantsToCache)
            implements ForToken {}

    record Searched(long ask, List<ObjectHandle> objects, Optional<SearchGrant> grant) implements ForSearchHolder {}

    record Invalidate(int leader, Invalidation invalidation) implements ForSearchHolder {}

    record ConfirmInvalidation(int node, long term, long version) implements ForToken {}

    record Sign(ApplicationId application, ObjectHandle key) implements ForEdge {}

    record Encrypt(Octets key, int times) implements ForEdge {}

    /** A roaming application's request to the node that it is connected to. */
    record Call(RoamingCall call) implements ForHost {}

    /** To a roaming application, from a node. */
    record CallAnswer(
            RoamingCall call,
            int node,
            String incarnation,
            Reply reply,
            Optional<Receipt> receipt,
            Optional<CommittedVersion> committed)
            implements Message {}

    /** A roaming application's request, relayed by its node. */
    record Relayed(SlotId slot, int node, long ask, Request request) implements Question {}

    /** @param session empty for any that the application has */
    record Attach(
            SlotId slot,
            int node,
            long ask,
            ApplicationId application,
            Optional<SessionHandle> session,
            String residency)
            implements Question {}

    record Detach(SlotId slot, int node, long ask, ApplicationId application, String residency, boolean forGood)
            implements Question {}

    record ReadLogin(SlotId slot, int node, long ask, ApplicationId application) implements Question {}

    /** Asks for the index that a replica must reach to have all writes acknowledged so far. */
    record Barrier(int node, long ask) implements Question {}

    /** A session's write, which only a leader can propose. */
    record Forwarded(int node, long ask, LogEntry.Write write) implements Message {}

    /** A leader's answer to a {@link Question}. */
    sealed interface Told extends ForHost {
        long ask();
    }

    record Replied(long ask, Reply reply) implements Told {}

    record Attached(long ask, boolean readWrite, List<SessionHandle> all) implements Told {}

    record Login(long ask, boolean isUser) implements Told {}

    record Reached(long ask, int applied) implements Told {}

    record Written(long ask, boolean accepted) implements Told {}

    /** To a client. */
    record Answer(RequestId request, Reply reply) implements Message {}
}
