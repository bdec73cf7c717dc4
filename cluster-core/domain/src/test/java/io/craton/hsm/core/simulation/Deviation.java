package io.craton.hsm.core.simulation;

import io.craton.hsm.core.simulation.World.Workload;
import java.util.stream.Stream;

/** Deliberate bugs in the protocol. Each must violate an invariant for some seed. */
enum Deviation {
    /** The leader grants a lease without confirming its leadership. */
    GRANT_WITHOUT_CONFIRMATION(134),
    /** The leader confirms that its node leads, but not in which term. */
    CONFIRMATION_OF_ANOTHER_TERM(1443),
    /** A grant counts as confirmation of its stamp, although it may never arrive. */
    GRANT_COUNTS_AS_CONFIRMATION(247),
    /** A new leader ignores the leases of its predecessor. */
    NO_QUIET_PERIOD(10),
    /** The voters do not remember that they have just answered an earlier leader. */
    SUPPORT_FORGOTTEN(55),
    /** A restarted token ignores the leases that its predecessor granted in the same term. */
    RESTART_TAKEN_FOR_A_NEW_TERM(46),
    /** A signature is returned without rechecking the lease and the entry. */
    NO_CHECK_AFTER_THE_OPERATION(5),
    /** The holder counts its lease from the answer. */
    LEASE_COUNTED_FROM_THE_REPLY(191),
    /** The grant carries the stamp that was current when the request came, not when it is granted. */
    GRANT_OF_AN_OLD_STAMP(412),
    /** A revocation does not wait for the leases that were granted while it was being written. */
    GRANT_DURING_A_WRITE_OVERLOOKED(52),
    /** A late entry is cached regardless of what happened since it was read. */
    ENTRY_CACHED_UNSEEN(12),
    /** A revoking change is acknowledged as soon as it is committed. */
    ANSWER_WITHOUT_SETTLING(7),
    /** A retry is answered at once from the recorded results. */
    REPEAT_ANSWERED_AT_ONCE(562),
    /** A holder that has returned its lease accepts a grant that it requested earlier. */
    GRANT_TAKEN_AFTER_GIVING_BACK(3442),
    /** Returning a lease also cancels later grants. */
    GIVEN_BACK_WHATEVER_WAS_GRANTED(319),
    /** A leader reveals a revocation before it is settled. */
    LOSS_SHOWN_BEFORE_SETTLED(47),
    /** A new leader treats all earlier revocations as settled. */
    EARLIER_LOSS_TAKEN_FOR_SETTLED(601),
    /** Nodes are told that a revocation is settled as soon as it is committed. */
    SETTLED_TOLD_TOO_SOON(6),
    /** Clocks differ by more than the margin. */
    CLOCKS_BEYOND_THE_MARGIN(423),
    /** The journal accepts writes from the copies of former leaders if the sequence number fits. */
    NO_TERM_FENCE(213),
    /** The journal accepts any sequence number. */
    NO_SEQUENCE_FENCE(26),
    /** A peer acknowledges an entry before it is on disk. */
    ACKNOWLEDGED_BEFORE_SYNC(379),
    /** A node uses a reservation of encryptions before it is committed. */
    RESERVED_BEFORE_COMMITTED(43),
    /** A node uses a shared block of encryptions for a key that the block excludes. */
    EXHAUSTED_KEY_USES_SHARED_BLOCK(291),
    /** A PIN is checked before the attempt is recorded. */
    PIN_CHECKED_BEFORE_COUNTED(1),

    /** A token's message to itself needs room in the queue, as in a bounded mailbox. */
    OWN_MESSAGE_DROPPED_WHEN_FULL(2),
    /** The leader grants a search lease without confirming its leadership. */
    SEARCH_LEASE_WITHOUT_CONFIRMATION(Workload.SEARCHES, 15),
    /** The holder counts its search lease from the answer. */
    SEARCH_LEASE_COUNTED_FROM_THE_REPLY(Workload.SEARCHES, 5),
    /** The leader grants a lease for a search while it writes a change that affects it. */
    SEARCH_LEASE_DURING_A_WRITE(Workload.SEARCHES, 3),
    /** A restarted token grants search leases although the last write of its predecessor may still be committed. */
    SEARCH_LEASE_AFTER_A_FAILED_WRITE(Workload.SEARCHES, 14),
    /** A new leader changes objects while the search leases of its predecessor are valid. */
    EARLIER_SEARCH_LEASES_IGNORED(Workload.SEARCHES, 63),
    /** A change is written as soon as its invalidations are sent. */
    WRITTEN_BEFORE_INVALIDATED(Workload.SEARCHES, 9),
    /** A result is cached although its invalidation has overtaken it. */
    OVERTAKEN_RESULT_CACHED(Workload.SEARCHES, 12),
    /** A result that came without a leadership check is returned although no lease covers it. */
    UNCONFIRMED_RESULT_USED_WITHOUT_A_LEASE(Workload.SEARCHES, 8),
    /** As with key leases, a creation notifies no node. */
    CREATION_INVALIDATES_NOTHING(Workload.SEARCHES, 1),
    /** As with key leases, a login waits for no node. */
    LOGIN_INVALIDATES_NOTHING(Workload.SEARCHES, 9),

    /** A suspension is acknowledged at once if the key is already suspended, although that may not be settled. */
    SUSPENDED_KEY_ANSWERED_AT_ONCE(Workload.LIFECYCLE, 162),
    /** A rotation replaces whichever version is current, and not the one that the request names. */
    ANY_CURRENT_VERSION_ROTATED(Workload.LIFECYCLE, 1),
    /** A node goes on using a block of uses that it got before the limit was lowered. */
    BLOCK_OUTLIVES_ITS_LIMIT(Workload.LIFECYCLE, 5),

    /** A node parks a session that still has objects. */
    PARKED_WITH_OBJECTS(Workload.REQUESTS, 8),
    /** The client parks and resumes a session although a request in it may still take effect. */
    PARKED_AFTER_A_DISRUPTION(Workload.REQUESTS, 188),
    /** The client leaves parked sessions open when the application closes its last session. */
    PARKED_OUTLIVES_THE_LAST_SESSION(Workload.REQUESTS, 8),
    /** The client uses a parked session although the node has not confirmed that it no longer expires. */
    UNANSWERED_RESUME_TRUSTED(Workload.REQUESTS, 21),

    /** A node ignores how often the application has moved. */
    MOVES_IGNORED(Workload.MOVES, 3),
    /** The client does not count a late answer from a node it has left as a move. */
    LATE_ANSWER_IS_NO_MOVE(Workload.MOVES, 40),
    /** The second answer to one request to open a session resets the session. */
    OPENED_AGAIN_AFRESH(Workload.MOVES, 236),
    /** A node forgets a session whose copy has stopped, although the application may still have it. */
    STOPPED_TAKEN_FOR_ENDED(Workload.MOVES, 78),
    /** A session that is closed during its lookup is still taken over. */
    ENDED_SESSION_BROUGHT_BACK(Workload.MOVES, 10989),
    /** A node assumes that every application started there. */
    SESSIONS_ELSEWHERE_UNKNOWN(Workload.MOVES, 2005),
    /** Tokens that an application has not used since it moved learn only that it has left its former node. */
    OTHER_TOKENS_NOT_TOLD(Workload.MOVES, 24),
    /** A token acknowledges an application's new node before that is committed. */
    ATTACHED_BEFORE_COMMITTED(Workload.MOVES, 349),
    /** Residencies are named after the node only, so successive ones share a name. */
    RESIDENCIES_SHARE_A_NAME(Workload.MOVES, 794),
    /** A node notifies a token only once that an application has left, even if requests are in flight. */
    LEAVE_TAKEN_ONCE(Workload.MOVES, 64),
    /** The client keeps a receipt from a node that it has left, and does not repeat the request. */
    LATE_RECEIPT_ACCEPTED(Workload.RECEIPTS, 100),
    /** The client does not present its receipts to a node that was restarted. */
    RESTART_UNNOTICED(Workload.RECEIPTS, 95),
    /** A request from before a move takes the session back, or changes it before the receipts are presented. */
    OUTDATED_REQUEST_SERVED(Workload.RECEIPTS, 70),
    /** A search shows a change whose receipt may never reach the client. */
    DOUBT_IGNORED(Workload.RECEIPTS, 98),
    /** A copy with open receipts stops when a write fails. */
    FAILED_WRITE_GIVEN_UP(Workload.RECEIPTS, 16),
    /** The client is told to drop receipts whose changes are not committed. */
    COMMIT_REPORTED_TOO_SOON(Workload.RECEIPTS, 4),
    /** A new copy continues with the object numbers that the journal has. */
    NUMBERS_NOT_SKIPPED(Workload.RECEIPTS, 6),
    /** A logout looks only at the objects of the latest copy, although receipts may have others. */
    RECEIPTS_OUTLIVE_LOGOUT(Workload.RECEIPTS, 1260),
    /** The journal accepts writes from any copy of a session. */
    SESSIONS_UNFENCED(Workload.MOVES, 1);

    private final Workload workload;
    private final long likelySeed;

    Deviation(long likelySeed) {
        this(Workload.KEYS, likelySeed);
    }

    Deviation(Workload workload, long likelySeed) {
        this.workload = workload;
        this.likelySeed = likelySeed;
    }

    /** The deviations that this workload can expose. */
    static Stream<Deviation> of(Workload workload) {
        return Stream.of(values()).filter(deviation -> deviation.workload == workload);
    }

    Workload workload() {
        return workload;
    }

    /** The first seed to try. It only saves time. */
    long likelySeed() {
        return likelySeed;
    }
}
