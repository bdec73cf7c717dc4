package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Offer;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.OfferedShare;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that waits until its key file is opened, by people, by another member or by its device. Thread-safe. */
public final class SealedNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SealedNode.class);

    /** @param afterReply must be run, whether or not the reply could be sent */
    record Handled(Reply reply, Runnable afterReply) {}

    private final Path keyFile;
    private final SealedPeers peers;
    private final OperatorTrail trail;
    private final SharePool pool;
    private final CompletableFuture<OpenKeyFile> released = new CompletableFuture<>();

    private volatile ProtectedKeyFile file;

    /** Set once, while holding this object's lock. */
    private volatile @Nullable OpenKeyFile opened;

    private volatile String deviceProblem = "";

    public SealedNode(
            Path keyFile, ProtectedKeyFile file, Duration shareLifetime, SealedPeers peers, OperatorTrail trail) {
        this.keyFile = keyFile;
        this.file = file;
        this.peers = peers;
        this.trail = trail;
        this.pool = new SharePool(shareLifetime, System::nanoTime);
    }

    /** Completes when the node may start. The receiver closes the keys. */
    public CompletableFuture<OpenKeyFile> released() {
        return released;
    }

    /** What the node waits for, in one line. Anyone may read it. */
    public String waitingFor() {
        KeyProtection protection = file.protection();
        String shares = protection
                .shareSet()
                .map(set ->
                        " of set " + set.id().toHex() + " (" + pool.numbers(set).size() + " submitted)")
                .orElse("");
        return "waiting for "
                + (protection.method().usesDevice()
                        ? "its device (" + protection.method().word() + ") or "
                        : "") + protection.secretWords() + shares;
    }

    /** Why the device did not open the file; empty if it was not tried. Only for the node's own machine. */
    public String deviceProblem() {
        return deviceProblem;
    }

    /**
     * Wipes expired shares, and reads the key file again, because an operator or a node that shares it may replace it.
     *
     * @return false if the file is no longer protected
     */
    public boolean refresh() {
        for (int number : pool.expire()) {
            LOG.warn("share {} has expired and was wiped; it must be submitted again", number);
            trail.byItself(AuditAction.of("ExpireShare", AuditAction.detail("share", number)));
        }
        try {
            Optional<ProtectedKeyFile> present = ProtectedKeyFile.read(keyFile);
            present.ifPresent(it -> file = it);
            return present.isPresent();
        } catch (ClusterKeyException e) {
            LOG.debug("keeping the key file that was read before: {}", e.getMessage());
            return true;
        }
    }

    /** A device opens only this node's file. Blocks. */
    public void tryDevice(KeyDevice.Finder devices) {
        ProtectedKeyFile present = file;
        if (!present.protection().method().usesDevice()) {
            return;
        }
        try {
            accept(
                            present.openWithDevice(devices),
                            present.protection().method().word())
                    .ifPresent(released::complete);
        } catch (IOException e) {
            deviceFailed(e);
        }
    }

    private void deviceFailed(IOException failure) {
        String problem = String.valueOf(failure.getMessage());
        if (!problem.equals(deviceProblem)) {
            deviceProblem = problem;
            LOG.error("the device cannot open the cluster key file: {}", problem);
        }
    }

    ProtectedKeyFile file() {
        return file;
    }

    public boolean isSealed() {
        return opened == null;
    }

    /** Empty if the node was already unsealed; the keys are then closed. */
    synchronized Optional<OpenKeyFile> accept(OpenKeyFile keys, String by) {
        if (opened != null || released.isDone()) {
            keys.close();
            return Optional.empty();
        }
        opened = keys;
        pool.close();
        LOG.info("unsealed by {}", by);
        trail.byItself(AuditAction.of("UnsealNode", AuditAction.detail("by", by)));
        return Optional.of(keys);
    }

    /** Unseals the other members, and then lets this node start. */
    SortedMap<String, Reply> unsealAll(OpenKeyFile keys) {
        try {
            return peers.unseal(_ -> true, keys::answer);
        } finally {
            if (!released.complete(keys)) {
                keys.close();
            }
        }
    }

    void add(ShareSet set, Share share) throws InvalidShareException {
        pool.add(set, share, pool.lifetime());
    }

    /** All shares of the file's set. The caller closes it. */
    Offer offer(ProtectedKeyFile of) {
        return new Offer(of, of.protection().shareSet().map(pool::copies).orElse(List.of()));
    }

    /** Empty while too few shares are held for {@code of}, which is this node's file or that of another member. */
    Optional<OpenKeyFile> combine(ProtectedKeyFile of) {
        ProtectedKeyFile own = file;
        try (Offer held = offer(of)) {
            return of.openWithShares(
                            held.shares().stream().map(OfferedShare::share).toList())
                    .flatMap(keys -> {
                        try (keys) {
                            return keys.answer(own.challenges()).flatMap(own::openWithFileKey);
                        }
                    })
                    .flatMap(keys -> accept(keys, "shares"));
        } catch (InvalidShareException e) {
            return Optional.empty();
        }
    }

    Handled handle(String member, UnsealProtocol.Request request) {
        return switch (request) {
            case UnsealProtocol.Describe() -> new Handled(reply(List.of()), () -> {});
            case Offer offer -> {
                List<Integer> numbers = receive(member, offer);
                Optional<OpenKeyFile> keys = combine(offer.file());
                yield new Handled(reply(numbers), () -> keys.ifPresent(this::unsealAll));
            }
            case UnsealProtocol.Open(Secret fileKey) -> {
                Optional<OpenKeyFile> keys = file.openWithFileKey(fileKey).flatMap(it -> accept(it, "node " + member));
                yield new Handled(reply(List.of()), () -> keys.ifPresent(released::complete));
            }
        };
    }

    private List<Integer> receive(String member, Offer offer) {
        Optional<ShareSet> set = offer.file().protection().shareSet();
        if (set.isEmpty()) {
            return List.of();
        }
        for (OfferedShare offered : offer.shares()) {
            int number = offered.share().number();
            try {
                if (pool.add(set.get(), offered.share(), offered.left())) {
                    LOG.info("received share {} from node {}", number, member);
                    trail.byItself(AuditAction.of(
                            "ReceiveShare", AuditAction.detail("share", number), AuditAction.detail("peer", member)));
                }
            } catch (InvalidShareException e) {
                LOG.warn("ignored a share from node {}: {}", member, e.getMessage());
            }
        }
        return pool.numbers(set.get());
    }

    private Reply reply(List<Integer> shares) {
        return new Reply(isSealed(), shares, file.challenges());
    }

    /** Wipes the shares. */
    @Override
    public void close() {
        released.cancel(false);
        pool.close();
    }
}
