package io.craton.hsm.ops.keyring;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.actors.system.Roster;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.codec.KeyProtectionCodec;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.keyring.ProtectionState;
import io.craton.hsm.core.keyring.ProtectionState.Replaced;
import io.craton.hsm.core.keyring.ProtectionState.Report;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyLocks;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.unseal.MemberFile;
import io.craton.hsm.ops.keyring.unseal.SealedPeers;
import io.craton.hsm.ops.keyring.unseal.UnsealService;
import io.craton.hsm.ops.members.AgreedJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protection of the cluster key on a running node: it switches the protection, applies it to this node's key file,
 * and looks for sealed members ({@code docs/adr/0031}). Thread-safe.
 */
public final class KeyProtectionService implements AutoCloseable {
    public static final AgreedKind<ProtectionState, Replaced> KIND = new AgreedKind<>(
            18,
            "key-protection",
            ProtectionState.BLANK,
            ProtectionState::after,
            new PersistedType<>(
                    "key-protection.state",
                    ProtectionState.class,
                    KeyProtectionCodec::encode,
                    KeyProtectionCodec::decode),
            new PersistedType<>(
                    "key-protection.event",
                    Replaced.class,
                    event -> KeyProtectionCodec.encode(event.state()),
                    bytes -> new Replaced(KeyProtectionCodec.decode(bytes))));

    private static final Logger LOG = LoggerFactory.getLogger(KeyProtectionService.class);

    /** Longer than a failover takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final AgreedState<ProtectionState, Replaced> state;
    private final ClusterKey ring;
    private final NodeConfiguration configuration;
    private final Roster roster;
    private final Supplier<List<NodeAnswer>> nodes;
    private final SealedPeers peers;
    private final UnsealService unsealing;
    private final ProtectionFollower follower;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-key-protection").factory());

    private volatile Set<String> sealed = Set.of();

    /** Empty while the agreed state cannot be read. Used only by the polling thread, like the next field. */
    private Optional<KeyProtection> agreed = Optional.empty();

    private List<NodeAddress> savedMembers = List.of();

    /** @param nodes the last known status of all nodes */
    public KeyProtectionService(
            AgreedState<ProtectionState, Replaced> state,
            ClusterKey ring,
            NodeConfiguration configuration,
            Roster roster,
            RenewableTls tls,
            Supplier<List<NodeAnswer>> nodes,
            OperatorTrail trail) {
        NodeConfiguration.Cluster cluster = configuration.cluster();
        this.state = state;
        this.ring = ring;
        this.configuration = configuration;
        this.roster = roster;
        this.nodes = nodes;
        this.peers = new SealedPeers(configuration.node().name(), roster, tls, trail);
        this.unsealing = UnsealService.ofRunning(
                cluster.keyFile(), cluster.keyProtection().shareLifetime(), peers, trail);
        this.follower = new ProtectionFollower(ring, cluster.keyFile(), trail, System::nanoTime);
        var _ = poller.scheduleWithFixedDelay(this::poll, 1_000, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    public static AgreedJournal<?, ?> journal(AgreedStates agreed) {
        return new AgreedJournal<>(agreed.state(KIND), KIND, _ -> List.of(), Replaced::new);
    }

    private void poll() {
        try {
            if (!ring.protection().equals(KeyProtection.NONE)
                    || agreed.filter(it -> it.generation() > 0).isPresent()) {
                lookForSealedMembers();
                saveMembers();
            }
            follow();
        } catch (UnavailableException e) {
            agreed = Optional.empty();
            LOG.debug("cannot read the protection of the cluster key: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("cannot follow the protection of the cluster key: {}", e.toString());
        }
    }

    private void follow() throws UnavailableException {
        ProtectionState known = state.follow(TIMEOUT);
        agreed = Optional.of(known.wanted());
        if (known.wanted().generation() == 0 && ring.protection().generation() == 0) {
            return;
        }
        if (follower.isDue(known.wanted())
                || ring.protection().generation() > known.wanted().generation()) {
            saveMembers();
            // This also reads the latest state, so that a node that lags does not undo a switch in a shared file.
            follower.apply(change(latest -> latest.notBehind(ring.protection())).wanted());
        }
        String self = configuration.node().name();
        Report report = follower.report();
        if (!report.equals(known.reports().get(self))) {
            change(latest -> latest.reported(self, report, members()));
        }
    }

    private void saveMembers() {
        List<NodeAddress> members = roster.nodes();
        try {
            if (!members.equals(savedMembers)) {
                new MemberFile(configuration.node().dataDirectory()).write(members);
                savedMembers = members;
            }
        } catch (IOException e) {
            LOG.warn("cannot save the members for a sealed start: {}", e.toString());
        }
    }

    /** A cluster that has agreed on plain files also unseals a node that missed this switch. */
    private void lookForSealedMembers() {
        Set<String> silent = silent();
        boolean unseals = configuration.cluster().keyProtection().unsealPeers()
                || agreed.filter(it -> it.isPlain() && it.generation() > 0).isPresent();
        sealed = silent.isEmpty()
                ? Set.of()
                : unseals ? peers.unsealOnly(silent::contains, ring::answer) : peers.sealed(silent::contains);
    }

    private Set<String> silent() {
        return nodes.get().stream()
                .filter(NodeAnswer.Silent.class::isInstance)
                .map(NodeAnswer::node)
                .collect(Collectors.toUnmodifiableSet());
    }

    private ProtectionState change(UnaryOperator<ProtectionState> next) throws UnavailableException {
        return state.change(TIMEOUT, latest -> {
            ProtectionState changed = next.apply(latest);
            return new Change<>(changed.equals(latest) ? List.of() : List.of(new Replaced(changed)), changed);
        });
    }

    public List<String> members() {
        return roster.nodes().stream().map(NodeAddress::name).toList();
    }

    /** The members that were sealed a few seconds ago. Does not block. */
    public Set<String> sealedNodes() {
        return sealed;
    }

    /** Whether this node's key file is plain, although the node could protect it. A read-only file is the platform's. */
    public boolean hasPlainFile() {
        return ring.protection().isPlain() && !ring.isProvided();
    }

    public UnsealService unsealing() {
        return unsealing;
    }

    /** Reads the state from a majority. Blocks. */
    public ProtectionState agreed() throws UnavailableException {
        return state.read(TIMEOUT);
    }

    /** Why this node could not use a method; empty if it could. May block for seconds. */
    public Optional<String> obstacle(ProtectionMethod method) {
        try {
            ring.requireProtectable(method);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Takes about as long as setting a PIN. */
    public KeyLock lockWith(Secret passphrase) {
        return KeyLocks.withPassphrase(passphrase, configuration.crypto().pinIterations());
    }

    /** Whether the cluster has agreed on anything but a plain key file. Blocks. */
    public boolean isProtected() throws UnavailableException {
        return isProtected(agreed());
    }

    private boolean isProtected(ProtectionState state) {
        return state.notBehind(ring.protection()).wanted().method() != ProtectionMethod.FILE;
    }

    /**
     * Agrees on a new protection. The nodes then apply it by themselves. Blocks.
     *
     * @param mayReplace whether the key may already be {@linkplain #isProtected() protected}
     * @return empty if it may not, but is; nothing was changed then
     */
    public Optional<ProtectionState> switchTo(ProtectionMethod method, Optional<KeyLock> lock, boolean mayReplace)
            throws UnavailableException {
        AtomicBoolean isAllowed = new AtomicBoolean();
        ProtectionState next = change(latest -> {
            isAllowed.set(mayReplace || !isProtected(latest));
            return isAllowed.get() ? latest.notBehind(ring.protection()).switchedTo(method, lock) : latest;
        });
        poller.execute(this::poll);
        return Optional.of(next).filter(_ -> isAllowed.get());
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
