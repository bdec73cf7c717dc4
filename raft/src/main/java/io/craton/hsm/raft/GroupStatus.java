package io.craton.hsm.raft;

import java.util.Optional;

/**
 * The status of one replica of one group.
 *
 * @param group the group
 * @param role the role of this replica
 * @param term the current term, 0 before the first election
 * @param leader name of the leader, if this replica knows it
 * @param committedIndex last log index known to be committed, -1 if none
 * @param appliedIndex last log index applied to the journal, -1 if none
 * @param state digest of this replica's journal
 * @param alive false if the replica has stopped, for example because its disk is full; it returns when the node is
 *     started again
 * @param recovering true while a replica that started empty has no vote; it may have lost acknowledged data, and waits
 *     for a leader that has a majority without it
 * @param damage why the files of the replica cannot be trusted; empty if no damage is known
 */
public record GroupStatus(
        GroupId group,
        Role role,
        long term,
        Optional<String> leader,
        long committedIndex,
        long appliedIndex,
        StateDigest state,
        boolean alive,
        boolean recovering,
        Optional<String> damage) {

    /**
     * A hash over all changes so far. It is equal on replicas that have applied the same entries.
     *
     * @param index index of the last entry that changed anything, -1 if none
     * @param sha256 in hexadecimal
     */
    public record StateDigest(long index, String sha256) {}

    /** The role of a replica in its group. */
    public enum Role {
        /** The leader, before it has applied all entries of earlier terms. */
        LEADER_NOT_READY,
        LEADER,
        FOLLOWER,
        CANDIDATE,
        /** A learner, or a replica that is starting. */
        OTHER
    }
}
