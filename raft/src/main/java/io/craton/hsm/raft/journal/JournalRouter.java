package io.craton.hsm.raft.journal;

import com.typesafe.config.Config;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.replica.EntryWriter;
import io.craton.hsm.raft.replica.Failures;
import io.craton.hsm.raft.replica.GroupReplica;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.JournalResult;
import io.craton.hsm.raft.storage.JournalStore;
import io.craton.hsm.raft.storage.StoredRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.jspecify.annotations.Nullable;

/**
 * Routes changes to the leader of their group. A resident change is written only on this node, in the term in which it
 * is the leader. A roaming change is sent to the current leader and retried until the deadline. There is one router per
 * actor system. Thread-safe.
 */
public final class JournalRouter implements Extension {
    private final ActorSystem system;
    private final @Nullable RaftJournalSetup setup;
    private final @Nullable ActorRef forwarder;
    private final Duration deadline;
    private final Optional<GroupId> groupOfOtherIds;

    /** Ids whose next recovery skips the journal because they are known to be empty. */
    private final Set<String> unwritten = ConcurrentHashMap.newKeySet();

    JournalRouter(ExtendedActorSystem system) {
        this.system = system;
        Config config = system.settings().config().getConfig("craton.raft");
        deadline = config.getDuration("deadline");
        boolean embedded = config.getBoolean("embedded");
        groupOfOtherIds = groupOfOtherIds(config.getString("group-of-other-ids"), embedded);
        RaftJournalSetup given =
                system.settings().setup().get(RaftJournalSetup.class).orElse(null);
        if (given != null && embedded) {
            throw new IllegalStateException("craton.raft.embedded is on, and there is a RaftJournalSetup too");
        }
        setup = embedded ? embedded(system, config.getString("directory")) : given;
        Duration attemptTimeout = config.getDuration("attempt-timeout");
        forwarder = setup == null
                ? null
                : system.systemActorOf(Props.create(Forwarder.class, setup.node(), attemptTimeout), Forwarder.NAME);
    }

    private RaftJournalSetup embedded(ExtendedActorSystem system, String directory) {
        if (directory.isBlank()) {
            throw new IllegalStateException("craton.raft.embedded is on, but craton.raft.directory is empty");
        }
        EmbeddedNode node = EmbeddedNode.open(Path.of(directory), deadline);
        system.registerOnTermination(node::close);
        return new RaftJournalSetup(node.node(), name -> {
            throw new IllegalStateException("an embedded node has no peer named " + name);
        });
    }

    /** An actor system with an embedded node may use ids of any form; they default to g1. */
    private static Optional<GroupId> groupOfOtherIds(String configured, boolean embedded) {
        if (configured.equals("off") || configured.equals("false")) {
            return embedded ? Optional.of(new GroupId(1)) : Optional.empty();
        }
        return Optional.of(GroupId.parse(configured));
    }

    RaftNode node() {
        return setup().node();
    }

    /** @throws JournalException.Invalid when the id belongs to no group of this cluster */
    GroupReplica replica(String persistenceId) {
        GroupId group = PersistenceIds.find(persistenceId)
                .or(() -> groupOfOtherIds)
                .orElseThrow(() -> new JournalException.Invalid("the persistence id does not name a Raft group"));
        try {
            return node().replica(group);
        } catch (IllegalArgumentException e) {
            throw new JournalException.Invalid(String.valueOf(e.getMessage()));
        }
    }

    /** The router of an actor system. */
    public static JournalRouter get(ActorSystem system) {
        return JournalRouterId.INSTANCE.get(system);
    }

    /**
     * Declares that nothing was ever written under a persistence id whose actor is about to start with recovery
     * disabled. The actor then starts without contacting the leader. If the declaration is wrong, the fence rejects its
     * writes.
     */
    public void beginsUnwritten(String persistenceId) {
        unwritten.add(persistenceId);
    }

    /** Whether the id was declared unwritten. Returns true only once. */
    boolean isUnwritten(String persistenceId) {
        return unwritten.remove(persistenceId);
    }

    /**
     * Deletes a persistence id whose actor has ended permanently and whose name is never reused. Events and snapshots
     * are deleted at once. The highest sequence number is deleted when no write can still be in flight; until then,
     * writes to the id are fenced. Repeating the call, or calling it for an unused id, has no effect, and on the leader
     * it writes no log entry. For a resident id, this node must be the leader.
     *
     * @return completes when the id is deleted, or fails with a {@link JournalException}
     */
    public CompletionStage<Void> forget(String persistenceId) {
        if (hasNothingToDelete(persistenceId)) {
            return CompletableFuture.completedFuture(null);
        }
        return write(persistenceId, new JournalOp.Forget(persistenceId, JournalOp.ANY_TERM))
                .thenAccept(outcome -> Failures.check(replica(persistenceId).group(), outcome));
    }

    /** Whether this node leads the id's group, and so has applied every acknowledged write, and has nothing to delete. */
    private boolean hasNothingToDelete(String persistenceId) {
        try {
            GroupReplica replica = replica(persistenceId);
            return replica.isReadyLeader() && replica.store().hasNothingToForget(persistenceId);
        } catch (JournalException e) {
            return false; // the write reports it
        }
    }

    /** Whether the local replica has ever stored an event of the id. Blocks on disk I/O. */
    public boolean isWritten(String persistenceId) {
        return replica(persistenceId).store().head(persistenceId).last() > 0;
    }

    /** The ids that the local replica of {@code group} stores. Blocks on disk I/O. */
    public List<String> storedIds(GroupId group) {
        return node().replica(group).store().ids();
    }

    /**
     * Reads a persistence id from the local replica: the latest snapshot, if any, followed by the later events in
     * order, and the records of the snapshot. The result may be stale, because the leader is not contacted. The caller
     * closes it. Blocks on disk I/O.
     */
    public PinnedHistory pin(String persistenceId) {
        StoredRecords.Pinned pinned = replica(persistenceId).store().pin(persistenceId);
        try {
            return new PinnedHistory(history(persistenceId, pinned), pinned, pinned::close);
        } catch (RuntimeException e) {
            pinned.close();
            throw e;
        }
    }

    /** The records in the local replica, for an actor that has loaded or saved the snapshot of this generation. */
    public RecordSource records(String persistenceId, long generation) {
        return replica(persistenceId).store().records(persistenceId, generation);
    }

    private List<Object> history(String persistenceId, StoredRecords.Pinned pinned) {
        SnapshotCodec snapshots = new SnapshotCodec(system);
        JournalStore.History<Object> found =
                pinned.history(stored -> snapshots.decode(persistenceId, stored).snapshot());
        Serialization serialization = SerializationExtension.get(system);
        List<Object> history = new ArrayList<>();
        found.snapshot().ifPresent(history::add);
        for (byte[] event : found.events()) {
            history.add(
                    serialization.deserialize(event, PersistentRepr.class).get().payload());
        }
        return history;
    }

    /**
     * Deletes the records that a snapshot supersedes: earlier snapshots, and the events up to it. No read of the id
     * that began before the snapshot was saved may still be running. For a resident id, this node must be the leader.
     *
     * @return completes when the records are deleted, or fails with a {@link JournalException}
     */
    public CompletionStage<Void> dropHidden(String persistenceId, long snapshot) {
        JournalOp events = new JournalOp.DeleteEvents(persistenceId, JournalOp.ANY_TERM, snapshot);
        JournalOp snapshots = new JournalOp.DeleteSnapshots(
                persistenceId, JournalOp.ANY_TERM, 0, snapshot - 1, Long.MIN_VALUE, Long.MAX_VALUE);
        return write(persistenceId, events).thenCombine(write(persistenceId, snapshots), (first, second) -> {
            Failures.check(replica(persistenceId).group(), first);
            Failures.check(replica(persistenceId).group(), second);
            return null;
        });
    }

    /** Writes a change. Completes with the result of the state machine, or fails with a {@link JournalException}. */
    CompletableFuture<JournalResult> write(String persistenceId, JournalOp op) {
        return writeAnyOutcome(persistenceId, op).thenApply(EntryWriter.Done::outcome);
    }

    /**
     * Completes when the local replica has everything that was committed before the call. For a resident id it fails at
     * once unless this node is the leader.
     */
    CompletableFuture<Void> barrier(String persistenceId) {
        GroupReplica replica;
        try {
            replica = replica(persistenceId);
        } catch (JournalException e) {
            return CompletableFuture.failedFuture(e);
        }
        if (PersistenceIds.isResident(persistenceId)) {
            return replica.barrier();
        }
        return writeAnyOutcome(persistenceId, new JournalOp.Barrier(JournalOp.ANY_TERM))
                .thenCompose(done -> {
                    Failures.check(replica.group(), done.outcome());
                    CompletableFuture<Void> applied = replica.machine().applied(done.logIndex());
                    if (!applied.isDone()) {
                        // A follower learns of a commit only from the next entry or heartbeat, up to 150 ms later.
                        var _ = writeAnyOutcome(persistenceId, new JournalOp.Barrier(JournalOp.ANY_TERM));
                    }
                    return applied.copy().orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
                })
                .exceptionallyCompose(e -> CompletableFuture.failedFuture(Failures.journal(e)));
    }

    private CompletableFuture<EntryWriter.Done> writeAnyOutcome(String persistenceId, JournalOp op) {
        try {
            GroupReplica replica = replica(persistenceId);
            if (PersistenceIds.isResident(persistenceId)) {
                return replica.writeAsLeader(op);
            }
            RetryingWrite write = new RetryingWrite(replica, op, this::attempt, deadline);
            return write.start();
        } catch (JournalException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Makes one attempt at the last known leader. */
    private CompletionStage<EntryWriter.Done> attempt(GroupReplica replica, JournalOp op) {
        Optional<String> leader = replica.leader();
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(new NotLeaderException(replica.group(), leader));
        }
        if (leader.get().equals(node().name())) {
            return replica.write(op);
        }
        CompletableFuture<EntryWriter.Done> result = new CompletableFuture<>();
        byte[] encoded = JournalCodec.encode(op);
        if (encoded.length > Forwarder.MAX_OP_BYTES) {
            return CompletableFuture.failedFuture(new JournalException.Invalid("a change of " + encoded.length
                    + " bytes is too large to be sent to the leader; at most " + Forwarder.MAX_OP_BYTES));
        }
        if (forwarder != null) {
            forwarder.tell(
                    new Forwarder.Forward(
                            leader.get(), setup().address(leader.get()), replica.group(), encoded, result),
                    ActorRef.noSender());
        }
        return result;
    }

    private RaftJournalSetup setup() {
        if (setup == null) {
            throw new IllegalStateException(
                    "the actor system has neither a RaftJournalSetup nor craton.raft.embedded = on");
        }
        return setup;
    }
}
