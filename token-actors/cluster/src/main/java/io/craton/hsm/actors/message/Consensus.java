package io.craton.hsm.actors.message;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The view of the Raft groups that the actors need. The meta group is 0; token groups are numbered from 1. Thread-safe.
 */
public interface Consensus {
    /** The number of token groups, fixed when the cluster is formed. */
    int tokenGroups();

    /** The token group that a slot belongs to. */
    default int groupOf(SlotId slot) {
        return slot.value() % tokenGroups() + 1;
    }

    /** This node's name. */
    String self();

    /** The node that leads {@code group}, as this node's replica knows it. Never blocks. */
    Optional<String> leader(int group);

    /**
     * Whether {@code group} has had no known leader for much longer than an election takes, which means that this node
     * is cut off from the majority. False again as soon as a leader is known. Never blocks.
     */
    boolean isWithoutMajority(int group);

    /**
     * Succeeds only if this node led {@code group} in {@code term} at some instant after the call. A reply that an
     * actor of that term sends afterwards is linearizable, and every later leader knows the nodes that were {@linkplain
     * #isVoter voters} before the call. Usually takes one round trip to the voters and no log entry.
     */
    CompletionStage<Void> confirmLeadership(int group, long term);

    /**
     * Whether {@code node} is a voter in {@code group}. Only voters get leases, not nodes that are being added or have
     * been removed. Never blocks.
     */
    boolean isVoter(int group, String node);

    /** Whether messages between this node and {@code node} have been getting lost, in either direction. Never blocks. */
    default boolean hasLost(String node) {
        return false;
    }

    /**
     * Whether {@code nodes} includes every node that may still hold a lease from an earlier leader of {@code group}.
     * Also false if that is unknown because the membership has just changed. Never blocks.
     */
    boolean coversEarlierHolders(int group, Set<String> nodes);

    /**
     * A {@link System#nanoTime} since which no call of {@link #confirmLeadership} for a term below {@code term} can have
     * succeeded, on any node. Empty until this node has confirmed its own leadership in {@code term}. Never blocks.
     */
    default OptionalLong earlierTermsEndedNanos(int group, long term) {
        return OptionalLong.empty();
    }

    /**
     * A number that increases whenever this node's replica of {@code group} applies a change to the data of this
     * {@link #residentId}. Never blocks.
     */
    long lastChange(int group, String residentId);

    /**
     * How often {@code group} was restored from a backup or recovered from a minority. Each time, it may have lost
     * acknowledged changes. Only the leader may ask.
     */
    long epoch(int group);

    /** Registers {@code listener} and immediately notifies it of the current state. */
    void addListener(Listener listener);

    /** The persistence id of a state that only the leader of {@code group} may write. */
    String residentId(int group, String name);

    /** The persistence id of a state in {@code group} that any node may write, one at a time. */
    String roamingId(int group, String name);

    /**
     * Declares that nothing has been persisted under this {@link #roamingId} yet, so that its actor can start without
     * asking the leader. If that is wrong, the actor's writes are rejected.
     */
    void beginsUnwritten(String persistenceId);

    /**
     * Deletes everything persisted under this {@link #roamingId}. Its actor must have ended, and the ID must never be
     * used again. Idempotent. Fails if the deletion is not confirmed within an internal timeout.
     */
    CompletionStage<Void> forget(String persistenceId);

    /**
     * Deletes the events and snapshots that a saved snapshot supersedes, when no recovery can be reading them any more.
     * Does not block, and does not repeat a failed attempt.
     */
    void compactLater(String persistenceId, long snapshotSequenceNr);

    /**
     * Reads {@code persistenceId} from the local replica: the latest snapshot, if any, followed by the later events.
     * The result may be stale, because the leader is not consulted. Blocks on disk I/O.
     */
    default List<Object> history(String persistenceId) {
        try (PinnedHistory pinned = pin(persistenceId)) {
            return pinned.history();
        }
    }

    /** As {@link #history}, with the sealed records of the snapshot. The caller closes it. */
    PinnedHistory pin(String persistenceId);

    /** The sealed records in the local replica, for an actor that has loaded or saved this generation. Never blocks. */
    RecordSource records(String persistenceId, long generation);

    /** Whether the local replica has ever stored an event of {@code persistenceId}. Blocks on disk I/O. */
    default boolean isWritten(String persistenceId) {
        return !history(persistenceId).isEmpty();
    }

    /** The persistence ids that the local replica of {@code group} stores. Blocks on disk I/O. */
    List<String> storedIds(int group);

    String journalPluginId();

    String snapshotPluginId();

    /** Callbacks come one at a time for a group and must not block. */
    interface Listener {
        /** This node leads {@code group} in {@code term} and has applied everything committed before it. */
        void leaderReady(int group, long term);

        void leadershipLost(int group);
    }
}
