package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.backup.BackupRuns;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.operators.SignInCount;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.cluster.ClusterViews;
import io.craton.hsm.raft.StorageStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that one scrape or one JMX call reports. Tokens are read only on demand, because each read costs a Raft log
 * entry. Not thread-safe.
 */
public final class Snapshot {
    private final Readings readings;
    private final Instant time;
    private final NodeDescription self;
    private final AlertBoard.Evaluation alerts;
    private final Optional<ClusterView> cluster;
    private final Map<SlotId, Optional<TokenDescription>> tokens = new HashMap<>();

    Snapshot(Readings readings) {
        NodeAccess node = readings.node();
        this.readings = readings;
        this.time = readings.clock().instant();
        this.self = node.local().status().describe();
        this.alerts = node.local().alerts().latest();
        this.cluster = node.ifServing(ServingServices::admin)
                .map(admin -> ClusterViews.of(
                        readings.clusterName(), admin.self(), admin.lastKnown(), alerts.alerts(), node.sealedNodes()));
    }

    public Instant time() {
        return time;
    }

    /** The last known state of the cluster. Empty while this node is starting or rejoining the cluster. */
    public Optional<ClusterView> cluster() {
        return cluster;
    }

    AlertBoard.Evaluation alerts() {
        return alerts;
    }

    BackupRuns backupRuns() {
        return readings.node().local().backups().latest();
    }

    NodeDescription self() {
        return self;
    }

    Optional<ClusterTime> clusterTime() {
        return readings.node().ifServing(ServingServices::admin).map(AdminService::time);
    }

    List<DeviceService.Use> devices() {
        return readings.node().local().devices().uses();
    }

    StorageStatus storage() {
        return readings.node().local().status().storage();
    }

    List<SignInCount> signIns() {
        return readings.signIns().get();
    }

    Optional<NodeMemory> memory() {
        return readings.node().ifServing(ServingServices::memory);
    }

    Optional<KeyUseCollector> keyUses() {
        return readings.node().ifServing(ServingServices::keyUses);
    }

    /** The busiest first. */
    List<ApplicationCounts> applications() {
        return readings.node()
                .ifServing(ServingServices::traffic)
                .map(it -> it.counts())
                .orElse(List.of());
    }

    /** The slots with tokens. Blocks for at most one second. */
    List<SlotId> slots() {
        return readings.slots().slots();
    }

    /** Empty if the token's leader is unreachable. Blocks for at most one second. */
    Optional<TokenDescription> token(SlotId slot) {
        return tokens.computeIfAbsent(slot, readings.slots()::token);
    }

    /** Reads all tokens in parallel, so that later calls of {@link #token} do not block. */
    void readAllTokens() {
        tokens.putAll(readings.slots().all());
    }
}
