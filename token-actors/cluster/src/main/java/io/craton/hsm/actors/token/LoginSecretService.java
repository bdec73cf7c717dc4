package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.Purpose;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies {@linkplain LoginSecrets login secrets} between nodes without the journal, and erases those of this node that
 * their tokens no longer need. Thread-safe.
 */
public final class LoginSecretService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoginSecretService.class);

    private static final String ACTOR_NAME = "login-secrets";
    private static final Duration ERASE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A request to another node. Secrets travel sealed under the cluster key. */
    public sealed interface Request extends ClusterMessage {}

    /** Answered when the secret is on disk. */
    public record Keep(SlotId slot, Octets blob, ActorRef<Reply> replyTo) implements Request {}

    public record Fetch(SlotId slot, Octets digest, ActorRef<Reply> replyTo) implements Request {}

    /** @param secret the secret that was to be fetched, if the node has it */
    public record Reply(Optional<Octets> secret) implements ClusterMessage {}

    /** The result of a search for a secret. */
    enum Search {
        FOUND,
        /** A majority does not have it, as after a restore. */
        LOST,
        UNANSWERED
    }

    private final NodeSystem system;
    private final Consensus consensus;
    private final ClusterKey clusterKey;
    private final LoginSecrets secrets;
    private final Function<String, ActorRef<Request>> peers;

    /** One thread may wait for tokens while the other writes files. */
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            2, Thread.ofVirtual().name(ACTOR_NAME).factory());

    /** @param secrets closed with this service */
    public LoginSecretService(NodeSystem system, Consensus consensus, ClusterKey clusterKey, LoginSecrets secrets) {
        this.system = system;
        this.consensus = consensus;
        this.clusterKey = clusterKey;
        this.secrets = secrets;
        this.peers = system.actorsNamed(ACTOR_NAME);
    }

    /** Begins to answer other nodes, and to erase secrets. */
    public void start(TokenClient tokens) {
        var _ = system.spawn(ACTOR_NAME, Behaviors.receiveMessage((Request request) -> {
            answer(request);
            return Behaviors.same();
        }));
        long millis = ERASE_INTERVAL.toMillis();
        var _ = threads.scheduleWithFixedDelay(() -> eraseUnneeded(tokens), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void answer(Request request) {
        switch (request) {
            case Keep it
            when !threads.isShutdown() ->
                receive(it.slot(), it.blob()).ifPresent(id -> threads.execute(() -> save(id, it.replyTo())));
            case Keep _ -> LOG.debug("ignored a login secret while stopping");
            case Fetch it -> {
                // A service that has been closed has wiped its secrets, which must not look like a loss.
                Reply reply = new Reply(forTransit(new LoginSecrets.Id(it.slot().value(), it.digest())));
                if (!threads.isShutdown()) {
                    it.replyTo().tell(reply);
                }
            }
        }
    }

    private void save(LoginSecrets.Id id, ActorRef<Reply> replyTo) {
        try {
            secrets.save(id);
            replyTo.tell(new Reply(Optional.empty()));
        } catch (IOException e) {
            LOG.warn("cannot write the login secret of slot {}; it stays in memory: {}", id.slot(), e.toString());
        }
    }

    LoginKeys keysOf(SlotId slot) {
        return new LoginKeys(slot, clusterKey, secrets, id -> share(id).join());
    }

    /**
     * Sends a secret to all nodes. Completes when a majority has it on disk, or else after a short time: the worst
     * result of too few copies is that applications must log in again.
     */
    CompletableFuture<Void> share(LoginSecrets.Id id) {
        SlotId slot = new SlotId(id.slot());
        List<String> voters = voters(slot);
        AtomicInteger saved = new AtomicInteger();
        CompletableFuture<Void> onMajority = new CompletableFuture<>();
        forTransit(id)
                .ifPresent(blob -> system.settings().names().forEach(node -> {
                    var _ = ask(node, replyTo -> new Keep(slot, blob, replyTo)).thenAccept(reply -> {
                        if (reply.isPresent() && voters.contains(node) && saved.incrementAndGet() > voters.size() / 2) {
                            onMajority.complete(null);
                        }
                    });
                }));
        return onMajority.completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    boolean has(LoginSecrets.Id id) {
        return secrets.ids().contains(id);
    }

    /** Gets a secret that this node lacks from any other node. Never fails. */
    CompletableFuture<Search> fetch(LoginSecrets.Id id) {
        SlotId slot = new SlotId(id.slot());
        List<String> voters = voters(slot);
        AtomicInteger lacking = new AtomicInteger();
        CompletableFuture<Search> search = new CompletableFuture<>();
        CompletableFuture<?>[] answers = voters.stream()
                .map(node -> ask(node, replyTo -> new Fetch(slot, id.digest(), replyTo))
                        .thenAccept(answer -> answer.ifPresent(reply -> {
                            if (reply.secret().isEmpty()) {
                                lacking.incrementAndGet();
                            } else if (receive(slot, reply.secret().get()).equals(Optional.of(id))) {
                                search.complete(Search.FOUND);
                            }
                        })))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(answers)
                .whenComplete(
                        (_, _) -> search.complete(lacking.get() > voters.size() / 2 ? Search.LOST : Search.UNANSWERED));
        return search;
    }

    /**
     * The data key of a token at which somebody is logged in. The caller closes it. May block for seconds.
     *
     * @return empty if no node that answers has the secret
     */
    public Optional<DataKey> dataKey(TokenState state) {
        LoginKeys keys = keysOf(state.slot());
        return state.loginKey()
                .filter(key ->
                        has(keys.secretOf(key)) || fetch(keys.secretOf(key)).join() == Search.FOUND)
                .map(keys::open);
    }

    /** Asks the token of each secret whether it is needed. Without an answer, the secret stays. Blocks. */
    public void eraseUnneeded(TokenClient tokens) {
        for (LoginSecrets.Id id : secrets.ids()) {
            try {
                Outcome<?> reply = tokens.ask(
                        new SlotId(id.slot()),
                        System.nanoTime() + TIMEOUT.toNanos(),
                        replyTo -> new TokenMessage.NeedsLoginSecret(id.digest(), replyTo));
                if (reply.isRefused(Fault.USER_NOT_LOGGED_IN)) {
                    secrets.erase(id);
                }
            } catch (IOException | RuntimeException e) {
                LOG.warn("cannot erase a login secret of slot {}, and will try again: {}", id.slot(), e.toString());
            }
        }
    }

    private List<String> voters(SlotId slot) {
        int group = consensus.groupOf(slot);
        return system.settings().names().stream()
                .filter(node -> consensus.isVoter(group, node))
                .toList();
    }

    /** Empty if the node does not answer in time. */
    private CompletableFuture<Optional<Reply>> ask(String node, Function<ActorRef<Reply>, Request> request) {
        return Asks.<Request, Reply>ask(peers.apply(node), request::apply, TIMEOUT, system.system())
                .handle((reply, _) -> Optional.ofNullable(reply));
    }

    private Optional<Octets> forTransit(LoginSecrets.Id id) {
        return secrets.get(id).map(secret -> {
            try (secret) {
                return clusterKey.sealer(Purpose.LEASE).seal(secret, SealContext.ofLoginKey(new SlotId(id.slot())));
            }
        });
    }

    private Optional<LoginSecrets.Id> receive(SlotId slot, Octets blob) {
        return clusterKey
                .sealer(Purpose.LEASE)
                .openSecret(blob, SealContext.ofLoginKey(slot))
                .map(secret -> {
                    try (secret) {
                        return secrets.add(slot.value(), secret);
                    }
                });
    }

    @Override
    public void close() {
        threads.shutdownNow();
        secrets.close();
    }
}
