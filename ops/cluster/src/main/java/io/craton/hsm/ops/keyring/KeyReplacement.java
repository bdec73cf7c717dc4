package io.craton.hsm.ops.keyring;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription.FormerKeys;
import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.codec.ClusterKeysCodec;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ClusterKeys;
import io.craton.hsm.core.keyring.ClusterKeys.Added;
import io.craton.hsm.core.keyring.ClusterKeys.Decision;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.ops.keyring.FormerKeyRemoval.Remainder;
import io.craton.hsm.ops.members.MetaMembers;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in cluster key rotation. It stores the keys that the cluster has agreed on, acknowledges them, and
 * seals with the active key. Every step is safe to repeat after a crash. Thread-safe.
 */
public final class KeyReplacement implements AutoCloseable {
    public static final AgreedKind<ClusterKeys, ClusterKeyEvent> KIND = new AgreedKind<>(
            2,
            "cluster-keys",
            ClusterKeys.FOUNDING,
            ClusterKeys::after,
            new PersistedType<>(
                    "cluster-keys.state", ClusterKeys.class, ClusterKeysCodec::encode, ClusterKeysCodec::decode),
            new PersistedType<>(
                    "cluster-keys.event",
                    ClusterKeyEvent.class,
                    ClusterKeysCodec::encodeEvent,
                    ClusterKeysCodec::decodeEvent));

    /** Longer than a failover takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ROTATION_POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * Longer than any call. After this time, all data that this node sealed with the former key has been persisted or
     * discarded.
     */
    private static final Duration IN_FLIGHT_GRACE = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(KeyReplacement.class);

    private final AgreedState<ClusterKeys, ClusterKeyEvent> state;
    private final ClusterKey ring;
    private final CryptoModule crypto;
    private final RaftNode raft;
    private final Supplier<List<NodeAnswer>> nodes;
    private final KeyRecorder keyRecorder;
    private final FormerKeyRemoval removal;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-key-ring").factory());

    /** The last logged failure. Used only by the polling thread. */
    private String reported = "";

    /** Whether this node has an old key and still has work to do about it. Used only by the polling thread. */
    private boolean isRotating;

    /** The time from which this node is known to seal with its active key. Used only by the polling thread. */
    private long activeSinceNanos = System.nanoTime();

    /** Records which key the data directory is written with. */
    public interface KeyRecorder {
        /** Associates the data directory with the ring's active key. */
        void remember() throws IOException;
    }

    /** Keeps the cluster restorable when the former keys go. */
    public interface BackupStep {
        /** Stores a backup that needs none of these keys, or throws. */
        void backUpWithout(List<KeyId> former);
    }

    /**
     * Does not take ownership of its arguments.
     *
     * @param nodes queries the status of all nodes; may block for a second
     * @param removal removes data sealed with former keys from this node
     */
    public KeyReplacement(
            AgreedState<ClusterKeys, ClusterKeyEvent> state,
            ClusterKey ring,
            CryptoModule crypto,
            RaftNode raft,
            Supplier<List<NodeAnswer>> nodes,
            KeyRecorder keyRecorder,
            FormerKeyRemoval removal) {
        this.state = state;
        this.ring = ring;
        this.crypto = crypto;
        this.raft = raft;
        this.nodes = nodes;
        this.keyRecorder = keyRecorder;
        this.removal = removal;
        var _ = poller.schedule(this::pollAndContinue, 1, TimeUnit.SECONDS);
    }

    /** A rotation takes a dozen polls. They follow each other quickly, unless they are slow because of much data. */
    private void pollAndContinue() {
        long start = System.nanoTime();
        poll();
        long pause = isRotating
                ? Math.clamp(2 * (System.nanoTime() - start), ROTATION_POLL_INTERVAL.toNanos(), POLL_INTERVAL.toNanos())
                : POLL_INTERVAL.toNanos();
        try {
            var _ = poller.schedule(this::pollAndContinue, pause, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped following the cluster key: the node is shutting down");
        }
    }

    private void poll() {
        try {
            ClusterKeys agreed = state.follow(TIMEOUT);
            isRotating = agreed.active().isPresent() && !removal.isDone();
            follow(agreed);
            reported = "";
            if (agreed.isSuperseded(
                    raft.members(GroupId.META).stream().map(RaftMember::name).toList())) {
                removal.step();
            } else {
                removal.reset();
            }
        } catch (UnavailableException e) {
            LOG.debug("cannot read the cluster key state: {}", e.getMessage());
        } catch (IOException | RuntimeException e) {
            String message = e.toString();
            if (!message.equals(reported)) {
                LOG.warn("cannot apply a cluster key change on this node: {}", message);
                reported = message;
            }
        }
    }

    /** Adds missing keys to the ring, oldest first, because each key is sealed with its predecessor. */
    private void follow(ClusterKeys agreed) throws UnavailableException, IOException {
        if (!ring.isActiveKeyKnown()) {
            learnActiveKey(agreed);
        }
        if (agreed.kept().isPresent()) {
            keepOnly(agreed);
        }
        for (Added key : agreed.added()) {
            KeyId id = new KeyId(key.id());
            boolean isNew = !ring.ids().contains(id);
            if (!ring.add(new SealedKey(id, key.sealed()))) {
                throw new IOException("no key on this node can unseal cluster key " + id);
            }
            if (isNew) {
                LOG.info("added cluster key {} to this node's key ring", id);
            }
            if (!key.storedBy().contains(raft.name())) {
                change(keys -> keys.stored(key.id(), raft.name()));
            }
        }
        if (agreed.active().isPresent()) {
            use(agreed.active().get());
        }
        requireFormerKey(agreed);
    }

    private void learnActiveKey(ClusterKeys agreed) throws IOException {
        KeyId active =
                agreed.active().map(Added::id).or(agreed::kept).map(KeyId::new).orElseGet(ring::active);
        if (!ring.activate(active)) {
            throw new IOException("the cluster key file lacks the active key " + active);
        }
        activeSinceNanos = System.nanoTime();
    }

    /** An operator who provides the keys can remove the former one too early. */
    private void requireFormerKey(ClusterKeys agreed) throws IOException {
        if (ring.isProvided()
                && !agreed.added().isEmpty()
                && ring.ids().size() <= agreed.added().size()) {
            throw new IOException("the cluster key file lacks the old key, which is needed until the replacement is"
                    + " finished; put it back in front of the new key, and restart the node");
        }
    }

    /** Whether this node knows which key is active. It must not serve applications before. */
    public boolean isActiveKeyKnown() {
        return ring.isActiveKeyKnown();
    }

    private void use(Added key) throws UnavailableException, IOException {
        activate(new KeyId(key.id()));
        if (!key.usedBy().contains(raft.name()) && System.nanoTime() - activeSinceNanos >= IN_FLIGHT_GRACE.toNanos()) {
            // After this report, another node that shares the key file may remove the former key from it.
            keyRecorder.remember();
            change(keys -> keys.used(key.id(), raft.name()));
        }
    }

    private void activate(KeyId active) throws IOException {
        if (!ring.active().equals(active) && ring.activate(active)) {
            activeSinceNanos = System.nanoTime();
            LOG.info("cluster key {} is now active on this node", active);
        }
    }

    /**
     * Drops the keys that a finished rotation has retired. The data directory is associated with the remaining key
     * first.
     */
    private void keepOnly(ClusterKeys agreed) throws IOException {
        Set<KeyId> ids = Stream.concat(
                        agreed.kept().stream(), agreed.added().stream().map(Added::id))
                .map(KeyId::new)
                .collect(Collectors.toUnmodifiableSet());
        if (!ids.contains(ring.active())) {
            activate(new KeyId(agreed.kept().orElseThrow()));
        }
        if (!ids.containsAll(ring.ids())) {
            keyRecorder.remember();
        }
        if (ring.keepOnly(ids)) {
            LOG.info("removed old cluster keys from this node's key ring; the active key is {}", ring.active());
        }
    }

    private Decision change(Function<ClusterKeys, Decision> decide) throws UnavailableException {
        return state.change(TIMEOUT, keys -> {
            Decision decision = decide.apply(keys);
            return decision instanceof Decision.Accepted(ClusterKeyEvent event)
                    ? new Change<>(List.of(event), decision)
                    : new Change<>(List.of(), decision);
        });
    }

    /** Reads the agreed keys from a majority. Blocks. */
    public ClusterKeys agreed() throws UnavailableException {
        return state.read(TIMEOUT);
    }

    /** The ID of the key that all nodes had before the current rotation. */
    public KeyId first(ClusterKeys agreed) {
        return agreed.kept().map(KeyId::new).orElseGet(() -> ring.ids().getFirst());
    }

    /**
     * The data in this node's replica that is sealed with former keys; empty if there is no former key or no scan
     * result.
     */
    public Optional<FormerKeys> left(GroupId group) {
        return removal.left(group);
    }

    /** The data sealed with former keys in every group on every node, as last reported. */
    public List<Remainder> left() {
        return removal.everywhere();
    }

    /**
     * Distributes a new key to all nodes, sealed with the active key. The key is generated unless the operator provides
     * the keys. Blocks for several seconds.
     */
    public Decision begin() throws UnavailableException {
        Optional<SealedKey> next = ring.isProvided() ? ring.sealNextKey() : Optional.of(generateKey());
        if (next.isEmpty()) {
            return new Decision.Refused(ClusterKeys.Refusal.NO_NEW_KEY);
        }
        Decision decision =
                change(keys -> keys.begin(next.get().id().value(), next.get().sealed()));
        poller.execute(this::poll);
        return decision;
    }

    private SealedKey generateKey() {
        byte[] key = new byte[ClusterKey.BYTES];
        try {
            crypto.random(key);
            return ring.seal(key);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** Activates the new key if all nodes have stored it. Blocks for several seconds. */
    public Decision activate() throws UnavailableException {
        SortedSet<String> all = members(nodes.get());
        Decision decision = change(keys -> keys.activate(all));
        poller.execute(this::poll);
        return decision;
    }

    /**
     * Removes the former keys from every node if no data is sealed with them, and only after a backup that does not need
     * them. Blocks for as long as the backup takes.
     */
    public Decision finish(BackupStep backup) throws UnavailableException {
        Decision planned = finishing().apply(agreed());
        if (!(planned instanceof Decision.Accepted(ClusterKeyEvent.Finished finished))) {
            return planned;
        }
        KeyId kept = new KeyId(finished.id());
        if (!ring.active().equals(kept)) {
            return new Decision.Lacking(List.of(raft.name()));
        }
        backup.backUpWithout(before(kept));
        // Another rotation may have gone on meanwhile, whose key the backup does not have.
        Decision decision = change(finishing()
                .andThen(now -> now instanceof Decision.Accepted && !now.equals(planned)
                        ? new Decision.Refused(ClusterKeys.Refusal.CHANGE_UNDER_WAY)
                        : now));
        poller.execute(this::poll);
        return decision;
    }

    private Function<ClusterKeys, Decision> finishing() throws UnavailableException {
        List<NodeAnswer> answers = nodes.get();
        SortedSet<String> all = members(answers);
        List<String> remaining = FormerKeyRemoval.remaining(all, answers);
        return keys -> keys.finish(all, remaining);
    }

    /** The former keys in this node's ring that no data is sealed with. Blocks during a rotation. */
    public List<KeyId> unusedKeys() {
        if (before(ring.active()).isEmpty()) {
            return List.of();
        }
        try {
            ClusterKeys agreed = agreed();
            return (tryFinish(agreed) instanceof Decision.Accepted
                            ? agreed.active().map(Added::id)
                            : agreed.kept())
                    .map(id -> before(new KeyId(id)))
                    .orElse(List.of());
        } catch (UnavailableException e) {
            LOG.debug("without a majority, every cluster key counts as used: {}", e.getMessage());
            return List.of();
        }
    }

    private List<KeyId> before(KeyId id) {
        List<KeyId> ids = ring.ids();
        return ids.subList(0, Math.max(0, ids.indexOf(id)));
    }

    /** What {@link #finish} would decide now. Changes nothing; may block for a second. */
    public Decision tryFinish(ClusterKeys agreed) {
        List<NodeAnswer> answers = nodes.get();
        return MetaMembers.reported(answers)
                .map(all -> agreed.finish(all, FormerKeyRemoval.remaining(all, answers)))
                .orElseGet(() -> new Decision.Remaining(List.of("the leader of group meta does not answer")));
    }

    private static SortedSet<String> members(List<NodeAnswer> answers) throws UnavailableException {
        return MetaMembers.reported(answers)
                .orElseThrow(() -> new UnavailableException("no leader of group meta has reported its members"));
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
