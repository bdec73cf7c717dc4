package io.craton.hsm.ops.members;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.codec.MemberKeysCodec;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.NodeProfile;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link MemberKeys}: follows the agreed state, records this node's key when it changes and that of a node that
 * is added, and revokes that of a node that is removed. Thread-safe.
 */
public final class MemberKeyService implements AutoCloseable {
    /** The state is small and rarely changes, so an event is the whole next state. */
    public record Replaced(MemberKeys keys) {}

    public static final AgreedKind<MemberKeys, Replaced> KIND = new AgreedKind<>(
            37,
            "member-keys",
            MemberKeys.NONE,
            (_, event) -> event.keys(),
            new PersistedType<>(
                    "member-keys.state", MemberKeys.class, MemberKeysCodec::encode, MemberKeysCodec::decode),
            new PersistedType<>(
                    "member-keys.event",
                    Replaced.class,
                    event -> MemberKeysCodec.encode(event.keys()),
                    bytes -> new Replaced(MemberKeysCodec.decode(bytes))));

    private static final Logger LOG = LoggerFactory.getLogger(MemberKeyService.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration AGREEMENT_TIMEOUT = Duration.ofSeconds(3);

    /** For the connection and the handshake together. A node that has just started is slow. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(7);

    private final RaftNode raft;
    private final RenewableTls tls;
    private final MemberKeysFile copy;
    private final Supplier<Optional<AgreedState<MemberKeys, Replaced>>> agreed;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-member-keys").factory());

    /** Used only by the poller, like the fields below. */
    private String presentedKey;

    private MemberKeys saved;
    private String reported = "";
    private boolean hadProfileConflict;

    /**
     * @param tls must have adopted the content of {@code copy}
     * @param agreed empty while the node starts or rejoins the cluster
     */
    public MemberKeyService(
            RaftNode raft,
            RenewableTls tls,
            MemberKeysFile copy,
            Supplier<Optional<AgreedState<MemberKeys, Replaced>>> agreed) {
        this.raft = raft;
        this.tls = tls;
        this.copy = copy;
        this.agreed = agreed;
        this.presentedKey = own().key();
        this.saved = tls.memberKeys();
    }

    public static AgreedJournal<?, ?> journal(AgreedStates agreed) {
        return new AgreedJournal<>(agreed.state(KIND), KIND, _ -> List.of(), Replaced::new);
    }

    public void start() {
        var _ = poller.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private NodeCredential own() {
        return NodeCredential.of(tls.current().certificate());
    }

    private void poll() {
        try {
            reportProfileConflict();
            NodeCredential own = own();
            Optional<String> objection = tls.memberKeys().objection(raft.name(), own);
            if (objection.isPresent()) {
                report("other nodes refuse this node: " + objection.get());
            } else if (!own.key().equals(presentedKey)) {
                presentedKey = own.key();
                raft.reconnect();
            }
            Optional<AgreedState<MemberKeys, Replaced>> state = agreed.get();
            if (state.isPresent()) {
                follow(state.get(), own);
            }
        } catch (UnavailableException e) {
            LOG.debug("cannot read the keys of the nodes: {}", e.getMessage());
        } catch (IOException | RuntimeException e) {
            report("cannot follow the keys of the nodes: " + e);
        }
    }

    /** Only members get an answer, so a removed node cannot record a key. */
    private void follow(AgreedState<MemberKeys, Replaced> state, NodeCredential own)
            throws UnavailableException, IOException {
        MemberKeys known = state.follow(AGREEMENT_TIMEOUT);
        if (known.standing(raft.name(), own) == MemberKeys.Standing.NEW) {
            known = change(state, keys -> keys.recording(raft.name(), own));
            LOG.info("recorded the key {} of this node; its earlier keys are revoked", own.key());
        }
        tls.adopt(known);
        if (!known.equals(saved)) {
            copy.write(known);
            saved = known;
        }
    }

    private void reportProfileConflict() {
        Optional<String> conflict = tls.profile().conflict();
        if (conflict.isPresent() && !hadProfileConflict) {
            LOG.error("refused a node: {}", conflict.get());
        }
        hadProfileConflict = conflict.isPresent();
    }

    private void report(String problem) {
        if (!problem.equals(reported)) {
            reported = problem;
            LOG.error("{}", problem);
        }
    }

    private static MemberKeys change(AgreedState<MemberKeys, Replaced> state, UnaryOperator<MemberKeys> next)
            throws UnavailableException {
        return state.change(AGREEMENT_TIMEOUT, latest -> {
            MemberKeys changed = next.apply(latest);
            return new AgreedState.Change<>(
                    changed.equals(latest) ? List.of() : List.of(new Replaced(changed)), changed);
        });
    }

    private MemberKeys change(UnaryOperator<MemberKeys> next) throws UnavailableException {
        return change(
                agreed.get()
                        .orElseThrow(() -> new UnavailableException("this node is starting or rejoining the cluster")),
                next);
    }

    /**
     * Records the key that a node shows on its Raft port, before the node is added. Blocks. Unlike a change of members
     * that times out, a refusal is known to have had no effect, so it does not use up an approval.
     *
     * @return why the node cannot be added; empty if its key is recorded
     */
    Optional<String> admit(RaftPeer peer) throws UnavailableException {
        NodeCredential shown;
        try {
            shown = probe(peer, tls, PROBE_TIMEOUT);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return change(keys -> keys.recording(peer.name(), shown)).objection(peer.name(), shown);
    }

    /** @throws IOException with a message for operators */
    static NodeCredential probe(RaftPeer peer, RenewableTls tls, Duration timeout) throws IOException {
        String node = peer.name() + " at " + peer.address();
        try (Deadline deadline = Deadline.after(timeout);
                Socket socket = new Socket(Proxy.NO_PROXY)) {
            try {
                var _ = deadline.connect(socket, peer.host(), peer.raftPort());
            } catch (IOException e) {
                throw new IOException(
                        "cannot connect to " + node + "; it is not running yet, or a firewall blocks the port", e);
            }
            try (SSLSocket secured = (SSLSocket)
                    tls.context().getSocketFactory().createSocket(socket, peer.host(), peer.raftPort(), true)) {
                SSLParameters parameters = secured.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2"});
                secured.setSSLParameters(parameters);
                secured.startHandshake();
                return NodeCredential.ofPeer(secured.getSession());
            } catch (IOException e) {
                if (e.getCause() instanceof NodeProfile.MismatchException mismatch) {
                    throw new IOException(mismatch.getMessage(), e);
                }
                throw new IOException(
                        "the TLS handshake with " + node + " failed ("
                                + (deadline.hasPassed() ? "no answer in time" : e.getMessage())
                                + "); check that this is its Raft port, and that its certificate is from the cluster's CA",
                        e);
            }
        }
    }

    /** Call when the node has left all groups. Blocks. */
    void revoke(String node) throws UnavailableException {
        var _ = change(keys -> keys.revoking(node));
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
