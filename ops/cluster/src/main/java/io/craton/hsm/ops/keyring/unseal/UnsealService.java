package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.core.tls.AddressBlock;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Offer;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.OfferedShare;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Reply;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a passphrase or a share for the whole cluster, on a sealed or a running node. The secret is the caller's only
 * credential, because a sealed node cannot read who the operators are. One submission runs at a time. Thread-safe.
 */
public final class UnsealService {
    private static final Logger LOG = LoggerFactory.getLogger(UnsealService.class);
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

    /** How long a running node assumes that no member is sealed, so that callers cannot make it connect more often. */
    private static final Duration RECHECK = Duration.ofSeconds(1);

    public sealed interface Result {}

    /**
     * @param share the number of the share; 0 for a passphrase
     * @param submitted the numbers of the shares that wait for others
     * @param unsealed the nodes that are now starting
     * @param sealed the nodes that still wait
     */
    public record Accepted(
            int share, int threshold, List<Integer> submitted, List<String> unsealed, List<String> sealed)
            implements Result {}

    /** @param detail in lower case and without a full stop */
    public record Refused(Reason reason, String detail) implements Result {}

    public enum Reason {
        NOT_SEALED,
        WRONG_SECRET,
        TOO_MANY_ATTEMPTS,
        UNAVAILABLE
    }

    private final Supplier<Optional<ProtectedKeyFile>> file;
    private final Optional<SealedNode> local;
    private final SealedPeers peers;
    private final OperatorTrail trail;
    private final Duration shareLifetime;

    private final GuessLimiter limiter = new GuessLimiter(System::nanoTime);

    /** Used only by the attempt whose turn it is. */
    private long noneSealedNanos = System.nanoTime() - RECHECK.toNanos();

    private UnsealService(
            Supplier<Optional<ProtectedKeyFile>> file,
            Optional<SealedNode> local,
            SealedPeers peers,
            OperatorTrail trail,
            Duration shareLifetime) {
        this.file = file;
        this.local = local;
        this.peers = peers;
        this.trail = trail;
        this.shareLifetime = shareLifetime;
    }

    public static UnsealService ofSealed(SealedNode node, SealedPeers peers, OperatorTrail trail) {
        return new UnsealService(() -> Optional.of(node.file()), Optional.of(node), peers, trail, Duration.ZERO);
    }

    /** A running node keeps no shares. It checks them and passes them on. */
    public static UnsealService ofRunning(
            Path keyFile, Duration shareLifetime, SealedPeers peers, OperatorTrail trail) {
        return new UnsealService(() -> ProtectedKeyFile.read(keyFile), Optional.empty(), peers, trail, shareLifetime);
    }

    /** Empty if this node's key file is not protected, so that strangers learn nothing about such a cluster. */
    public Optional<SealedPeers.Recipients> recipients() {
        try {
            return file.get().map(_ -> peers.recipients());
        } catch (ClusterKeyException e) {
            LOG.debug("cannot read the key file: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Blocks for several seconds. The caller closes the secret.
     *
     * @param source the caller's IP address
     */
    public Result submit(Secret secret, String source, String request) {
        InetAddress address = AddressBlock.parse(source);
        try (GuessLimiter.Attempt attempt = limiter.begin(address)) {
            if (attempt.delay().isPositive()) {
                return new Refused(
                        Reason.TOO_MANY_ATTEMPTS,
                        "too many failed attempts; try again in "
                                + (attempt.delay().toSeconds() + 1) + " s");
            }
            if (!attempt.awaitTurn(QUEUE_TIMEOUT)) {
                return new Refused(Reason.TOO_MANY_ATTEMPTS, "other submissions are being checked; try again");
            }
            return admit(secret, new Submission(new Actor.Person("", source), request, attempt));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Refused(Reason.UNAVAILABLE, "this node is stopping");
        } catch (ClusterKeyException e) {
            LOG.warn("cannot check a submitted secret: {}", e.getMessage());
            return new Refused(Reason.UNAVAILABLE, "this node cannot read its key file; use another node");
        }
    }

    private record Submission(Actor.Person person, String request, GuessLimiter.Attempt attempt) {}

    private Result admit(Secret secret, Submission by) {
        Optional<ProtectedKeyFile> present = file.get();
        if (present.isEmpty()) {
            return new Refused(Reason.NOT_SEALED, "this node's key file is not protected; use the sealed node");
        }
        if (local.isEmpty() && !isAnyPeerSealed()) {
            return new Refused(Reason.NOT_SEALED, "no reachable node is sealed");
        }
        Optional<ShareSet> set = present.get().protection().shareSet();
        return set.isPresent() ? share(present.get(), set.get(), secret, by) : passphrase(present.get(), secret, by);
    }

    /** A running cluster must not tell anyone whether a guess is right. */
    private boolean isAnyPeerSealed() {
        if (System.nanoTime() - noneSealedNanos < RECHECK.toNanos()) {
            return false;
        }
        boolean isAny = !peers.sealed(_ -> true).isEmpty();
        if (!isAny) {
            noneSealedNanos = System.nanoTime();
        }
        return isAny;
    }

    private Result passphrase(ProtectedKeyFile of, Secret secret, Submission by) {
        AuditAction act = act(ProtectionMethod.PASSPHRASE);
        Optional<OpenKeyFile> opened = of.openWithPassphrase(secret);
        if (opened.isEmpty()) {
            return wrong(act, "the passphrase is incorrect", by);
        }
        if (!record(act, by)) {
            opened.get().close();
            return unaudited();
        }
        if (local.isEmpty()) {
            try (OpenKeyFile keys = opened.get()) {
                return accepted(0, 0, List.of(), peers.unseal(_ -> true, keys::answer));
            }
        }
        SealedNode node = local.get();
        return accepted(
                0,
                0,
                List.of(),
                node.accept(opened.get(), "passphrase").map(node::unsealAll).orElseGet(TreeMap::new));
    }

    private Result share(ProtectedKeyFile of, ShareSet set, Secret secret, Submission by) {
        AuditAction act = act(ProtectionMethod.SHARES);
        byte[] text = secret.withBytes(byte[]::clone);
        try (Share share = Share.parse(text)) {
            act = act.with(List.of(
                    AuditAction.detail("share", share.number()),
                    AuditAction.detail("set", share.set().toHex())));
            set.check(share);
            return record(act, by) ? distribute(of, set, share) : unaudited();
        } catch (InvalidShareException e) {
            return wrong(act, String.valueOf(e.getMessage()), by);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private Result distribute(ProtectedKeyFile of, ShareSet set, Share share) throws InvalidShareException {
        LOG.info("accepted share {}", share.number());
        Offer offer;
        if (local.isPresent()) {
            SealedNode node = local.get();
            node.add(set, share);
            Optional<OpenKeyFile> keys = node.combine(of);
            if (keys.isPresent()) {
                return accepted(share.number(), set.threshold(), List.of(), node.unsealAll(keys.get()));
            }
            offer = node.offer(of);
        } else {
            offer = new Offer(of, List.of(new OfferedShare(share.copy(), shareLifetime)));
        }
        List<Integer> held =
                offer.shares().stream().map(it -> it.share().number()).toList();
        return accepted(share.number(), set.threshold(), held, peers.offer(offer));
    }

    private Result accepted(int share, int threshold, List<Integer> held, SortedMap<String, Reply> replies) {
        SortedMap<String, Boolean> isSealed = new TreeMap<>();
        replies.forEach((node, reply) -> isSealed.put(node, reply.isSealed()));
        local.ifPresent(node -> isSealed.put(peers.members().self(), node.isSealed()));
        Map<Boolean, List<String>> nodes = isSealed.keySet().stream()
                .collect(Collectors.partitioningBy(node -> isSealed.getOrDefault(node, false)));
        List<Integer> submitted = Stream.concat(
                        held.stream(), replies.values().stream().flatMap(reply -> reply.shares().stream()))
                .distinct()
                .sorted()
                .toList();
        List<String> sealed = nodes.getOrDefault(true, List.of());
        return new Accepted(
                share,
                threshold,
                sealed.isEmpty() ? List.of() : submitted,
                nodes.getOrDefault(false, List.of()),
                sealed);
    }

    private static AuditAction act(ProtectionMethod secret) {
        return AuditAction.of(AdminOperation.UNSEAL.id(), AuditAction.detail("method", secret.word()));
    }

    private boolean record(AuditAction act, Submission by) {
        return trail.write(by.person(), act, AuditEntry.SUCCESS, by.request());
    }

    private static Result unaudited() {
        return new Refused(Reason.UNAVAILABLE, "this node cannot write its audit log; use another node");
    }

    private Result wrong(AuditAction act, String detail, Submission by) {
        by.attempt().wrong();
        if (trail.refusedAnonymous(by.person().source(), act, Reason.WRONG_SECRET.name(), detail, by.request())) {
            LOG.warn("rejected an attempt to unseal from {}: {}", by.person().source(), detail);
        }
        return new Refused(Reason.WRONG_SECRET, detail);
    }
}
