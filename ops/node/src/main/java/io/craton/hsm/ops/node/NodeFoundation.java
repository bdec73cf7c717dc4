package io.craton.hsm.ops.node;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.ApprovedProcess;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.upgrade.KnownLevel;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The components that live as long as the process, even when the {@link ServingParts} restart. */
public record NodeFoundation(
        NodeMode mode,
        KnownLevel level,
        NodeCertificates certificates,
        ClusterKey clusterKey,
        NodeAudit audit,
        OperatorSettingsService operatorSettings,
        CryptoModule crypto,
        DeviceService devices,
        RaftNode raft)
        implements AutoCloseable {

    /** Whether what is deleted is gone at once. Approved mode must zeroise keys, and development mode keeps nothing. */
    public boolean erasesAtOnce() {
        return mode.isDevelopment() || crypto.isInApprovedMode();
    }

    /** Must precede the first use of secret memory or random bytes. Idempotent. */
    static void prepare(NodeConfiguration configuration) throws NodeStartException {
        NodeMembership.requireNotRemoved(
                configuration.node().name(), configuration.node().dataDirectory());
        prepareCrypto(configuration);
    }

    /** The part of {@link #prepare} that commands without a running node need too. */
    public static void prepareCrypto(NodeConfiguration configuration) throws NodeStartException {
        ModuleRandom.personalize(configuration.node().name());
        if (configuration.crypto().allowUnlockedMemory()) {
            SecretMemory.allowUnlocked();
        }
        try {
            ApprovedProcess.enter(cryptoSettings(configuration));
        } catch (CryptoStartException | RandomFailureException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Adds each component to {@code started} as soon as it runs, so that it is closed if a later one fails. */
    static NodeFoundation start(
            NodeConfiguration configuration, NodeMode mode, KeyFileAccess keyFile, CloseStack started)
            throws IOException, TlsFilesException, NodeStartException {
        started.<AutoCloseable>add(TimeOfDay.CLOCK::release);
        KnownLevel level = KnownLevel.open(configuration.node().dataDirectory());
        NodeCertificates certificates = NodeCertificates.open(configuration);
        ClusterKey clusterKey = started.add(keyFile.load(configuration));
        ClusterKeyCheck.check(
                clusterKey,
                configuration.cluster().keyFile(),
                configuration.node().dataDirectory());
        RaftSettings settings = settings(configuration, certificates.node());
        FirstStart.convert(configuration, settings, clusterKey);
        NodeAudit audit = started.add(NodeAudit.start(configuration));
        OperatorSettingsService operatorSettings = operatorSettings(configuration, clusterKey, audit);
        // The self-tests take about as long as starting Raft, so run both in parallel.
        CompletableFuture<CryptoModule> opening = openCrypto(cryptoSettings(configuration), mode);
        RaftNode raft = started.add(startRaft(mode.isDevelopment() ? settings.withoutNetwork() : settings, opening));
        CryptoModule crypto = started.add(opened(opening));
        audit.tested(crypto);
        certificates.renewAndRecordIn(audit.operators());
        DeviceService devices = started.add(new DeviceService(configuration, crypto, clusterKey));
        return new NodeFoundation(
                mode, level, certificates, clusterKey, audit, operatorSettings, crypto, devices, raft);
    }

    private static OperatorSettingsService operatorSettings(
            NodeConfiguration configuration, ClusterKey key, NodeAudit audit) throws IOException, NodeStartException {
        try {
            return new OperatorSettingsService(configuration, key, audit.operators());
        } catch (IllegalArgumentException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    static CryptoSettings cryptoSettings(NodeConfiguration configuration) {
        NodeConfiguration.Crypto crypto = configuration.crypto();
        return new CryptoSettings(
                Optional.of(crypto.backendsDirectory()),
                crypto.requireIntegrity(),
                crypto.signingKey(),
                crypto.backend(),
                crypto.libcrypto(),
                crypto.mechanisms());
    }

    private static CompletableFuture<CryptoModule> openCrypto(CryptoSettings settings, NodeMode mode) {
        return CompletableFuture.supplyAsync(
                () -> mode.isDevelopment() ? CryptoModule.openQuickly(settings) : CryptoModule.open(settings),
                task -> Thread.ofPlatform().daemon().name("craton-crypto-start").start(task));
    }

    private static CryptoModule opened(CompletableFuture<CryptoModule> opening) {
        try {
            return opening.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof CryptoStartException known) {
                throw known;
            }
            throw e;
        }
    }

    /** Closes the cryptographic module if Raft fails to start. */
    private static RaftNode startRaft(RaftSettings settings, CompletableFuture<CryptoModule> opening) {
        try {
            return RaftNode.start(settings);
        } catch (RuntimeException e) {
            var _ = opening.thenAccept(CryptoModule::close);
            throw e;
        }
    }

    static RaftSettings settings(NodeConfiguration configuration, RenewableTls tls) {
        return new RaftSettings(
                        configuration.cluster().name(),
                        configuration.node().name(),
                        peers(configuration),
                        configuration.cluster().tokenGroups(),
                        configuration.node().dataDirectory().resolve("raft"),
                        tls)
                .listeningOn(Hosts.SYSTEM.listenAddress(configuration.peerHost()));
    }

    /** From now on, notes the certificates with which operators and applications connect. */
    ClientCertificateService watchClients(NodeConfiguration configuration, Supplier<Optional<ServingParts>> serving) {
        ClientCertificateService clients = new ClientCertificateService(
                configuration,
                () -> serving.get().map(parts -> parts.agreed().state(ClientCertificateService.KIND)),
                operatorSettings.certificates()::current,
                () -> serving.get().map(parts -> parts.services().applications().current()));
        certificates.admin().ifPresent(tls -> tls.onClient(it -> clients.accepted(false, it)));
        certificates.ofApplications().forEach(tls -> tls.onClient(it -> clients.accepted(true, it)));
        return clients;
    }

    static List<RaftPeer> peers(NodeConfiguration configuration) {
        return configuration.cluster().nodes().stream()
                .map(member -> new RaftPeer(member.name(), member.host(), member.raftPort(), member.actorPort()))
                .toList();
    }

    @Override
    public void close() {
        CloseStack.close(devices);
        CloseStack.close(raft);
        CloseStack.close(crypto);
        CloseStack.close(audit);
        CloseStack.close(clusterKey);
        TimeOfDay.CLOCK.release();
    }
}
