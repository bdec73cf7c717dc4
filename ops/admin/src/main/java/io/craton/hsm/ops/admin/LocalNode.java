package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Backend;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.actors.admin.NodeDescription.FormerKeys;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Levels;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.actors.admin.NodeDescription.SelfTest;
import io.craton.hsm.actors.admin.NodeFacts;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.ModuleState;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.members.MembershipReconciler;
import io.craton.hsm.ops.members.MembershipService;
import io.craton.hsm.ops.upgrade.KnownLevel;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes and operates this node: its replicas, cryptography, certificates and gateway. Thread-safe. */
public final class LocalNode implements NodeFacts {
    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
    private static final Duration TRANSFER = Duration.ofSeconds(8);

    /** Transfers the leadership of a group from this node to another. */
    @FunctionalInterface
    public interface Transfer {
        CompletionStage<Void> of(GroupId group, String toNode, Duration deadline);
    }

    private final String version;
    private final KnownLevel level;
    private final RaftNode raft;
    private final CryptoModule crypto;
    private final NodeCertificates certificates;
    private final Drain drain;
    private final DeviceService devices;
    private final MembershipReconciler members;
    private final MembershipService membership;
    private final Transfer transfer;
    private final BooleanSupplier serving;
    private final Supplier<List<Counter>> counters;
    private final Supplier<List<OperationUse>> operations;
    private final Function<GroupId, Optional<FormerKeys>> formerKeys;
    private final Optional<String> gateway;
    private final Optional<String> kmsUrl;
    private final Optional<String> kmipAddress;
    private final long run = ThreadLocalRandom.current().nextLong();
    private final Instant started =
            ProcessHandle.current().info().startInstant().orElseGet(Instant::now);

    /**
     * @param serving whether the node currently answers PKCS#11 requests
     * @param counters the gateway's counters
     * @param operations statistics of the cryptographic operations on this node
     * @param formerKeys the data in a group that is still sealed under former cluster keys
     * @param gateway the address for remote applications, as {@code tls://host:port}
     */
    public LocalNode(
            String version,
            KnownLevel level,
            RaftNode raft,
            CryptoModule crypto,
            NodeCertificates certificates,
            Drain drain,
            DeviceService devices,
            MembershipReconciler members,
            MembershipService membership,
            Transfer transfer,
            BooleanSupplier serving,
            Supplier<List<Counter>> counters,
            Supplier<List<OperationUse>> operations,
            Function<GroupId, Optional<FormerKeys>> formerKeys,
            Optional<String> gateway,
            Optional<String> kmsUrl,
            Optional<String> kmipAddress) {
        this.version = version;
        this.level = level;
        this.raft = raft;
        this.crypto = crypto;
        this.certificates = certificates;
        this.drain = drain;
        this.devices = devices;
        this.members = members;
        this.membership = membership;
        this.transfer = transfer;
        this.serving = serving;
        this.counters = counters;
        this.operations = operations;
        this.formerKeys = formerKeys;
        this.gateway = gateway;
        this.kmsUrl = kmsUrl;
        this.kmipAddress = kmipAddress;
    }

    @Override
    public NodeDescription describe() {
        return new NodeDescription(
                raft.name(),
                version,
                new Levels(BuildLevel.get(), level.get().level()),
                run,
                Math.max(0, Duration.between(started, Instant.now()).toSeconds()),
                serving.getAsBoolean(),
                drain.isDraining(),
                raft.groups().stream().map(raft::status).map(this::group).toList(),
                certificates.describe(),
                crypto.backends().stream().map(LocalNode::backend).toList(),
                counters.get(),
                operations.get(),
                gateway,
                kmsUrl,
                kmipAddress,
                new NodeDescription.CryptoStatus(crypto.isInApprovedMode(), crypto.integrity()),
                devices.describe());
    }

    @Override
    public void heard(NodeAnswer answer) {
        devices.heard(answer);
    }

    private static Backend backend(BackendStatus status) {
        return new Backend(
                status.name(),
                status.version(),
                status.usable(),
                status.detail(),
                status.tested().toEpochMilli(),
                status.tests().stream()
                        .map(test -> new SelfTest(test.name(), test.source(), test.passed(), test.micros()))
                        .toList());
    }

    private Group group(GroupStatus status) {
        return new Group(
                status.group().toString(),
                status.recovering() ? Role.RECOVERING : role(status),
                status.term(),
                status.leader(),
                status.committedIndex(),
                status.appliedIndex(),
                status.alive(),
                members.describe(status.group()),
                formerKeys.apply(status.group()));
    }

    private static Role role(GroupStatus status) {
        if (status.damage().isPresent() && status.role() != GroupStatus.Role.LEADER) {
            return Role.DAMAGED;
        }
        return switch (status.role()) {
            case LEADER -> Role.LEADER;
            case LEADER_NOT_READY -> Role.LEADER_NOT_READY;
            case FOLLOWER -> Role.FOLLOWER;
            case CANDIDATE -> Role.CANDIDATE;
            case OTHER -> Role.OTHER;
        };
    }

    @Override
    public CompletionStage<Outcome<Outcome.Unit>> transferLeadership(String group, String toNode) {
        Optional<GroupId> known = raft.groups().stream()
                .filter(each -> each.toString().equals(group))
                .findFirst();
        if (known.isEmpty()) {
            return CompletableFuture.completedFuture(Outcome.refused(Fault.ARGUMENTS_BAD));
        }
        if (raft.status(known.get()).role() != GroupStatus.Role.LEADER) {
            return CompletableFuture.completedFuture(Outcome.refused(Fault.ACTION_PROHIBITED));
        }
        return transfer.of(known.get(), toNode, TRANSFER).handle((_, failure) -> {
            if (failure != null) {
                LOG.warn("failed to transfer leadership of {} to {}: {}", group, toNode, failure.toString());
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
            LOG.info("transferred leadership of {} to {}", group, toNode);
            return Outcome.OK;
        });
    }

    @Override
    public CompletionStage<MembersAnswer> addNode(NewNode node) {
        return membership.add(node);
    }

    @Override
    public CompletionStage<MembersAnswer> removeNode(String node, boolean force) {
        return membership.remove(node, force);
    }

    @Override
    public CompletionStage<Outcome<Outcome.Unit>> drain(boolean draining) {
        if (!draining && crypto.state() == ModuleState.ERROR) {
            return CompletableFuture.completedFuture(Outcome.refused(Fault.ACTION_PROHIBITED));
        }
        return drain.set(draining).thenApply(_ -> Outcome.OK);
    }
}
