package io.craton.hsm.ops.node;

import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.keyring.unseal.MemberFile;
import io.craton.hsm.ops.keyring.unseal.SealedNode;
import io.craton.hsm.ops.keyring.unseal.SealedPeers;
import io.craton.hsm.ops.route.ServingServices;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a {@link ClusteredNode}. If its key file is protected, the node is sealed until the file has been opened. */
public final class SealedStart implements NodeAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(SealedStart.class);
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration FIRST_DEVICE_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_DEVICE_PAUSE = Duration.ofMinutes(5);

    /** Null unless the listeners of a sealed node are open. */
    private volatile @Nullable SealedNode waiting;

    /** Kept until the node has started, so that another attempt needs no new shares. */
    private volatile @Nullable KeyFileAccess access;

    private volatile @Nullable ClusteredNode started;

    private final NodeMode mode;

    public SealedStart(NodeMode mode) {
        this.mode = mode;
    }

    @Override
    public boolean isPrepared() {
        return mode.prepared().isDone();
    }

    /** The services of the node, while it has them. */
    public Optional<ServingServices> services() {
        return Optional.ofNullable(started).filter(ClusteredNode::isServing).flatMap(node -> node.ifServing(it -> it));
    }

    @Override
    public void unseal(NodeConfiguration configuration, CompletableFuture<?> stopped) throws NodeStartException {
        KeyFileAccess before = access == null ? KeyFileAccess.plain(configuration) : access;
        access = before;
        try {
            FirstStart.requireNoOldNodes(configuration);
            Optional<ProtectedKeyFile> file =
                    ProtectedKeyFile.read(configuration.cluster().keyFile());
            if (before.opened().isEmpty() && file.isPresent()) {
                NodeFoundation.prepare(configuration);
                open(configuration, file.get(), before.devices(), stopped)
                        .ifPresent(keys -> access = before.with(keys));
            }
        } catch (ClusterKeyException
                | SecretMemoryException
                | RandomFailureException
                | TlsFilesException
                | AuditLogException
                | IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Empty if the file was replaced by a plain one. */
    private Optional<OpenKeyFile> open(
            NodeConfiguration configuration,
            ProtectedKeyFile file,
            KeyDevice.Finder devices,
            CompletableFuture<?> stopped)
            throws IOException, AuditLogException, NodeStartException {
        String name = configuration.node().name();
        NodeCertificates certificates = NodeCertificates.open(configuration);
        try (CloseStack started = new CloseStack()) {
            AuditLog log = started.add(NodeAudit.openLog(configuration));
            OperatorTrail trail = new OperatorTrail(log, TimeOfDay.CLOCK);
            started.<AutoCloseable>add(trail::recordSuppressed);
            List<NodeAddress> members = members(configuration);
            SealedPeers peers = new SealedPeers(name, () -> members, certificates.node(), trail);
            NodeConfiguration.Cluster cluster = configuration.cluster();
            SealedNode node = started.add(new SealedNode(
                    cluster.keyFile(), file, cluster.keyProtection().shareLifetime(), peers, trail));
            node.tryDevice(devices);
            if (node.isSealed()) {
                trail.byItself(AuditAction.of(
                        "StartSealed",
                        AuditAction.detail("method", file.protection().method().word())));
                certificates.renewAndRecordIn(trail);
                SealedListeners.start(configuration, certificates, node, peers, trail, started);
                waiting = node;
                LOG.warn("node {} is sealed: {}", name, sealed().orElse(""));
            }
            return await(node, devices, stopped);
        } finally {
            waiting = null;
        }
    }

    private static List<NodeAddress> members(NodeConfiguration configuration) throws IOException {
        return new MemberFile(configuration.node().dataDirectory())
                .read()
                .orElseGet(() -> configuration.cluster().nodes().stream()
                        .map(member -> new NodeAddress(member.name(), member.host(), member.actorPort()))
                        .toList());
    }

    private static Optional<OpenKeyFile> await(SealedNode node, KeyDevice.Finder devices, CompletableFuture<?> stopped)
            throws NodeStartException {
        CompletableFuture<?> ended = CompletableFuture.anyOf(node.released(), stopped);
        Duration pause = FIRST_DEVICE_PAUSE;
        long triedNanos = System.nanoTime();
        while (!NodeStarter.isDoneWithin(ended, TICK)) {
            if (!node.refresh()) {
                return Optional.empty();
            }
            if (System.nanoTime() - triedNanos >= pause.toNanos()) {
                node.tryDevice(devices);
                triedNanos = System.nanoTime();
                pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_DEVICE_PAUSE));
            }
        }
        if (stopped.isDone()) {
            throw new NodeStartException("stopped while sealed");
        }
        return Optional.of(node.released().join());
    }

    @Override
    public Optional<String> sealed() {
        return Optional.ofNullable(waiting)
                .filter(SealedNode::isSealed)
                .map(node -> node.waitingFor()
                        + (node.deviceProblem().isEmpty() ? "" : "; the device failed: " + node.deviceProblem())
                        + "; run 'craton-admin unseal'");
    }

    @Override
    public Running start(NodeConfiguration configuration) throws NodeStartException {
        KeyFileAccess keys = Objects.requireNonNull(access, "unseal comes first");
        ClusteredNode node = ClusteredNode.start(configuration, mode, keys);
        keys.close();
        started = node;
        return node;
    }

    @Override
    public void prepareRestart() {
        access = Objects.requireNonNull(access)
                .with(Objects.requireNonNull(started).copyClusterKeys());
        started = null;
    }
}
