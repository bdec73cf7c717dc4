package io.craton.hsm.ops.node;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.audit.DiskReserve;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.admin.LocalNode;
import io.craton.hsm.ops.route.LocalServices;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.StorageStatus;
import io.craton.hsm.raft.replica.RaftNode;
import java.util.Optional;
import java.util.function.Supplier;

/** Says whether a running node serves applications, and what is wrong with it. Thread-safe. */
final class NodeStatus implements LocalServices.Status {
    private final NodeFoundation foundation;
    private final RaftNode raft;
    private final LocalNode local;
    private final GroupReports groups;
    private final HealthMonitor health;
    private final DataDisk disk;
    private final Supplier<Optional<ServingParts>> serving;

    NodeStatus(
            NodeFoundation foundation,
            LocalNode local,
            GroupReports groups,
            HealthMonitor health,
            DataDisk disk,
            Supplier<Optional<ServingParts>> serving) {
        this.foundation = foundation;
        this.raft = foundation.raft();
        this.local = local;
        this.groups = groups;
        this.health = health;
        this.disk = disk;
        this.serving = serving;
    }

    /** Causes come before their effects. */
    @Override
    public Optional<String> whyNotServing() {
        ServingParts parts = serving.get().orElse(null);
        if (health.fault().isPresent()) {
            return Optional.of("it is unhealthy; the alerts of the other nodes give the symptom");
        } else if (!foundation.audit().isWritable()) {
            return Optional.of("its audit log cannot be written");
        } else if (!groups.ready()) {
            return Optional.of("a group has no leader, or its replica here is not ready");
        } else if (parts == null || !parts.listeners().isOpen()) {
            return Optional.of("it is starting or stopping");
        } else if (!parts.node().time().isAgreed()) {
            return Optional.of("it does not know the cluster time");
        }
        return parts.tokensAnswer() ? Optional.empty() : Optional.of("a token does not answer it");
    }

    /** What an operator has to fix on this machine, if anything. */
    Optional<String> fault() {
        return disk.lackOfSpace()
                .or(() -> storage().faults().stream().findFirst())
                .or(() -> storage().rebuilds().stream()
                        .filter(rebuild -> rebuild.finished().isEmpty())
                        .map(StorageStatus.Rebuild::describe)
                        .findFirst())
                .or(() -> foundation.audit().isWritable()
                        ? Optional.empty()
                        : Optional.of("the audit log cannot be written; check the disk of " + disk.directory()
                                + ", which needs " + (DiskReserve.BYTES >> 20) + " MiB of free space"))
                .or(() -> health.fault().map(symptom -> "the node is unhealthy: " + symptom));
    }

    /** Whether waiting clients should move to another node. A stopped replica no longer learns who leads its group. */
    boolean isCutOff() {
        return raft.isCutOff() || groups.dead().isPresent() || health.fault().isPresent();
    }

    @Override
    public NodeDescription describe() {
        return local.describe();
    }

    @Override
    public StorageStatus storage() {
        return raft.storage();
    }

    @Override
    public long tokenChanges() {
        return raft.groups().stream()
                .filter(group -> !group.equals(GroupId.META))
                .mapToLong(raft::lastChange)
                .sum();
    }

    @Override
    public String authorities() {
        return CertificatesPem.write(foundation.certificates().node().current().authorities());
    }

    @Override
    public void repeatSelfTests() {
        foundation.crypto().repeatSelfTests();
    }
}
