package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.edge.FakeConsensus;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.raft.StorageStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A node without Raft and actors. Its local services are real. It serves once a test gives it one of the serving services;
 * those that the test leaves out are null. Not thread-safe while a test changes it.
 */
@SuppressWarnings("NullAway")
public class FakeNode implements NodeAccess, LocalServices.Status {
    private static final ClusterKey KEY = ClusterKey.of(new byte[ClusterKey.BYTES]);

    public NodeDescription self = new NodeDescription(
            "n1",
            "test",
            new NodeDescription.Levels(2, 2),
            1,
            false,
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of());

    public AuditLogService audit = MemoryTrail.service();
    public OperatorSettingsService settings;
    public AdminService adminService;
    public HsmService served;
    public OperatorSignInService signIn;
    public ApprovalService approvals;
    public ApplicationService applications;
    public TokenBackups tokenBackups;
    public AttestationService attestation;
    public final Map<String, AccessPolicy> policies = new ConcurrentHashMap<>();
    public int selfTests;

    private final NodeConfiguration configuration;
    private final BackupScheduler backups;
    private final DeviceService devices;
    private final ClientCertificateService certificates;
    private final NodeMemory memory =
            new NodeMemory(FakeConsensus.idle(), Runtime.getRuntime().maxMemory(), 0);

    /** A node that is starting or rejoining the cluster. */
    public FakeNode() {
        configuration = configuration();
        OperatorTrail trail = new MemoryTrail().operators();
        with(ApprovalRules.STANDARD);
        backups = new BackupScheduler(
                "n1",
                new Backups(configuration, null, KEY, "test", TimeOfDay.CLOCK, _ -> {}, List::of),
                Optional::empty,
                () -> false,
                TimeOfDay.CLOCK,
                trail);
        devices = new DeviceService(configuration, null, KEY);
        certificates = new ClientCertificateService(
                configuration, Optional::empty, () -> settings.certificates().current(), Optional::empty);
    }

    private static NodeConfiguration configuration() {
        try {
            return new NodeFiles(TemporaryFiles.directory()).load();
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    /** A node that knows the cluster, but reaches no token. */
    public FakeNode(AdminService admin, NodeDescription self) {
        this();
        this.adminService = admin;
        this.self = self;
    }

    /** A node that has only the services for sign-in and approvals. */
    public FakeNode(OperatorSignInService signIn, ApprovalService approvals) {
        this();
        this.signIn = signIn;
        this.approvals = approvals;
    }

    /** As if the node had to rejoin the cluster. */
    public final void stopServing() {
        adminService = null;
        served = null;
        signIn = null;
    }

    public final FakeNode with(OperatorSettingsService other) {
        settings = other;
        return this;
    }

    /** Replaces the settings by some that have only these rules, and that the cluster has not stored. */
    public final FakeNode with(ApprovalRules rules) {
        Path data = configuration.node().dataDirectory();
        try {
            Files.createDirectories(data);
            Path copy = data.resolve("operator-settings");
            new CheckedFile(copy).write(OperatorSettingsCodec.encode(OperatorSettings.BLANK.with(rules)));
            return with(new OperatorSettingsService(configuration, KEY, new MemoryTrail().operators()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public LocalServices local() {
        return new LocalServices(self.node(), this, settings, certificates, backups, devices, new AlertBoard(), audit);
    }

    @Override
    public <T> Optional<T> ifServing(Function<ServingServices, T> service) {
        if (adminService == null && served == null && signIn == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(service.apply(new ServingServices(
                served,
                adminService,
                signIn,
                approvals,
                applications,
                new KeyGrants(() -> policies),
                tokenBackups,
                null,
                null,
                null,
                attestation,
                memory,
                null,
                null)));
    }

    @Override
    public NodeDescription describe() {
        return self;
    }

    @Override
    public Optional<String> whyNotServing() {
        return Optional.empty();
    }

    @Override
    public StorageStatus storage() {
        return new StorageStatus(
                List.of(), List.of(), false, new StorageStatus.Scrub(1, 4096, Optional.of(Instant.EPOCH)));
    }

    @Override
    public long tokenChanges() {
        return 0;
    }

    @Override
    public String authorities() {
        return "";
    }

    @Override
    public void repeatSelfTests() {
        selfTests++;
    }

    /** One directory for all fake nodes of the JVM, which is deleted at its end. */
    private static final class TemporaryFiles {
        private static final Path ROOT = create(Path.of(System.getProperty("java.io.tmpdir")));

        static {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> org.assertj.core.util.Files.delete(ROOT.toFile())));
        }

        static Path directory() {
            return create(ROOT);
        }

        private static Path create(Path parent) {
            try {
                return Files.createTempDirectory(parent, "node");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
