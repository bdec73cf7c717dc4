package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.actors.system.Roster;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Reply;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Request;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to the other members, if they are sealed. Every method blocks for a bounded time. Thread-safe. */
public final class SealedPeers {
    private static final Logger LOG = LoggerFactory.getLogger(SealedPeers.class);

    /** A machine that is off must not delay the others by the time of a whole exchange. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** Gives the file key for the challenges of a key file. */
    @FunctionalInterface
    public interface Answerer {
        Optional<Secret> answer(List<Octets> challenges);
    }

    private final MemberTls members;
    private final OperatorTrail trail;

    public SealedPeers(String self, Roster roster, RenewableTls tls, OperatorTrail trail) {
        this.members = new MemberTls(self, roster, tls);
        this.trail = trail;
    }

    MemberTls members() {
        return members;
    }

    /**
     * Who can get a secret that is submitted to this node.
     *
     * @param node this node
     * @param key the fingerprint of its key
     * @param others the other members whose keys are recorded. Each gets the secret only if it is sealed and has the key
     * @param revokedKeys the fingerprints of the keys that get nothing
     */
    public record Recipients(String node, String key, List<Recipient> others, List<String> revokedKeys) {}

    /** @param key the SHA-256 digest of the node's SubjectPublicKeyInfo, in hexadecimal */
    public record Recipient(String node, String host, String key) {}

    /** Does not connect to any node. */
    public Recipients recipients() {
        MemberKeys keys = members.tls().memberKeys();
        return new Recipients(
                members.self(),
                NodeCredential.of(members.tls().current().certificate()).key(),
                members.others().stream()
                        .flatMap(node -> keys.of(node.name()).stream()
                                .map(key -> new Recipient(node.name(), node.host(), key.fingerprint())))
                        .toList(),
                keys.keys().stream()
                        .filter(MemberKeys.Key::revoked)
                        .map(MemberKeys.Key::fingerprint)
                        .toList());
    }

    /** Those of {@code candidates} that are sealed. */
    public SortedSet<String> sealed(Predicate<String> candidates) {
        SortedMap<String, Reply> replies = each(candidates, node -> ask(node, new UnsealProtocol.Describe()));
        replies.values().removeIf(reply -> !reply.isSealed());
        return new TreeSet<>(replies.keySet());
    }

    /** The replies of the members that were sealed. Closes the offer. */
    SortedMap<String, Reply> offer(UnsealProtocol.Offer offer) {
        try (offer) {
            return each(_ -> true, node -> ask(node, offer));
        }
    }

    /** Unseals those of {@code candidates} that are sealed, and returns those that it could not unseal. */
    public SortedSet<String> unsealOnly(Predicate<String> candidates, Answerer keys) {
        SortedMap<String, Reply> replies = unseal(candidates, keys);
        replies.values().removeIf(reply -> !reply.isSealed());
        return new TreeSet<>(replies.keySet());
    }

    /** The last replies of the members that were sealed. */
    SortedMap<String, Reply> unseal(Predicate<String> candidates, Answerer keys) {
        return each(
                candidates,
                node -> ask(node, new UnsealProtocol.Describe())
                        .map(reply -> reply.isSealed() ? open(node, reply, keys) : reply));
    }

    private Reply open(NodeAddress node, Reply sealed, Answerer keys) {
        Optional<Secret> fileKey = trail.isWritable() ? keys.answer(sealed.challenges()) : Optional.empty();
        if (fileKey.isEmpty()) {
            return sealed;
        }
        try (UnsealProtocol.Open request = new UnsealProtocol.Open(fileKey.get())) {
            trail.byItself(AuditAction.of("UnsealPeer", AuditAction.detail("peer", node.name())));
            LOG.info("unsealing node {}", node.name());
            return ask(node, request).orElse(sealed);
        }
    }

    private SortedMap<String, Reply> each(Predicate<String> candidates, Function<NodeAddress, Optional<Reply>> call) {
        Map<String, Reply> replies = new ConcurrentHashMap<>();
        try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
            members.others().stream()
                    .filter(node -> candidates.test(node.name()))
                    .forEach(node ->
                            calls.execute(() -> call.apply(node).ifPresent(it -> replies.put(node.name(), it))));
        }
        return new TreeMap<>(replies);
    }

    /** Empty if the node is down or running. */
    private Optional<Reply> ask(NodeAddress node, Request request) {
        try (Deadline deadline = Deadline.after(MemberTls.TIMEOUT);
                Socket socket = deadline.guard(
                        Deadline.within(CONNECT_TIMEOUT, it -> it.connect(node.host(), node.actorPort())))) {
            try (SSLSocket secured = members.handshake(socket, true)) {
                if (!MemberTls.speaksProtocol(secured)) {
                    return Optional.empty();
                }
                if (!members.membersAt(secured).contains(node.name())) {
                    LOG.warn("the certificate at the address of node {} is not that of this node", node.name());
                    return Optional.empty();
                }
                Request sent = request;
                if (!(request instanceof UnsealProtocol.Describe) && !members.hasRecordedKey(node.name(), secured)) {
                    LOG.warn(
                            "node {} is sent no secret, because its key is not recorded; unseal it directly",
                            node.name());
                    sent = new UnsealProtocol.Describe();
                }
                // Unbuffered, so that no buffer keeps a secret.
                UnsealProtocol.write(new DataOutputStream(secured.getOutputStream()), sent);
                return Optional.of(UnsealProtocol.readReply(new DataInputStream(secured.getInputStream())));
            }
        } catch (IOException e) {
            LOG.debug("node {} does not answer as a sealed node: {}", node.name(), e.toString());
            return Optional.empty();
        }
    }
}
